package kontor.store.spi;

import java.util.function.Supplier;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A password whose file is read again for each use. While the file is missing or empty, as during its replacement, the last one applies. */
final class RotatingSecret implements Supplier<String> {
    private static final Logger LOG = LoggerFactory.getLogger(RotatingSecret.class);

    private final Supplier<@Nullable String> source;
    private final String fileKey;
    private String last;
    private boolean isUnreadable;

    RotatingSecret(Supplier<@Nullable String> source, String fileKey, String first) {
        this.source = source;
        this.fileKey = fileKey;
        this.last = first;
    }

    @Override
    public synchronized String get() {
        try {
            var current = source.get();
            last = current == null ? last : current;
            isUnreadable = false;
        } catch (KontorException e) {
            if (!isUnreadable) {
                LOG.warn(
                        "new connections use the previous password, because {} cannot be read: {}",
                        fileKey,
                        e.toString());
            }
            isUnreadable = true;
        }
        return last;
    }
}
