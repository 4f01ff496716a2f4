package kontor.kernel.entity;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import org.jetbrains.annotations.ApiStatus;

/** The reads of a store from which earlier states are made. */
@ApiStatus.Internal
public interface HistorySource {
    /** Returns a page of the events with a version above {@code after}, in order. */
    CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit);

    /** Returns an entity's last checkpoint up to a version, or {@link HistoryCheckpoint#START} if the store has none. */
    default CompletionStage<HistoryCheckpoint> checkpoint(NounModel noun, String id, long version) {
        return CompletableFuture.completedStage(HistoryCheckpoint.START);
    }

    /** Streams a whole history, given the read of the page after a version. */
    static Stream<EntityEvent> events(LongFunction<List<EntityEvent>> pageAfter) {
        return Stream.iterate(
                        pageAfter.apply(0),
                        page -> !page.isEmpty(),
                        page -> pageAfter.apply(page.getLast().version()))
                .flatMap(List::stream);
    }
}
