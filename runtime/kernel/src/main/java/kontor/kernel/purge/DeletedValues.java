package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.entity.PastState;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.sdk.words.Condition.Operator;

/** The last values of a deleted entity, with those that migrations would have given it. Migrations write only to rows. Blocks. */
final class DeletedValues {
    private final NounModel noun;
    private final String id;
    private final EntityState entity;
    private final EntityState asWritten;
    private final ObjectNode values;

    /** The last value that an event has given each field. */
    private final Map<String, JsonNode> written = new HashMap<>();

    /** The fields that no event has changed since the creation. */
    private final Set<String> asCreated = new HashSet<>();

    /** The fields whose last value is that of a migration. */
    private final Set<String> filled = new HashSet<>();

    private final Set<String> unknown = new HashSet<>();

    /** The optional fields that are younger than the deletion. A rule may have given the rows a value. */
    private final Set<String> missed = new HashSet<>();

    /** The fields whose migration has written another value than it computes now. Either may be the right one. */
    private final Set<String> doubtful = new HashSet<>();

    private DeletedValues(NounModel noun, String id, EntityState stored) {
        this.noun = noun;
        this.id = id;
        this.values = Entities.normal(noun, Objects.requireNonNull(stored.state()));
        this.entity = holding(stored, values);
        this.asWritten = holding(stored, values.deepCopy());
    }

    private static EntityState holding(EntityState stored, ObjectNode values) {
        return new EntityState(stored.version(), stored.createdAt(), stored.updatedAt(), true, values, stored.hash());
    }

    /** Returns the values of an entity, as far as a condition needs them. */
    static DeletedValues of(
            HistorySource store, NounModel noun, String id, EntityState stored, Filter where, Instant deployedAt) {
        var deleted = new DeletedValues(noun, id, stored);
        if (where.fields()
                .map(path -> noun.shape().field(rootOf(path)))
                .anyMatch(one -> one != null && (deleted.mayLack(one) || deleted.isEmpty(one)))) {
            deleted.complete(await(new PastState(store, noun, id).events(stored.version())), deployedAt);
        }
        return deleted;
    }

    private static String rootOf(String path) {
        return path.split("\\.", 2)[0];
    }

    // The row cannot tell a default, 0 or null that was written from one that stands in for a migration's value.
    private boolean mayLack(FieldShape field) {
        return field.evolution().fill() != null || isGap(field, values.path(field.name()));
    }

    // Null is the value of a personal field after an erasure.
    private boolean isGap(FieldShape field, JsonNode value) {
        return value.isNull() && field.required() && !noun.shape().isPersonal(field);
    }

    private boolean isEmpty(FieldShape field) {
        return !field.required() && values.path(field.name()).isNull();
    }

    private void complete(List<EntityEvent> events, Instant deployedAt) {
        events.forEach(this::note);
        noun.fields().stream()
                .filter(field -> !mayLack(field) && isEmpty(field) && isUnset(field))
                .forEach(field -> missed.add(field.name()));
        noun.fields().stream()
                .filter(field -> mayLack(field) && (isUnset(field) || isCreatedEmpty(field)))
                .forEach(field -> unknown.add(field.name()));
        // The next attempt corrects the values of a fill that was cut off, but only in rows. A history does not say
        // which attempt has finished.
        boolean mayHaveDrafts = Objects.requireNonNull(entity.updatedAt()).isBefore(deployedAt);
        for (var migration : FieldMigration.all(noun.shape())) {
            if (unknown.contains(migration.field())) {
                compute(migration);
            } else if (mayHaveDrafts && filled.contains(migration.field())) {
                recompute(migration);
            }
        }
    }

    private void note(EntityEvent event) {
        for (var member : Translation.members(noun.shape(), event.change()).properties()) {
            written.put(member.getKey(), member.getValue());
            if (event.isFill()) {
                filled.add(member.getKey());
            } else {
                filled.remove(member.getKey());
            }
            if (event.kind() == EntityEvent.Kind.CREATED) {
                asCreated.add(member.getKey());
            } else {
                asCreated.remove(member.getKey());
            }
        }
    }

    private boolean isUnset(FieldShape field) {
        return !(written.get(field.name()) instanceof JsonNode value) || isGap(field, value);
    }

    /** A migration replaces such a null only if the entity is older than the migration, which its history does not say. */
    private boolean isCreatedEmpty(FieldShape field) {
        return !field.required() && asCreated.contains(field.name()) && isNull(field.name());
    }

    private boolean isNull(String field) {
        return written.get(field) instanceof JsonNode value && value.isNull();
    }

    private void compute(FieldMigration migration) {
        if (migration.reads().stream().anyMatch(input -> doubtful.contains(input) || cannotBeRead(input))) {
            return;
        }
        try {
            var value = migration.compute(noun.shape(), values, _ -> false);
            if (isUnset(migration.in(noun.shape())) || Equivalence.test(value, values.path(migration.field()))) {
                values.set(migration.field(), value);
                unknown.remove(migration.field());
            }
        } catch (FieldMigration.Failure e) {
            // The field stays unknown: the function was tried only on the rows.
        }
    }

    private void recompute(FieldMigration migration) {
        if (migration.reads().stream().anyMatch(this::cannotBeRead)) {
            return;
        }
        try {
            var value = migration.compute(noun.shape(), values, _ -> false);
            if (!Equivalence.test(value, values.path(migration.field()))) {
                values.set(migration.field(), value);
                doubtful.add(migration.field());
            }
        } catch (FieldMigration.Failure e) {
            // The written value is the only one that the entity can have had.
        }
    }

    private boolean cannotBeRead(String input) {
        return unknown.contains(input) || mayBeErased(input);
    }

    // The person's rows were filled from the value before its erasure.
    private boolean mayBeErased(String name) {
        return noun.shape().field(name) instanceof FieldShape field
                && noun.shape().isPersonal(field)
                && isNull(name);
    }

    Verdict judge(Filter where) {
        return Verdict.of(where, this::judgeOne);
    }

    /** Whether another verdict would be possible if its null fields had values. */
    boolean dependsOnNull(Filter where) {
        return Verdict.of(where, one -> meetsNull(one) ? Verdict.UNDECIDED : judgeOne(one)) == Verdict.UNDECIDED;
    }

    private Verdict judgeOne(Filter.Compare one) {
        var field = rootOf(one.field());
        if (unknown.contains(field) || (missed.contains(field) && meetsNull(one))) {
            return Verdict.UNDECIDED;
        }
        boolean matches = Matching.test(one, noun, id, entity);
        return doubtful.contains(field) && matches != Matching.test(one, noun, id, asWritten)
                ? Verdict.UNDECIDED
                : Verdict.of(matches);
    }

    // A comparison that asks for null is the way to select such entities.
    private boolean meetsNull(Filter.Compare one) {
        var asksForNull = one.operator() == Operator.EXISTS
                || one.value().isNull()
                || (one.value().isArray() && one.value().valueStream().anyMatch(JsonNode::isNull));
        return !asksForNull
                && Matching.compared(noun, one.field()).apply(id, entity).isNull();
    }
}
