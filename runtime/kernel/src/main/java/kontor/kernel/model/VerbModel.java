package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The runtime model of a verb.
 *
 * @param name the wire name
 * @param kind event, action or command
 * @param shape the payload's shape
 * @param subject the payload's field that holds the subject; null if there is none
 * @param reply the answer's shape; null if there is no answer, or it may have any shape
 * @param external whether it may be sent from outside, which entity events may not
 */
public record VerbModel(
        String name,
        Kind kind,
        Shape.Struct shape,
        @Nullable String subject,
        Shape.@Nullable Struct reply,
        boolean external) {
    /** The kinds of verb. */
    public enum Kind {
        EVENT,
        ACTION,
        COMMAND;

        /** Returns the wire name. */
        public String word() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** Returns the subject of a payload, or null if it has none. */
    public @Nullable String subjectOf(JsonNode data) {
        var value = subject == null ? null : data.get(subject);
        return value == null || value.isNull() ? null : value.asText();
    }

    /** Whether its subject is named like the id of an entity of this noun, or was before a rename of either. */
    @ApiStatus.Internal
    public boolean isAboutEntityOf(NounModel noun) {
        var field = subject == null ? null : shape.field(subject);
        return field != null
                && (field.names().contains("id")
                        || noun.names().stream()
                                .map(name -> Character.toLowerCase(name.charAt(0)) + name.substring(1))
                                .anyMatch(field.names()::contains));
    }

    /** Returns the answer with its {@code @Secret} components set to null. */
    public JsonNode withoutSecrets(JsonNode answer) {
        return reply == null ? answer : SecretParts.without(reply.type(), answer);
    }
}
