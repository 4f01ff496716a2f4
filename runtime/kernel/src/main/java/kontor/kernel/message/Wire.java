package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.model.Json;

/**
 * Serializes the kernel's own records as JSON, for stores and outboxes. Subtypes have logical names, never class names.
 * A reader skips unknown members, so an older node can read what a newer one wrote.
 */
public final class Wire {
    /** The version of this format, which is stored with the data. */
    public static final int VERSION = 1;

    private static final JsonMapper MAPPER = newMapper();

    private static final Map<Class<?>, ObjectWriter> WRITERS = new ConcurrentHashMap<>();

    private Wire() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    private interface Kind {}

    /** Returns a new mapper for these forms. It also writes the kinds of further sealed types, whose names the caller registers. */
    public static JsonMapper newMapper(Class<?>... sealedTypes) {
        var mapper = Json.ownMapper();

        mapper.addMixIn(Outcome.class, Kind.class);
        mapper.addMixIn(Envelope.class, Kind.class);
        for (var type : sealedTypes) {
            mapper.addMixIn(type, Kind.class);
        }
        mapper.registerSubtypes(
                new NamedType(Outcome.Done.class, "done"),
                new NamedType(Outcome.Refused.class, "refused"),
                new NamedType(Envelope.Sent.class, "sent"),
                new NamedType(Envelope.Reply.class, "reply"),
                new NamedType(Envelope.Flow.class, "flow"),
                new NamedType(Envelope.Transaction.class, "transaction"),
                new NamedType(Envelope.PageDone.class, "page-done"),
                new NamedType(Envelope.PageCancelled.class, "page-cancelled"));
        return mapper;
    }

    /**
     * Serializes a value. For a member of a sealed interface, {@code type} must be that interface, so that the kind is
     * written.
     */
    public static byte[] write(Object value, Class<?> type) {
        try {
            return WRITERS.computeIfAbsent(type, MAPPER::writerFor).writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static <T> T read(byte[] json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new IllegalArgumentException("not a stored " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    public static <T> T of(JsonNode tree, Class<T> type) {
        try {
            return MAPPER.treeToValue(tree, type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a stored " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
