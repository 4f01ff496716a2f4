package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** The locations of personal values in the JSON of a record, under the names of any release. */
public final class Layout {
    private final @Nullable Owner owner;
    private final List<Member> members;

    /** Returns the replacement for a personal value. */
    @FunctionalInterface
    public interface Replacement {
        JsonNode apply(String person, JsonNode value);
    }

    /**
     * The component that identifies a person.
     *
     * @param noun the first name of the noun whose id it holds
     * @param names the component's names
     * @param isReference whether that entity belongs to a person, rather than being one
     */
    record Owner(String noun, List<String> names, boolean isReference) {
        @Nullable
        String in(JsonNode record) {
            for (var name : names) {
                var id = record.hasNonNull(name) ? record.get(name).asText() : "";
                if (!id.isEmpty()) {
                    return isReference ? Persons.reference(noun, id) : Persons.of(noun, id);
                }
            }
            return null;
        }

        Owner asReference() {
            return new Owner(noun, names, true);
        }
    }

    /**
     * A component that is personal, or has personal parts.
     *
     * @param owner null if it belongs to the record's person
     * @param parts the layout of the records in it; null if it is personal as a whole
     */
    record Member(
            List<String> names,
            Shape shape,
            @Nullable Owner owner,
            @Nullable Layout parts) {}

    /** A layout without an owner belongs to the person of the enclosing record. */
    Layout(@Nullable Owner owner, List<Member> members) {
        this.owner = owner;
        this.members = List.copyOf(members);
    }

    @Nullable
    Owner owner() {
        return owner;
    }

    List<Member> members() {
        return members;
    }

    @Nullable
    Member member(String name) {
        return members.stream()
                .filter(member -> member.names().contains(name))
                .findFirst()
                .orElse(null);
    }

    /** Whether a field, or the field in which a dotted path begins, is personal or has personal parts. */
    public boolean covers(String path) {
        return member(path.split("\\.", 2)[0]) != null;
    }

    /** Whether some changed fields include one that names the person of other fields. */
    public boolean namesOwnerIn(JsonNode fields) {
        return Stream.concat(
                        Stream.ofNullable(owner),
                        members.stream().map(Member::owner).filter(Objects::nonNull))
                .flatMap(one -> one.names().stream())
                .anyMatch(name -> !name.equals("id") && fields.has(name));
    }

    /** Returns a copy of a record with its personal values replaced. Nulls are skipped. */
    public JsonNode map(JsonNode record, Replacement replacement) {
        return map(record, null, replacement);
    }

    /**
     * Like {@link #map(JsonNode, Replacement)}. Values for which the record names no person belong to {@code outer},
     * and are left unchanged if that is null.
     */
    JsonNode map(JsonNode record, @Nullable String outer, Replacement replacement) {
        if (!(record instanceof ObjectNode object)) {
            return record;
        }
        ObjectNode result = Json.object().setAll(object);
        for (var member : members) {
            var person = personOf(member, record, outer);
            for (var name : member.names()) {
                if (record.hasNonNull(name)) {
                    result.set(name, value(member, record.get(name), person, replacement));
                }
            }
        }
        return result;
    }

    private @Nullable String personOf(Member member, JsonNode record, @Nullable String outer) {
        var person = member.owner() == null ? null : member.owner().in(record);
        if (person == null && owner != null) {
            person = (member.owner() == null ? owner : owner.asReference()).in(record);
        }
        return person == null ? outer : person;
    }

    private static JsonNode value(Member member, JsonNode value, @Nullable String person, Replacement replacement) {
        if (member.parts() != null) {
            return member.parts().within(member.shape(), value, person, replacement);
        }
        return person == null ? value : replacement.apply(person, value);
    }

    private JsonNode within(Shape shape, JsonNode value, @Nullable String person, Replacement replacement) {
        return switch (shape) {
            case Shape.ListOf(var element)
            when value.isArray() -> {
                var list = Json.list();
                value.forEach(one -> list.add(within(element, one, person, replacement)));
                yield list;
            }
            case Shape.MapOf(var element)
            when value.isObject() -> {
                var map = Json.object();
                value.properties()
                        .forEach(one -> map.set(one.getKey(), within(element, one.getValue(), person, replacement)));
                yield map;
            }
            default -> map(value, person, replacement);
        };
    }

    /** Visits each personal value of a record, with its person. */
    public void forEach(JsonNode record, @Nullable String outer, BiConsumer<String, JsonNode> consumer) {
        map(record, outer, (person, value) -> {
            consumer.accept(person, value);
            return value;
        });
    }

    /** The persons of whom a record has values that are not {@linkplain Erased#isBlank blank}. */
    public Set<String> persons(JsonNode record) {
        var persons = new TreeSet<String>();
        forEach(record, null, (person, value) -> {
            if (!Erased.isBlank(value)) {
                persons.add(person);
            }
        });
        return persons;
    }

    /** The persons that a record names with {@code @Personal(of = …)}, whether or not it has values of them. */
    public List<String> linked(JsonNode record) {
        return members.stream()
                .map(member -> member.owner() == null ? null : member.owner().in(record))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the ids that a record names with {@code @Personal(of = …)} as entities of a noun. */
    public List<String> holders(NounModel noun, JsonNode record) {
        return members.stream()
                .map(Member::owner)
                .filter(Objects::nonNull)
                .filter(holder -> holder.noun().equals(noun.firstName()))
                .flatMap(holder -> holder.names().stream())
                .filter(record::hasNonNull)
                .map(name -> record.get(name).asText())
                .distinct()
                .toList();
    }

    /** Returns the person of a field, whether or not it has a value, or null if the field is not personal. */
    public @Nullable String personOf(String field, JsonNode record) {
        var member = member(field);
        return member == null ? null : personOf(member, record, null);
    }

    /** Returns the values of the changes, arranged as they are in the entity. */
    public ObjectNode fields(String id, List<FieldChange> changes) {
        var fields = Json.object().put("id", id);
        changes.forEach(change ->
                fields.set(change.field(), isElement(change) ? Json.list().add(change.value()) : change.value()));
        return fields;
    }

    /** Whether a change's value is one record of a list whose records have personal parts. */
    boolean isElement(FieldChange change) {
        var member = member(change.field());
        return member != null
                && member.parts() != null
                && (change.kind() == Change.Kind.APPEND || change.kind() == Change.Kind.REMOVE);
    }
}
