package kontor.store.spi;

import java.util.function.Supplier;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A password whose file is read again for each use. While the file is missing or empty, as during its replacement, the last one applies. */
public final class RotatingSecret implements Supplier<String> {
    private static final Logger LOG = LoggerFactory.getLogger(RotatingSecret.class);

    private final StoreOptions source;
    private final String fileKey;
    private String last;
    private boolean isUnreadable;

    private RotatingSecret(StoreOptions source, String fileKey, String first) {
        this.source = source;
        this.fileKey = fileKey;
        this.last = first;
    }

    /** Returns null if there is no {@linkplain StoreOptions#secret secret}. Refused with KON-1001 if it cannot be read now. */
    public static @Nullable RotatingSecret of(StoreOptions source, String fileKey) {
        var first = source.secret(fileKey);
        return first == null ? null : new RotatingSecret(source, fileKey, first);
    }

    @Override
    public synchronized String get() {
        try {
            var current = source.secret(fileKey);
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
