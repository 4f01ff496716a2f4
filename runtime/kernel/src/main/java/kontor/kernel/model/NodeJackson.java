package kontor.kernel.model;

import org.jspecify.annotations.Nullable;

/** The node's side of {@link OwnJackson}. Here, too, JSON passes as text. Internal. */
public final class NodeJackson {
    private NodeJackson() {}

    /** Writes a value that a business's serializer hands back to its Jackson, as the node would. */
    public static String write(Object value) {
        return Json.text(Json.of(value));
    }

    /** Reads a value that a business's deserializer asks its Jackson for, as the node would. */
    public static @Nullable Object read(String json, Class<?> type) {
        return Json.as(Json.parseOwn(json), type);
    }
}
