package kontor.ingress.bodies;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/** Writes bodies as JSON. */
public final class Bodies {
    private static final JsonMapper MAPPER = Json.ownMapper();

    static {
        MAPPER.registerModule(new SimpleModule("kontor-bodies")
                .addSerializer(Instant.class, as(TimeText::of))
                // The tree of a figure has no exponent.
                .addSerializer(Double.class, as(Json::of)));
        // A reply has stored data of any depth inside its own members.
        MAPPER.getFactory()
                .setStreamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build());
    }

    /** An object whose members the API does not describe. */
    @Schema(name = "AnyObject")
    public record AnyObject() {}

    private Bodies() {}

    private static <T> JsonSerializer<T> as(Function<T, Object> form) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(form.apply(value), out);
            }
        };
    }

    /** Writes a record, a tree or a list of them. Half a character becomes U+FFFD, as in any text of a tree. */
    public static String text(Object body) {
        try {
            return Json.of(MAPPER.writeValueAsString(body)).textValue();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] bytes(Object body) {
        return text(body).getBytes(StandardCharsets.UTF_8);
    }

    public static ObjectNode tree(Record body) {
        return MAPPER.valueToTree(body);
    }

    /** Returns the names of a request's members. */
    public static List<String> members(Class<? extends Record> request) {
        return Stream.of(request.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }

    /** Formats a time for a member that is published as plain text. */
    public static @Nullable String time(@Nullable Instant instant) {
        return instant == null ? null : TimeText.of(instant);
    }
}
