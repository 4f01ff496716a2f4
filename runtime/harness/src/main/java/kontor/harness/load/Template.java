package kontor.harness.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Locale;
import java.util.stream.IntStream;

/** The bytes of a request, built once. Each {@link #SLOT} in its path or body is replaced by a number of the same width. */
public final class Template {
    /** Stands for the number. */
    public static final String SLOT = "#########";

    private static final long TOO_LARGE = 1_000_000_000;

    private final byte[] bytes;
    private final int[] slots;

    private Template(String text) {
        bytes = text.getBytes(US_ASCII);
        slots = IntStream.iterate(text.indexOf(SLOT), at -> at >= 0, at -> text.indexOf(SLOT, at + SLOT.length()))
                .toArray();
    }

    /** A GET; headers are written as {@code Name: value}. */
    public static Template get(String path, String... headers) {
        return new Template(head("GET", path, headers) + "\r\n");
    }

    /** A POST of JSON in ASCII. */
    public static Template post(String path, String json, String... headers) {
        return new Template(head("POST", path, headers) + "Content-Type: application/json\r\nContent-Length: "
                + json.length() + "\r\n\r\n" + json);
    }

    private static String head(String method, String path, String... headers) {
        var head = new StringBuilder(method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n");
        for (var header : headers) {
            head.append(header).append("\r\n");
        }
        return head.toString();
    }

    /** A number as it appears in a slot. */
    public static String digits(long number) {
        return String.format(Locale.ROOT, "%09d", number);
    }

    /** The request with this number in every slot. */
    public byte[] with(long number) {
        return with(number, number);
    }

    /** The request with these two numbers in alternate slots. */
    public byte[] with(long first, long second) {
        var request = bytes.clone();
        for (int i = 0; i < slots.length; i++) {
            write(request, slots[i], i % 2 == 0 ? first : second);
        }
        return request;
    }

    private static void write(byte[] request, int slot, long number) {
        if (number < 0 || number >= TOO_LARGE) {
            throw new IllegalArgumentException(number + " does not fit into " + SLOT.length() + " digits");
        }
        long rest = number;
        for (int i = SLOT.length() - 1; i >= 0; i--, rest /= 10) {
            request[slot + i] = (byte) ('0' + rest % 10);
        }
    }
}
