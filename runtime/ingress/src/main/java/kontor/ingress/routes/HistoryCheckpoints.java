package kontor.ingress.routes;

import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.PastState;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import org.jetbrains.annotations.ApiStatus;

/** Lets the fold of a history begin at a page instead of at the first event. */
@ApiStatus.Internal
public final class HistoryCheckpoints {
    private final Queries store;

    public HistoryCheckpoints(Queries store) {
        this.store = store;
    }

    /** Returns enough events to fold the state at a version, and then the later ones up to {@code now}. Blocks. */
    Stream<EntityEvent> events(NounModel noun, String id, EntityState now, long version) {
        return Stream.concat(
                        Futures.await(new PastState(store, noun, id).events(version)).stream(),
                        new EntityVersions(store).events(noun, id, version))
                .takeWhile(event -> event.version() <= now.version());
    }
}
