package kontor.harness.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Collects one HTTP/1.1 response after the other from the pieces in which they arrive, without allocating. */
final class Response {
    private static final int STATUS_AT = "HTTP/1.1 ".length();
    private static final int LARGEST = 64 << 20;

    private byte[] bytes = new byte[2048];
    private int size;
    private int bodyAt = -1;
    private int length;
    private boolean chunked;
    private boolean closes;

    /** Makes room for the next response. */
    void clear() {
        size = 0;
        bodyAt = -1;
    }

    /** Takes the next piece, and returns whether the response is complete. */
    boolean add(ByteBuffer piece) throws IOException {
        int more = piece.remaining();
        if (size + more > LARGEST) {
            throw new IOException("the response is larger than " + LARGEST + " bytes");
        }
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
        piece.get(bytes, size, more);
        size += more;
        if (bodyAt < 0 && !readHead()) {
            return false;
        }
        return chunked ? readChunks(null) : size - bodyAt >= length;
    }

    int status() throws IOException {
        return number(STATUS_AT, 10);
    }

    /** Whether the server ends the connection after this response. */
    boolean closes() {
        return closes;
    }

    String body() throws IOException {
        if (!chunked) {
            return new String(bytes, bodyAt, length, UTF_8);
        }
        var body = new ByteArrayOutputStream();
        readChunks(body);
        return body.toString(UTF_8);
    }

    private boolean readHead() throws IOException {
        length = 0;
        chunked = false;
        closes = false;
        for (int line = 0, next; (next = nextLine(line)) >= 0; line = next) {
            if (line == 0 && !startsWith(0, "http/1.")) {
                throw new IOException("the response is not HTTP/1.1");
            } else if (next - line <= 2) {
                bodyAt = next;
                return true;
            } else if (startsWith(line, "content-length:")) {
                length = number(value(line), 10);
            } else if (startsWith(line, "transfer-encoding:")) {
                chunked = true;
            } else if (startsWith(line, "connection:")) {
                closes = startsWith(value(line), "close");
            }
        }
        return false;
    }

    private boolean readChunks(@Nullable ByteArrayOutputStream body) throws IOException {
        for (int line = bodyAt, data; (data = nextLine(line)) >= 0; ) {
            int chunk = number(line, 16);
            line = data + chunk + 2;
            if (line > size) {
                return false;
            } else if (chunk == 0) {
                return true;
            } else if (body != null) {
                body.write(bytes, data, chunk);
            }
        }
        return false;
    }

    private int nextLine(int from) {
        for (int i = from; i < size; i++) {
            if (bytes[i] == '\n') {
                return i + 1;
            }
        }
        return -1;
    }

    private int value(int header) {
        int at = header;
        while (bytes[at] != ':') {
            at++;
        }
        do {
            at++;
        } while (bytes[at] == ' ');
        return at;
    }

    private boolean startsWith(int at, String lowerCase) {
        for (int i = 0; i < lowerCase.length(); i++) {
            if (at + i >= size || (bytes[at + i] | 0x20) != lowerCase.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private int number(int from, int radix) throws IOException {
        int number = 0;
        int at = from;
        for (int digit; at < size && number <= LARGEST && (digit = Character.digit(bytes[at], radix)) >= 0; at++) {
            number = number * radix + digit;
        }
        if (at == from || number > LARGEST) {
            throw new IOException("the response has no usable number at byte " + from);
        }
        return number;
    }
}
