package kontor.sdk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import kontor.sdk.spi.FileAccess;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a file, as a component of a noun or a message. On the wire and in the store it is just the id; the bytes lie in the node's
 * place for files, and never change. See docs/files.md.
 *
 * <p>All methods but {@link #id} work in a rule, where each call is a recorded step, and in the body of a {@code step}. They are refused if
 * the file does not exist (KON-1800) or was forgotten (KON-1801).
 */
public final class StoredFile {
    private final String id;

    /**
     * The description of a file.
     *
     * @param name the name that it was given, which may be any text, and so is not safe as a path
     * @param type its media type, such as {@code application/pdf}
     * @param size its size in bytes
     * @param sha256 the hash of its bytes, in hexadecimal
     */
    public record About(String id, String name, String type, long size, String sha256) {}

    StoredFile(String id) {
        this.id = id;
    }

    /** Returns a reference to the file with this id. A rule that answers {@code /api} may have to call {@link #checked} on it. */
    public static StoredFile withId(String id) {
        Objects.requireNonNull(id, "id");
        FileAccess.noteText(id);
        return new StoredFile(id);
    }

    /**
     * Stores a file. After a crash the same call returns the same file. Refused if the file is too large (KON-1802), or if its first bytes
     * contradict the type (KON-1803).
     */
    public static StoredFile create(String name, String type, byte[] content) {
        return create(name, type, new ByteArrayInputStream(content));
    }

    /** Like {@link #create(String, String, byte[])}, for content that need not fit in memory. The stream is closed. */
    public static StoredFile create(String name, String type, InputStream content) {
        try (content) {
            return new StoredFile(FileAccess.current().create(name, type, content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns its id. */
    public String id() {
        return id;
    }

    /** Returns its name, type, size and hash. */
    public About about() {
        return FileAccess.current().about(id);
    }

    /** Returns {@link About#name}. */
    public String name() {
        return about().name();
    }

    /** Returns {@link About#type}. */
    public String type() {
        return about().type();
    }

    /** Returns {@link About#size}. */
    public long size() {
        return about().size();
    }

    /** Opens its content, which the caller closes. A rule reads it again at each replay, because only the description is recorded. */
    public InputStream open() {
        return FileAccess.current().open(id);
    }

    /** Returns its whole content. */
    public byte[] bytes() {
        try (var content = open()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns its content, decoded as UTF-8. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** Returns a URL at which anyone may download the file for this long, at most a year. */
    public String link(Duration validity) {
        return FileAccess.current().link(id, validity);
    }

    /**
     * Returns who has uploaded it: {@code api:ACCOUNT} for a request to {@code /api}, {@code api:} for one without an account, and the
     * caller's name for {@code POST /files}. It is null for any other file.
     */
    public @Nullable String uploader() {
        return FileAccess.current().uploader(id);
    }

    /**
     * Returns this file, and states that the rule has checked that its caller at {@code /api} may use it. Without that, a file whose id is
     * in the request, or is given to {@link #withId}, may be refused (KON-1813) unless that caller has uploaded it, or the rule has read an entity that holds it.
     */
    public StoredFile checked() {
        FileAccess.current().allow(id);
        return this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredFile file && file.id.equals(id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    /** Returns its id. */
    @Override
    public String toString() {
        return id;
    }
}
