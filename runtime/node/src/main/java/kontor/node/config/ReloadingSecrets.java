package kontor.node.config;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Secrets that are read again while the node runs, so that a rotation needs no restart. */
final class ReloadingSecrets<T> implements Supplier<T> {
    static final Duration FRESH = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingSecrets.class);

    private final Supplier<T> reader;
    private final LongSupplier nanos;
    private T secrets;
    private long readAt;
    private boolean failing;

    /** Reads the secrets for the first time; a refusal by the reader is thrown. */
    ReloadingSecrets(Supplier<T> reader, LongSupplier nanos) {
        this.reader = reader;
        this.nanos = nanos;
        this.secrets = reader.get();
        this.readAt = nanos.getAsLong();
    }

    @Override
    public synchronized T get() {
        if (nanos.getAsLong() - readAt >= FRESH.toNanos()) {
            readAt = nanos.getAsLong();
            try {
                secrets = reader.get();
                failing = false;
            } catch (KontorException e) {
                // An editor may have emptied the file for a moment.
                if (!failing) {
                    LOG.warn("{}; the secrets that were read before stay valid", e.getMessage());
                }
                failing = true;
            }
        }
        return secrets;
    }
}
