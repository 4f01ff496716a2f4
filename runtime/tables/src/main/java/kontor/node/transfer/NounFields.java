package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import org.jspecify.annotations.Nullable;

/** The fields of a noun according to a node's OpenAPI description. Fields of nested records have dotted names. */
public final class NounFields {
    /** The shape of a currency: a choice among codes that the node knows, so none are listed. */
    static final Shape.Choice CURRENCY = new Shape.Choice(List.of());

    private static final String IMPORT = ".Import";

    private final String noun;
    private final List<Field> all = new ArrayList<>();
    private final Set<String> unique = new HashSet<>();
    private final Map<String, Field> former = new LinkedHashMap<>();

    /** Takes the fields of a record. */
    public NounFields(String noun, Shape.Struct shape) {
        this(noun, shape, MissingNode.getInstance());
    }

    private NounFields(String noun, Shape.Struct shape, JsonNode was) {
        this.noun = noun;
        collect(List.of(), List.of(""), shape, was);
    }

    /**
     * A field that a column can hold.
     *
     * @param path the names from the noun to the field
     * @param shape its type
     * @param required whether it must have a value
     */
    record Field(List<String> path, Shape shape, boolean required) {
        String name() {
            return String.join(".", path);
        }

        /** Returns the field's value in an entity, or a missing node. */
        JsonNode in(JsonNode state) {
            var value = state;
            for (var name : path) {
                value = value.path(name);
            }
            return value;
        }

        /** Returns whether the field's components have their own columns. */
        boolean isRecord() {
            return shape instanceof Shape.Struct;
        }
    }

    /** Returns the fields of a noun by its present or a former name, or null if the description has no such noun. */
    public static @Nullable NounFields of(String given, JsonNode openApi) {
        var schemas = openApi.path("components").path("schemas");
        var noun = schemas.has(given) ? given : presentName(given, schemas);
        var schema = schemas.path(noun);
        if (!schema.path("properties").has("id")) {
            return null;
        }
        var rows = schemas.path(noun + IMPORT);
        var fields = new NounFields(noun, struct(schema), rows.path("x-was"));
        rows.path("x-unique").forEach(name -> fields.unique.add(name.asText()));
        return fields;
    }

    private static String presentName(String former, JsonNode schemas) {
        return schemas.propertyStream()
                .filter(schema -> texts(schema.getValue().at("/x-was/noun")).contains(former))
                .map(schema -> schema.getKey().replace(IMPORT, ""))
                .findFirst()
                .orElse(former);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns whether no two entities may have the same value in a field. */
    boolean isUnique(Field field) {
        return unique.contains(field.name());
    }

    /** Collects the fields of a record; {@code prefixes} are the ways to write its path with present and former names. */
    private void collect(List<String> above, List<String> prefixes, Shape.Struct struct, JsonNode was) {
        for (var field : struct.fields()) {
            var path = new ArrayList<>(above);
            path.add(field.name());
            var name = String.join(".", path);
            var shape = withAliases(field.shape(), was.path("constants").path(name));
            var found = new Field(List.copyOf(path), shape, field.required());
            all.add(found);
            var spellings = Stream.concat(
                            Stream.of(field.name()), texts(was.path("fields").path(name)).stream())
                    .flatMap(last -> prefixes.stream().map(prefix -> prefix + last))
                    .toList();
            spellings.stream().filter(one -> !one.equals(name)).forEach(one -> former.put(one, found));
            if (shape instanceof Shape.Struct nested) {
                collect(path, spellings.stream().map(one -> one + ".").toList(), nested, was);
            }
        }
    }

    private static Shape withAliases(Shape shape, JsonNode aliases) {
        return switch (shape) {
            case Shape.ListOf(var element) -> new Shape.ListOf(withAliases(element, aliases));
            case Shape.Choice choice ->
                new Shape.Choice(
                        choice.names(),
                        aliases.propertyStream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        alias -> alias.getValue().asText())));
            default -> shape;
        };
    }

    /** Returns the fields by the names that they had before a rename. */
    Map<String, Field> former() {
        return former;
    }

    /** Returns whether a field, a record around it, a component of it or one of their enum constants has had another name. */
    boolean isRenamed(Field field) {
        return all.stream()
                .filter(one -> one.equals(field) || one.name().startsWith(field.name() + "."))
                .anyMatch(one -> former.containsValue(one) || hasAliases(one.shape()));
    }

    private static boolean hasAliases(Shape shape) {
        return switch (shape) {
            case Shape.ListOf(var element) -> hasAliases(element);
            case Shape.Choice choice -> !choice.aliases().isEmpty();
            default -> false;
        };
    }

    String noun() {
        return noun;
    }

    /** Returns every field, each record before its components. */
    List<Field> all() {
        return all;
    }

    /** Returns the fields, except records whose components have their own columns. */
    List<Field> leaves() {
        return all.stream()
                .filter(field -> !(field.shape() instanceof Shape.Struct struct)
                        || struct.fields().isEmpty())
                .toList();
    }

    /** Returns the field that has or had exactly this name, or null. */
    @Nullable
    Field named(String name) {
        return all.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElse(former.get(name));
    }

    // --- from JSON Schema

    private static Shape.Struct struct(JsonNode schema) {
        var required = new HashSet<String>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        var fields = new ArrayList<FieldShape>();
        for (var property : schema.path("properties").properties()) {
            var name = property.getKey();
            fields.add(FieldShape.plain(name, shape(property.getValue()), required.contains(name)));
        }
        return new Shape.Struct(
                Object.class, fields, schema.path("additionalProperties").asBoolean());
    }

    private static Shape shape(JsonNode schema) {
        if (schema.has("anyOf")) {
            return shape(schema.get("anyOf").get(0));
        }
        return switch (schema.path("type").asText()) {
            case "string" -> schema.has("enum") ? choice(schema) : text(schema);
            case "integer" -> new Shape.Whole(64);
            case "number" -> new Shape.Decimal();
            case "boolean" -> new Shape.Bool();
            case "array" -> new Shape.ListOf(shape(schema.path("items")));
            case "object" -> schema.has("properties") ? struct(schema) : new Shape.MapOf(new Shape.Any());
            default -> new Shape.Any();
        };
    }

    private static Shape choice(JsonNode schema) {
        var names = new ArrayList<String>();
        schema.get("enum").forEach(name -> names.add(name.asText()));
        return new Shape.Choice(names);
    }

    private static Shape text(JsonNode schema) {
        return switch (schema.path("format").asText()) {
            case "date-time" -> new Shape.Time(Instant.class);
            case "date" -> new Shape.Time(LocalDate.class);
            case "duration" -> new Shape.Time(Duration.class);
            // The other time types have an example instead of a format.
            default ->
                schema.has("examples") ? like(schema.get("examples").get(0).asText()) : new Shape.Text();
        };
    }

    private static Shape like(String example) {
        if (example.matches("\\d{4}-\\d\\d-\\d\\dT.*")) {
            return new Shape.Time(example.endsWith("]") ? ZonedDateTime.class : LocalDateTime.class);
        }
        if (example.matches("[A-Z]{3}")) {
            return CURRENCY;
        }
        // The node checks the other texts, such as locales.
        return example.matches("[0-9]{2}:[0-9:]+") ? new Shape.Time(LocalTime.class) : new Shape.Any();
    }
}
