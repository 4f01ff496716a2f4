package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * A change of one field of an entity, or of the whole entity if the field is null.
 *
 * @param value what it adds, appends or removes
 */
record Cell(String noun, String id, @Nullable String field, Kind kind, JsonNode value) {
    enum Kind {
        CREATE,
        /** Sets or clears a field, or replaces the entity. */
        SET,
        DELETE,
        ADD,
        APPEND,
        REMOVE,
        /** Its request was erased, so it may have added to any field. */
        UNKNOWN
    }

    static Cell ofEntity(String noun, String id, Kind kind) {
        return new Cell(noun, id, null, kind, NullNode.getInstance());
    }

    /** Reads a change in the request of a step. */
    static Cell ofChange(String noun, String id, JsonNode change) {
        var kind = switch (change.path("kind").asText()) {
            case "set", "clear" -> Kind.SET;
            case "add" -> Kind.ADD;
            case "append" -> Kind.APPEND;
            case "remove" -> Kind.REMOVE;
            default -> Kind.UNKNOWN;
        };
        return new Cell(noun, id, change.path("field").asText(), kind, change.path("value"));
    }

    /** Whether the same change has a further effect when it is made again. */
    boolean adds() {
        return kind != Kind.SET && kind != Kind.DELETE;
    }

    /** Whether its result does not depend on the earlier value. */
    boolean overwrites() {
        return kind == Kind.SET || kind == Kind.CREATE;
    }

    boolean overlaps(Cell other) {
        return noun.equals(other.noun)
                && id.equals(other.id)
                && (field == null || other.field == null || field.equals(other.field));
    }

    /** Whether the values of two changes tell if they cancel out. */
    boolean isComparableTo(Cell other) {
        return switch (kind) {
            case ADD -> other.kind == Kind.ADD;
            case APPEND -> other.kind == Kind.REMOVE;
            case REMOVE -> other.kind == Kind.APPEND;
            case CREATE, SET, DELETE, UNKNOWN -> false;
        };
    }

    boolean cancels(Cell other) {
        return isComparableTo(other)
                && (kind == Kind.ADD
                        ? value.decimalValue().add(other.value.decimalValue()).signum() == 0
                        : value.equals(other.value));
    }

    boolean startsRules(Model model) {
        return Stream.of("created", "updated", "deleted")
                        .filter(word -> field == null || word.equals("updated"))
                        .anyMatch(word -> model.isHeard(noun + "." + word))
                || model.triggers(noun).stream()
                        .anyMatch(trigger -> field == null || trigger.field().equals(field));
    }
}
