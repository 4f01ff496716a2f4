package kontor.kernel.message;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import kontor.sdk.spi.SubjectHash;
import org.jetbrains.annotations.ApiStatus;

/**
 * Deterministic ids and hashes. Each is a function of the thing that it names, so every replay produces the same ones.
 */
public final class Ids {
    private static final char[] ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz".toCharArray();
    private static final int TIME_DIGITS = 9;
    private static final int HASH_DIGITS = 14;
    /** It is only copied, which is faster than looking up the algorithm, or than sharing used ones between threads. */
    private static final MessageDigest EMPTY = sha256();

    private Ids() {}

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the SHA-256 of the parts, each terminated by a zero byte so that no two lists collide. */
    public static byte[] digest(String... parts) {
        var text = parts.length == 0 ? "" : String.join("\0", parts) + '\0';
        try {
            return ((MessageDigest) EMPTY.clone()).digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (CloneNotSupportedException _) {
            // A security provider that an operator has installed may not offer copies.
            return sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns a hash of 32 hexadecimal digits. */
    public static String hash(String... parts) {
        return HexFormat.of().formatHex(digest(parts), 0, 16);
    }

    /**
     * Returns a run's id. It begins with the time at which the message was accepted, so that runs created together are
     * adjacent in the store. The rest is a hash of the message, the rule and, for a child of an {@code each}, the row.
     */
    public static String run(String source, String message, String rule, String row, Instant accepted) {
        return "r" + time(accepted) + base32(digest("run", source, message, rule, row), HASH_DIGITS);
    }

    /** Returns the id of something that a step creates. It begins with the time in the run's id, if that id has one. */
    public static String ofStep(String run, int step, String what) {
        var digest = digest("step", run, Integer.toString(step), what);
        return run.length() == 1 + TIME_DIGITS + HASH_DIGITS
                ? run.substring(1, 1 + TIME_DIGITS) + base32(digest, HASH_DIGITS)
                : base32(digest, 20);
    }

    /** Whether the id of a run says that its message was accepted before a time. */
    public static boolean isOfRunBefore(String run, Instant instant) {
        return run.compareTo("r" + time(instant)) < 0;
    }

    /** Returns the millisecond in which the message of a run was accepted; empty if its id has no time. */
    @ApiStatus.Internal
    public static Optional<Instant> timeOfRun(String run) {
        if (run.length() != 1 + TIME_DIGITS + HASH_DIGITS) {
            return Optional.empty();
        }
        long millis = 0;
        for (int i = 1; i <= TIME_DIGITS; i++) {
            millis = (millis << 5) + Arrays.binarySearch(ALPHABET, run.charAt(i));
        }
        return Optional.of(Instant.ofEpochMilli(millis));
    }

    // Milliseconds in 45 bits, which sort chronologically until the year 3084.
    private static String time(Instant instant) {
        var text = new char[TIME_DIGITS];
        long millis = instant.toEpochMilli();
        for (int i = TIME_DIGITS - 1; i >= 0; i--) {
            text[i] = ALPHABET[(int) (millis & 31)];
            millis >>= 5;
        }
        return new String(text);
    }

    private static String base32(byte[] bytes, int length) {
        var result = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            int bit = i * 5;
            int value = ((bytes[bit >> 3] & 0xff) << 8) | (bytes[(bit >> 3) + 1] & 0xff);
            result.append(ALPHABET[(value >> (11 - (bit & 7))) & 31]);
        }
        return result.toString();
    }

    /** Returns the shard of a subject, which is stable for a store's life and the same in every JVM. */
    public static int shard(String subject, int shards) {
        return Math.floorMod(spread(subject), shards);
    }

    /** Returns the number from which a subject's shard follows. */
    public static int spread(String subject) {
        return SubjectHash.of(subject);
    }
}
