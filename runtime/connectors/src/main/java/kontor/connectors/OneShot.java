package kontor.connectors;

import java.io.IOException;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/** A request body that the client never resends after a broken connection: the run decides whether to retry. */
public final class OneShot extends RequestBody {
    private final byte[] bytes;
    private final @Nullable MediaType type;
    private volatile boolean sent;

    /** Creates a body with these bytes and this media type. */
    public OneShot(byte[] bytes, @Nullable MediaType type) {
        this.bytes = bytes;
        this.type = type;
    }

    @Override
    public @Nullable MediaType contentType() {
        return type;
    }

    @Override
    public long contentLength() {
        return bytes.length;
    }

    @Override
    public boolean isOneShot() {
        return true;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        sent = true;
        sink.write(bytes);
    }

    /** Whether the client has begun to send it. */
    public boolean wasSent() {
        return sent;
    }
}
