package kontor.kernel.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.text.TimeText;

/**
 * Converts shapes to JSON Schema 2020-12, in the subset that language models accept: objects with {@code properties},
 * {@code required} and {@code additionalProperties}, arrays, enums, {@code anyOf} with null, and time formats.
 */
public final class JsonSchema {
    private final boolean forApi;

    /** The schema of a prompt has no forms: it is part of a recorded step, which a replay must make again. */
    private final boolean withForms;

    private JsonSchema(boolean forApi, boolean withForms) {
        this.withForms = withForms;
        this.forApi = forApi;
    }

    /** Returns the schema that is sent with a prompt. */
    public static ObjectNode of(Shape shape) {
        return new JsonSchema(false, false).schema(shape);
    }

    /** Returns the schema of a tool's input. */
    public static ObjectNode forTool(Shape shape) {
        return new JsonSchema(false, true).schema(shape);
    }

    /**
     * Returns the schema for OpenAPI: numbers have formats such as {@code int64}, and a field with a default is
     * optional.
     */
    public static ObjectNode forApi(Shape shape) {
        return new JsonSchema(true, true).schema(shape);
    }

    /** Returns the schema of a field's value for OpenAPI. */
    public static ObjectNode forApiValue(FieldShape field) {
        return new JsonSchema(true, true).value(field);
    }

    private ObjectNode schema(Shape shape) {
        return switch (shape) {
            case Shape.Text _ -> typed("string");
            case Shape.Whole whole -> number("integer", whole.bits() == 32 ? "int32" : "int64");
            case Shape.Decimal _ -> number("number", "decimal");
            case Shape.Floating _ -> number("number", "double");
            case Shape.Bool _ -> typed("boolean");
            case Shape.Time time -> time(time);
            case Shape.Choice choice -> {
                var schema = typed("string");
                choice.names().forEach(schema.putArray("enum")::add);
                yield schema;
            }
            case Shape.ListOf list -> typed("array").<ObjectNode>set("items", schema(list.element()));
            case Shape.MapOf map -> typed("object").<ObjectNode>set("additionalProperties", schema(map.value()));
            case Shape.Struct struct -> struct(struct);
            case Shape.Any _ -> Json.object();
        };
    }

    private ObjectNode number(String type, String format) {
        return forApi ? typed(type).put("format", format) : typed(type);
    }

    private ObjectNode time(Shape.Time time) {
        var schema = typed("string");
        var partial = withForms ? TimeText.exampleOfPartial(time.type()) : null;
        if (partial != null) {
            return example(schema, partial);
        }
        return switch (time.type().getSimpleName()) {
            case "Instant", "OffsetDateTime" -> schema.put("format", "date-time");
            case "LocalDate" -> schema.put("format", "date");
            case "Duration" -> schema.put("format", "duration");
            // JSON Schema has no format for a named zone, or for a time without a zone.
            case "ZonedDateTime" -> example(schema, "2026-11-02T09:00:00+01:00[Europe/Berlin]");
            case "LocalTime" -> example(schema, "09:00:00");
            default -> example(schema, "2026-11-02T09:00:00");
        };
    }

    private static ObjectNode example(ObjectNode schema, String value) {
        schema.putArray("examples").add(value);
        return schema;
    }

    private ObjectNode struct(Shape.Struct struct) {
        var schema = typed("object");
        var properties = schema.putObject("properties");
        struct.fields().forEach(field -> properties.set(field.name(), field(field)));
        var required = schema.putArray("required");
        struct.fields().stream()
                .filter(forApi ? FieldShape::mustBeGiven : FieldShape::required)
                .forEach(field -> required.add(field.name()));
        return schema.put("additionalProperties", struct.open());
    }

    private ObjectNode value(FieldShape field) {
        var schema = schema(field.shape());
        if (withForms && field.form() != null) {
            field.form().describe(schema);
        }
        return schema;
    }

    private ObjectNode field(FieldShape field) {
        var schema = value(field);
        if (field.least() != null) {
            schema.put("minimum", field.least());
        }
        if (field.required() || schema.isEmpty()) {
            return schema;
        }
        var either = Json.object();
        either.putArray("anyOf").add(schema).add(typed("null"));
        return either;
    }

    private static ObjectNode typed(String type) {
        return Json.object().put("type", type);
    }
}
