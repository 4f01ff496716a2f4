package kontor.ingress.routes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.PastState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;

/** Reconstructs earlier versions of entities from their histories. All calls block. */
public final class EntityVersions {
    private static final int PAGE = 500;
    private static final int FIRST_PAGE = 100;
    private final Queries store;

    public EntityVersions(Queries store) {
        this.store = store;
    }

    /** Returns the entity at a version; empty if it did not exist then. */
    public Optional<EntityState> at(NounModel noun, String id, long version) {
        var state = Futures.await(new PastState(store, noun, id).at(version));
        return state.exists() && state.version() == version ? Optional.of(state) : Optional.empty();
    }

    /** Returns the entity at an instant, including the events of that instant; empty if it did not exist then. */
    Optional<EntityState> at(NounModel noun, String id, Instant instant) {
        var state = Futures.await(new PastState(store, noun, id).at(instant));
        return state.exists() ? Optional.of(state) : Optional.empty();
    }

    /** Returns the values that the events up to a version have written, under the names that they used, and without later defaults. */
    ObjectNode asWritten(NounModel noun, String id, long version) {
        var values = Json.object();
        Futures.await(new PastState(store, noun, id).events(version)).forEach(event -> {
            for (var field : noun.shape().fields()) {
                if (field.evolution().names().stream().anyMatch(event.change()::has)) {
                    values.remove(field.evolution().names());
                }
            }
            values.setAll(event.change());
        });
        return values;
    }

    /** Passes every event after a version to the consumer, in order, with one page in memory at a time. */
    public void forEachEvent(NounModel noun, String id, long after, Consumer<EntityEvent> consumer) {
        var page = page(noun, id, after);
        while (!page.isEmpty()) {
            page.forEach(consumer);
            page = page(noun, id, page.getLast().version());
        }
    }

    /** Returns the events after a version, in order. A page is read when it is needed. */
    Stream<EntityEvent> events(NounModel noun, String id, long after) {
        return Stream.iterate(
                        // Most callers need only the first few.
                        Futures.await(store.history(noun.name(), id, after, FIRST_PAGE)),
                        page -> !page.isEmpty(),
                        page -> page(noun, id, page.getLast().version()))
                .flatMap(List::stream);
    }

    private List<EntityEvent> page(NounModel noun, String id, long after) {
        return Futures.await(store.history(noun.name(), id, after, PAGE));
    }
}
