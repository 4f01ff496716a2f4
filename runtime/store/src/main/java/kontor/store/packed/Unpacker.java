package kontor.store.packed;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link Packer} has written. Bytes that end too early are refused with KON-3004. */
public final class Unpacker {
    private final byte[] bytes;
    private int position;
    private long lastSecond;

    public Unpacker(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the refusal of a stored value that cannot be read. */
    static KontorException damaged(String reason) {
        return new KontorException(
                Code.STORE_DAMAGED,
                "a stored value cannot be read: " + reason + ". Run ./kontor verify, and restore a backup");
    }

    public boolean hasMore() {
        return position < bytes.length;
    }

    public long number() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[take(1)];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    public int integer() {
        return (int) number();
    }

    public boolean flag() {
        return number() != 0;
    }

    public Instant time() {
        long distance = number();
        lastSecond += (distance >>> 1) ^ -(distance & 1);
        long fraction = number();
        return Instant.ofEpochSecond(
                lastSecond, (fraction & 1) == 0 ? (fraction >> 1) * Packer.NANOS_PER_MILLI : fraction >> 1);
    }

    public @Nullable Instant optionalTime() {
        return flag() ? time() : null;
    }

    public String text() {
        return required(optionalText());
    }

    /** Reads a text that was written relative to {@code known}. */
    public String text(String known) {
        return required(optionalText(known));
    }

    private static String required(@Nullable String text) {
        if (text == null) {
            throw damaged("it lacks a text");
        }
        return text;
    }

    public @Nullable String optionalText() {
        long header = number();
        int length = (int) (header >>> TextForm.BITS);
        return switch (TextForm.inHeader(header)) {
            case NULL -> null;
            case UTF_8 -> new String(bytes, take(length), length, StandardCharsets.UTF_8);
            case HEX -> HexFormat.of().formatHex(bytes, take(length), position);
            case CHARS -> chars(length);
        };
    }

    public @Nullable String optionalText(String known) {
        int shared = integer();
        if (shared < 0 || shared > known.length()) {
            throw damaged("it does not fit the row that holds it");
        }
        var rest = optionalText();
        return rest == null ? null : known.substring(0, shared) + rest;
    }

    public byte[] rest() {
        return Arrays.copyOfRange(bytes, take(bytes.length - position), bytes.length);
    }

    private String chars(int length) {
        var text = new StringBuilder();
        while (text.length() < length) {
            text.append((char) number());
        }
        return text.toString();
    }

    /** Moves on by so many bytes, and returns where they begin. */
    private int take(int length) {
        if (length < 0 || length > bytes.length - position) {
            throw damaged("it is cut short");
        }
        position += length;
        return position - length;
    }
}
