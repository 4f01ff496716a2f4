package kontor.ingress.openapi;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Shapes;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** Derives the schemas of bodies from their records, by the rules of {@link Schema}. */
final class RecordSchemas {
    /** The beginning of the node's own names, with which no noun begins. */
    static final String OWN = "kontor.";

    private final ObjectNode published;
    private final String noun;

    /** Adds the named schemas to {@code published}; {@code noun} stands for {@link Schema#NOUN} in their names. */
    RecordSchemas(ObjectNode published, String noun) {
        this.published = published;
        this.noun = noun;
    }

    /** Returns the published name of a type, such as {@code kontor.Run} or {@code Account.Row}; empty if it has none. */
    static String name(Class<?> type, String noun) {
        var declared = type.getAnnotation(Schema.class);
        if (declared == null || declared.name().isEmpty()) {
            return type == RunState.class ? OWN + "State" : "";
        }
        var name = declared.name();
        return name.startsWith(Schema.NOUN) ? name.replace(Schema.NOUN, noun + ".") : OWN + name;
    }

    /** Returns a type's schema. A type with a name is published, and the result is a reference to it. */
    ObjectNode of(Type type) {
        if (type instanceof ParameterizedType generic) {
            var element = of(List.of(generic.getActualTypeArguments()).getLast());
            return generic.getRawType() == List.class
                    ? Schemas.typed("array").set("items", element)
                    : Schemas.typed("object").set("additionalProperties", element);
        }
        var plain = (Class<?>) type;
        var name = name(plain, noun);
        if (name.isEmpty()) {
            return describe(plain);
        }
        if (!published.has(name)) {
            published.set(name, describe(plain));
        }
        return Schemas.ref(name);
    }

    private ObjectNode describe(Class<?> type) {
        var declared = type.getAnnotation(Schema.class);
        if (type.isRecord() && (declared == null || !declared.shaped())) {
            var schema = Schemas.typed("object");
            addMembers(schema, type, declared != null && declared.required());
            return with(declared, schema);
        }
        if (type == ObjectNode.class) {
            return Schemas.typed("object");
        }
        var schema = JsonSchema.forApi(Shapes.of(type));
        // The format of a number would change its type in generated clients.
        return type == Instant.class ? schema : schema.without("format");
    }

    private void addMembers(ObjectNode schema, Class<?> record, boolean required) {
        for (var member : record.getRecordComponents()) {
            var nullable = member.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (member.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                addMembers(schema, member.getType(), required && !nullable);
                continue;
            }
            var omitted = member.getAccessor().isAnnotationPresent(Omitted.class);
            schema.withObjectProperty("properties").set(member.getName(), member(member, nullable && !omitted));
            if (required && !omitted) {
                schema.withArrayProperty("required").add(member.getName());
            }
        }
    }

    private ObjectNode member(RecordComponent member, boolean mayBeNull) {
        var schema = of(member.getGenericType());
        JsonNode target = schema.has("$ref") ? published.path(name(member.getType(), noun)) : schema;
        // Any other type is absent or a list, and admits null already.
        if (mayBeNull && target.path("type").isTextual()) {
            schema = orNull(schema);
        }
        return with(member.getAnnotation(Schema.class), schema);
    }

    private static ObjectNode orNull(ObjectNode schema) {
        return schema.has("$ref")
                ? Json.object().set("anyOf", Json.list().add(schema).add(Schemas.typed("null")))
                : schema.set("type", Json.list().add(schema.get("type")).add("null"));
    }

    private static ObjectNode with(@Nullable Schema declared, ObjectNode schema) {
        if (declared == null) {
            return schema;
        }
        if (!declared.value().isEmpty()) {
            schema.put("description", declared.value());
        }
        return schema.setAll((ObjectNode) Json.parse("{" + declared.with().replace('\'', '"') + "}"));
    }
}
