package kontor.ingress.routes.messages;

import io.helidon.http.HeaderNames;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import kontor.ingress.http.Call;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads a request's body without its {@code Content-Encoding}. */
final class UnpackedBody implements AutoCloseable {
    private final Call call;
    private final @Nullable InputStream unpacked;
    private long packedBytes;

    /** Refused (KON-1415) for an unknown encoding, and (KON-1413) once more than this many packed bytes have been read. */
    UnpackedBody(Call call, long maxPackedBytes) {
        this.call = call;
        var encoding = Objects.requireNonNullElse(call.header(HeaderNames.CONTENT_ENCODING), "")
                .strip()
                .toLowerCase(Locale.ROOT);
        try {
            this.unpacked = switch (encoding) {
                case "gzip", "x-gzip" -> new GZIPInputStream(packed(maxPackedBytes));
                case "deflate" -> new InflaterInputStream(packed(maxPackedBytes));
                case "br", "zstd", "compress" -> throw unsupported(encoding);
                // Some senders put a charset here.
                default -> {
                    if (encoding.contains(",")) {
                        throw unsupported(encoding);
                    }
                    yield null;
                }
            };
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    private static KontorException unsupported(String encoding) {
        return new KontorException(
                Code.UNSUPPORTED_MEDIA_TYPE,
                "the body has the Content-Encoding " + encoding + "; expected gzip, deflate or none");
    }

    // A stream of empty blocks would never reach the limit of the unpacked body.
    private InputStream packed(long maxBytes) {
        return new FilterInputStream(call.stream()) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int read = in.read(into, offset, length);
                packedBytes += Math.max(read, 0);
                if (packedBytes > maxBytes) {
                    throw new KontorException(
                            Code.BODY_TOO_LARGE, "the compressed body has more than " + maxBytes + " bytes");
                }
                return read;
            }
        };
    }

    /** Returns this many further bytes, or fewer at the end. */
    byte[] next(int count) {
        try {
            return unpacked == null ? call.nextBytes(count) : unpacked.readNBytes(count);
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    private static KontorException malformed(IOException e) {
        return new KontorException(
                Code.MALFORMED_REQUEST,
                "the body is not compressed as its Content-Encoding says, or is cut off"
                        + (e.getMessage() == null ? "" : ": " + e.getMessage()),
                e);
    }

    @Override
    public void close() {
        try {
            if (unpacked != null) {
                unpacked.close();
            }
        } catch (IOException e) {
            throw malformed(e);
        }
    }
}
