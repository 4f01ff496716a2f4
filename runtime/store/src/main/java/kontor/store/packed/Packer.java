package kontor.store.packed;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Writes values in few bytes, without their names. An {@link Unpacker} reads them in the same order. */
public final class Packer {
    static final int NANOS_PER_MILLI = 1_000_000;

    private static final boolean[] IS_DIGIT = new boolean['f' + 1];

    static {
        "0123456789abcdef".chars().forEach(digit -> IS_DIGIT[digit] = true);
    }

    private byte[] bytes;
    private int size;
    private long lastSecond;

    public Packer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    /** Returns whether a text consists of pairs of lower-case hexadecimal digits, so that bytes can stand for it. */
    public static boolean isHex(String text) {
        for (int i = 0; i < text.length(); i++) {
            // One comparison, because a processor cannot predict whether a digit of a hash is a letter.
            char digit = text.charAt(i);
            if (digit > 'f' || !IS_DIGIT[digit]) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() % 2 == 0;
    }

    /** Writes seven bits to a byte, so that a small number takes one. A negative one takes ten. */
    public Packer number(long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        put((byte) rest);
        return this;
    }

    public Packer flag(boolean value) {
        return number(value ? 1 : 0);
    }

    /** Writes a time as its distance from the previous one. The lowest bits hold the sign, and whether the fraction is finer than milliseconds. */
    public Packer time(Instant time) {
        long distance = time.getEpochSecond() - lastSecond;
        lastSecond = time.getEpochSecond();
        long nanos = time.getNano();
        return number((distance << 1) ^ (distance >> 63))
                .number(nanos % NANOS_PER_MILLI == 0 ? (nanos / NANOS_PER_MILLI) << 1 : (nanos << 1) | 1);
    }

    public Packer optionalTime(@Nullable Instant time) {
        return time == null ? flag(false) : flag(true).time(time);
    }

    public Packer text(@Nullable String text) {
        if (text == null) {
            return number(TextForm.NULL.header(0));
        }
        var form = TextForm.of(text);
        if (form == TextForm.CHARS) {
            number(form.header(text.length()));
            text.chars().forEach(this::number);
            return this;
        }
        var encoded = form == TextForm.HEX ? HexFormat.of().parseHex(text) : text.getBytes(StandardCharsets.UTF_8);
        return number(form.header(encoded.length)).rest(encoded);
    }

    /** Writes a text without the beginning that it shares with one that the reader knows. */
    public Packer text(@Nullable String text, String known) {
        if (text == null) {
            return number(0).text(null);
        }
        int shared = 0;
        while (shared < Math.min(text.length(), known.length()) && text.charAt(shared) == known.charAt(shared)) {
            shared++;
        }
        return number(shared).text(text.substring(shared));
    }

    /** Writes bytes without their number, as the last value. */
    public Packer rest(byte[] more) {
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
        return this;
    }

    public byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }

    private void put(byte value) {
        reserve(1);
        bytes[size++] = value;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * size + more);
        }
    }
}
