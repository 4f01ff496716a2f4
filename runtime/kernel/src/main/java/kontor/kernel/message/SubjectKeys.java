package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** What a store records with a message to find it by subject. These values are stored: their computation must not change. */
@ApiStatus.Internal
public final class SubjectKeys {
    /** The key of a row that an earlier version has written, which may be about any subject. */
    public static final long UNKNOWN = 0;

    /** The number of consecutive keys that belong to one subject. */
    public static final int PER_SUBJECT = 1 << 16;

    private static final int MAX_HOLDERS_LENGTH = 200;

    private SubjectKeys() {}

    /** Returns the key of a message, or null if its subject is its id, by which it is found already. */
    public static @Nullable Long of(Message message) {
        return message.subject().equals(message.id()) ? null : of(message.subject(), message.type());
    }

    /** Returns a key of 6 bytes, which other subjects and types may share. */
    public static long of(String subject, String type) {
        return first(subject) + hash(type) % PER_SUBJECT;
    }

    /** Returns the key of a run's row, if it has one. */
    public static @Nullable Long ofRow(@Nullable String row) {
        return row == null ? null : first(row);
    }

    /** Returns the lowest key of a subject. */
    public static long first(String subject) {
        return Math.max(1, hash(subject) >> 1) * PER_SUBJECT;
    }

    private static long hash(String text) {
        var crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    /** Returns the names of the payload's members that hold the subject, with dots between them. Omitting one only slows a search. */
    public static String holders(Message message) {
        var names = "";
        for (var member : message.data().properties()) {
            var name = member.getKey();
            if (message.subject().equals(asSubject(member.getValue()))
                    && !name.contains(".")
                    && names.length() + name.length() < MAX_HOLDERS_LENGTH) {
                names = names.isEmpty() ? name : names + "." + name;
            }
        }
        return names;
    }

    /** Returns the subject that a value stands for, or null if it is neither a text nor a whole number. */
    public static @Nullable String asSubject(JsonNode value) {
        return value.isTextual() || value.isIntegralNumber() ? value.asText() : null;
    }
}
