package kontor.store.place;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds bytes under names such as {@code keys/folder.json}. The parts of a name consist of letters, digits and {@code ._~=+:-} and do not
 * begin with a dot, and no name is also the folder of another.
 *
 * <p>All calls block, and may come from several threads. They are refused with KON-3700 if the place is away, and with KON-3701 if it
 * rejects its settings; a write that is refused may still have taken effect. A place needs no closing.
 */
public interface Place {
    /** An entry of a {@link #list}, with its size in bytes. */
    record Item(String name, long size) {}

    /** Stores or replaces an item. A reader sees all of it or nothing, and it is durable when the call returns. */
    void put(String name, byte[] content);

    /** Like {@link #put(String, byte[])}, for a file of any size, which must not change meanwhile. */
    void put(String name, Path content);

    /**
     * Stores an item unless the name is taken, and returns whether it did. Of several callers one wins. Give each a content of its own: a
     * place that has lost an answer recognizes its write by the content.
     */
    boolean putIfAbsent(String name, byte[] content);

    /** Opens an item, if there is one. The caller closes the stream, which throws if the place fails before the item's end. */
    Optional<InputStream> open(String name);

    /** Returns the content of a small item, if there is one. */
    default Optional<byte[]> read(String name) {
        return open(name).map(stream -> {
            try (stream) {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw Places.away(address(), "reading " + name + " failed: " + e, e);
            }
        });
    }

    /** Returns the items at any depth whose names begin with a text, which may be empty, sorted by name. */
    List<Item> list(String prefix);

    /** Deletes an item durably, if there is one. */
    void delete(String name);

    /** Whether an item that is replaced or deleted stays as an old version. */
    default boolean keepsVersions() {
        return false;
    }

    /**
     * Deletes the old versions of deleted items, if the place keeps any. Refused with KON-3705 if the place does not allow that.
     *
     * @param isErased chooses among the names that begin with the prefix
     */
    default void deleteVersions(String prefix, Predicate<String> isErased) {}

    /** Returns the part of this place below a folder, such as {@code keys} or {@code keys/}, with names relative to it. */
    Place under(String prefix);

    /** Names the place for a person, and for {@link Places#open}. It contains no secret. */
    String address();
}
