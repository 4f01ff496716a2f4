package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The forms of containers and beans, and of types that cannot be read. */
final class Forms {
    private Forms() {}

    /** A list whose elements have a form. */
    record Elements(Form element) implements Form {
        @Override
        public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
            for (int i = 0; i < value.size(); i++) {
                if (value.hasNonNull(i)) {
                    element.check(value.get(i), pointer + "/" + i, problems);
                }
            }
        }

        @Override
        public void describe(ObjectNode schema) {
            element.describe(schema.withObjectProperty("items"));
        }
    }

    /** A map whose keys or values have a form. A key is checked as a text. */
    record Members(@Nullable Form key, @Nullable Form member) implements Form {
        @Override
        public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
            for (var one : value.properties()) {
                var at = pointer + "/" + Fit.escape(one.getKey());
                if (key != null) {
                    key.check(Json.of(one.getKey()), at, problems);
                }
                if (member != null && !one.getValue().isNull()) {
                    member.check(one.getValue(), at, problems);
                }
            }
        }

        @Override
        public void describe(ObjectNode schema) {
            if (key != null) {
                key.describe(schema.putObject("propertyNames"));
            }
            if (member != null) {
                member.describe(schema.withObjectProperty("additionalProperties"));
            }
        }
    }

    /** A bean, or a record with its type arguments filled in. */
    record Fields(Shape.Struct fields) implements Form {
        @Override
        public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
            Fit.known(value, fields, pointer).problems().forEach(problems);
        }

        @Override
        public void describe(ObjectNode schema) {
            var own = JsonSchema.forApi(fields);
            schema.put("type", "object").withObjectProperty("properties").setAll(own.withObjectProperty("properties"));
        }
    }

    /** A type that no JSON can be read as. A rule may still send it. */
    record Unreadable(String reason) implements Form {
        @Override
        public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
            problems.accept(new Problem(pointer, "no value can be read here: " + reason + "; use a record or a text"));
        }

        @Override
        public void describe(ObjectNode schema) {
            // It may be in an answer, in any form.
        }
    }
}
