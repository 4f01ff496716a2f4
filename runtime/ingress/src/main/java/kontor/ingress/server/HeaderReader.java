package kontor.ingress.server;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.LazyString;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import kontor.ingress.http.HeaderText;
import org.jspecify.annotations.Nullable;

/**
 * Reads each byte of a header value as one character, for {@link HeaderText} to decode. Helidon reads values as ASCII
 * and replaces all other bytes with the same character, so two idempotency keys that differ in an umlaut would collide.
 */
final class HeaderReader extends DataReader {
    // The factory method that replaces this constructor cannot create a subclass.
    @SuppressWarnings({"removal", "deprecation"})
    HeaderReader(Supplier<byte @Nullable []> bytes) {
        super(bytes);
    }

    @Override
    public LazyString readLazyString(Charset charset, int length) {
        return super.readLazyString(StandardCharsets.ISO_8859_1, length);
    }
}
