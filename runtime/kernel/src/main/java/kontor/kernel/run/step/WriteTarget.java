package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.Translation;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import org.jspecify.annotations.Nullable;

/** The entity that a step is about to write, as the store has it now, with its latest changes. All names are those of the running code. */
final class WriteTarget {
    private static final int PAGE = 100;

    private final EntityKey entity;
    private final RunHost host;
    private final Steps steps;
    private @Nullable EntityState stored;

    WriteTarget(EntityKey entity, RunHost host, Steps steps) {
        this.entity = entity;
        this.host = host;
        this.steps = steps;
    }

    EntityKey entity() {
        return entity;
    }

    /** Most writes never ask for it. */
    private EntityState state() {
        if (stored == null) {
            stored = steps.current(entity.noun(), entity.id());
        }
        return stored;
    }

    /** Returns null if the entity does not exist. */
    @Nullable
    JsonNode valueOf(String field) {
        return state().exists()
                ? Json.of(Translation.value(entity.noun().shape(), Json.of(state().state()))
                        .get(field))
                : null;
    }

    /** Returns the expectation that a field stays as it is. */
    Expect unchanged(String field) {
        return new Expect(
                valueOf(field) instanceof JsonNode value ? Json.object().set(field, value) : null, 0);
    }

    /** Returns one that is not met. Only the entity can refuse a write, because an earlier attempt may have made it. */
    Expect unmet() {
        return new Expect(state().exists() ? null : Json.object(), 0);
    }

    /** Returns the last change of a field after a time, apart from those that are excused. */
    Optional<EntityEvent> lastChangeAfter(Instant time, String field, Predicate<EntityEvent> isExcused) {
        return state().updatedAt() instanceof Instant last && !last.isAfter(time)
                ? Optional.empty()
                : newestFirst()
                        .takeWhile(event -> event.time().isAfter(time))
                        .filter(event -> changes(event, field) && !isExcused.test(event))
                        .findFirst();
    }

    /** Whether a field has had a change that is not excused since it had a value, which is null for a missing entity. */
    boolean hasChangedFrom(String field, @Nullable JsonNode value, Predicate<EntityEvent> isExcused) {
        return !isSame(valueOf(field), value)
                && newestFirst()
                        .filter(event -> changes(event, field))
                        .takeWhile(event -> !isSame(valueAfter(event, field), value))
                        .anyMatch(isExcused.negate());
    }

    private static boolean isSame(@Nullable JsonNode one, @Nullable JsonNode other) {
        return one == null || other == null ? one == null && other == null : Equivalence.test(one, other);
    }

    private @Nullable JsonNode valueAfter(EntityEvent event, String field) {
        return event.kind() == EntityEvent.Kind.DELETED
                ? null
                : Translation.members(entity.noun().shape(), event.change()).get(field);
    }

    /** Returns the last change of any of these fields, or of the entity if there are none, unless it lies far back. */
    Optional<EntityEvent> lastChange(Collection<String> fields) {
        return newestFirst()
                .limit(PAGE)
                .filter(event -> fields.isEmpty() || fields.stream().anyMatch(field -> changes(event, field)))
                .findFirst();
    }

    private boolean changes(EntityEvent event, String field) {
        return event.kind() == EntityEvent.Kind.DELETED
                || Translation.members(entity.noun().shape(), event.change()).has(field);
    }

    private Stream<EntityEvent> newestFirst() {
        var noun = steps.newest(entity.noun()).name();
        return Stream.iterate(state().version(), last -> last > 0, last -> last - PAGE)
                .flatMap(last ->
                        StoreRefusal.await(host, host.store().history(noun, entity.id(), Math.max(0, last - PAGE), (int)
                                        Math.min(PAGE, last)))
                                .reversed()
                                .stream());
    }
}
