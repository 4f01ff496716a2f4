package kontor.node.typescript;

import static kontor.node.typescript.ValueSchema.member;
import static kontor.node.typescript.ValueSchema.object;
import static kontor.node.typescript.ValueSchema.quoted;
import static kontor.node.typescript.ValueSchema.union;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.typescript.ValueSchema.Use;

/** The two files of a client that depend on the business, from the response of {@code GET /layouts}. */
record SchemaFiles(JsonNode layouts) {
    private static final ValueSchema OF_EVERY_ROW = ValueSchema.of(Json.parse("""
            {"type":"object","properties":{"version":{"type":"integer","format":"int32"},
             "createdAt":{"type":"string","format":"date-time"},"updatedAt":{"type":"string","format":"date-time"}}}"""));

    /** A field, with dots to reach into records. */
    private record Field(String path, ValueSchema value) {}

    /** Returns schema.d.ts. */
    String types() {
        return """
                import type { Decimal, DecimalInput, ListChange, ListTest, LongInput, NumberChange, OrderTest, Test, TextTest, Through, TimeInput } from "./values.js";

                type Shape = string | { [member: string]: Shape };
                export const nouns: Record<string, Shape>;
                export const verbs: Record<string, { payload: Shape; reply?: Shape }>;
                """
                + declare("Nouns", "nouns", "read", SchemaFiles::noun)
                + declare("Creations", "nouns", "create", (value, _) -> value.recordType(Use.INPUT, List.of("id")))
                + declare(
                        "Changes",
                        "nouns",
                        "change",
                        (value, _) -> object(value.fields(Field::new)
                                .filter(field -> !field.path.equals("id"))
                                .map(field -> member(field.path, true, field.value.change()))))
                + declare("Payloads", "verbs", "payload", (value, _) -> value.type(Use.INPUT))
                + declare("Replies", "verbs", "reply", (value, _) -> reply(value));
    }

    // An entity has one type, whether it is read or answered.
    private String reply(ValueSchema value) {
        return layouts.path("nouns")
                .propertyStream()
                .filter(noun -> noun.getValue().path("read").equals(value.schema()))
                .map(noun -> "Nouns[" + quoted(noun.getKey()) + "][\"state\"]")
                .findFirst()
                .orElseGet(() -> value.type(Use.REPLY));
    }

    private String declare(String name, String words, String schema, BiFunction<ValueSchema, JsonNode, String> type) {
        return "\nexport interface " + name + " "
                + object(layouts.path(words)
                        .propertyStream()
                        .filter(word -> word.getValue().has(schema))
                        .map(word -> member(
                                word.getKey(),
                                false,
                                type.apply(ValueSchema.of(word.getValue().get(schema)), word.getValue()))))
                + "\n";
    }

    private static String noun(ValueSchema state, JsonNode layout) {
        var fields = Stream.concat(fields(state, ""), fields(OF_EVERY_ROW, "")).toList();
        Function<Predicate<ValueSchema>, String> names = wanted ->
                union(fields.stream().filter(field -> wanted.test(field.value)).map(Field::path))
                        + fields.stream()
                                .filter(field -> field.value.kind() == ValueSchema.Kind.MAP
                                        && wanted.test(field.value.element()))
                                .map(field -> " | `" + field.path + ".${string}`")
                                .collect(Collectors.joining());
        var references = layout.path("references").valueStream().toList();
        return object(Stream.of(
                "state: " + state.recordType(Use.ROW, partlyHidden(layout)),
                "where: " + object(fields.stream().flatMap(SchemaFiles::tests)),
                "through: "
                        + references.stream()
                                .filter(one -> one.path("lists").asInt() == 0)
                                .map(one -> "Through<%s, Nouns[%s][\"where\"]>"
                                        .formatted(one.get("field"), one.get("noun")))
                                .reduce((a, b) -> a + " & " + b)
                                .orElse("unknown"),
                "references: "
                        + object(references.stream()
                                .map(one -> member(
                                        one.path("field").asText(),
                                        false,
                                        target(
                                                state,
                                                List.of(one.path("field")
                                                        .asText()
                                                        .split("\\.", -1)),
                                                quoted(one.path("noun").asText()))))),
                "singles: " + names.apply(ValueSchema::isSingle),
                "numbers: " + names.apply(ValueSchema::isNumeric),
                "dates: " + names.apply(ValueSchema::isDated)));
    }

    private static Stream<Field> fields(ValueSchema record, String above) {
        return record.fields((name, value) ->
                        Stream.concat(Stream.of(new Field(above + name, value)), fields(value, above + name + ".")))
                .flatMap(some -> some);
    }

    private static Stream<String> tests(Field field) {
        var own = member(field.path, true, field.value.test());
        var hasAnyMember = field.value.kind() == ValueSchema.Kind.MAP || field.value.kind() == ValueSchema.Kind.ANY;
        var element = field.value.element();
        return hasAnyMember
                ? Stream.of(
                        own,
                        "[member: `%s.${string}`]: %s"
                                .formatted(field.path, element.isSingle() ? element.test() : "unknown"))
                : Stream.of(own);
    }

    /** Returns the noun's name in the lists that are around a reference. */
    private static String target(ValueSchema value, List<String> path, String noun) {
        if (value.kind() == ValueSchema.Kind.LIST) {
            return value.orNull("Array<" + target(value.element(), path, noun) + ">");
        }
        return path.isEmpty()
                ? noun
                : value.orNull(target(
                        ValueSchema.of(value.schema().path("properties").path(path.getFirst())),
                        path.subList(1, path.size()),
                        noun));
    }

    /** Returns schema.js. */
    String shapes() {
        return String.join(
                "\n",
                constant("nouns", "nouns", SchemaFiles::nounShape),
                constant("verbs", "verbs", SchemaFiles::verbShape));
    }

    private String constant(String name, String words, UnaryOperator<JsonNode> shape) {
        return layouts.path(words)
                .propertyStream()
                .map(word -> "  " + member(word.getKey(), false, Json.text(shape.apply(word.getValue()))) + ",\n")
                .collect(Collectors.joining("", "export const " + name + " = {\n", "};\n"));
    }

    private static List<String> partlyHidden(JsonNode layout) {
        return layout.path("partlyHidden").valueStream().map(JsonNode::asText).toList();
    }

    private static JsonNode nounShape(JsonNode layout) {
        // A row is created with all its fields, also with those that the caller cannot read.
        var shape = (ObjectNode) ValueSchema.of(layout.path(layout.has("create") ? "create" : "read"))
                .shape();
        for (var reference : layout.path("references")) {
            var names = List.of(reference.path("field").asText().split("\\.", -1));
            var record = shape;
            for (var name : names.subList(0, names.size() - 1)) {
                record = record.withObjectProperty(name);
            }
            record.put(names.getLast(), "@" + reference.path("noun").asText());
        }
        return ValueSchema.of(layout.path("read")).withNames(shape);
    }

    private static JsonNode verbShape(JsonNode layout) {
        var shape = Json.object();
        Stream.of("payload", "reply")
                .filter(layout::has)
                .forEach(
                        part -> shape.set(part, ValueSchema.of(layout.get(part)).shape()));
        return shape;
    }
}
