package kontor.kernel.model;

import org.jspecify.annotations.Nullable;

/**
 * Executes classes that extend a business's own Jackson, whose types are not the node's. JSON passes as text, and no
 * signature names a type of Jackson. Internal.
 */
public interface OwnJackson {
    /** Writes a value with a serializer; without one, the value must be a tree or write itself. */
    String write(@Nullable Class<?> serializer, @Nullable Object value);

    @Nullable
    Object read(Class<?> deserializer, String json);

    /** Returns the value that a deserializer has for JSON's null. */
    @Nullable
    Object readNull(Class<?> deserializer);

    Object tree(String json);

    String writeKey(Class<?> serializer, Object key);

    Object readKey(Class<?> deserializer, String key);

    @Nullable
    Object convert(Class<?> converter, Object value);

    /** Returns a property's name under a naming strategy. */
    String name(Class<?> strategy, String name);
}
