package kontor.store.place;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Stores an object unless its key is taken. If the server does not check {@code If-None-Match}, a writer looks, writes, waits and reads
 * again (Fischer's lock): one wins, provided that none takes longer than the wait from its look to its write.
 */
final class S3Claims {
    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final int TAKEN = 412;
    private static final int NOT_IMPLEMENTED = 501;

    private final S3Bucket bucket;
    private final String probe;
    private final Runnable wait;
    private @Nullable Boolean serverChecks;

    S3Claims(S3Bucket bucket, String prefix) {
        this(
                bucket,
                prefix,
                () -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, WAIT.toMillis(), TimeUnit.MILLISECONDS)
                        .join());
    }

    S3Claims(S3Bucket bucket, String prefix, Runnable wait) {
        this.bucket = bucket;
        this.probe = prefix + ".probe-" + UUID.randomUUID();
        this.wait = wait;
    }

    synchronized boolean putIfAbsent(String key, byte[] content) {
        if (read(key).isPresent()) {
            return false;
        }
        if (!serverChecks()) {
            bucket.put(key, content, false);
            wait.run();
        } else if (putOnCondition(key, content)) {
            return true;
        }
        // Also after a refusal: the library repeats a write whose answer is lost.
        return read(key).filter(stored -> Arrays.equals(stored, content)).isPresent();
    }

    private boolean serverChecks() {
        if (serverChecks == null) {
            bucket.put(probe, new byte[1], false);
            try {
                serverChecks = !putOnCondition(probe, new byte[1]);
            } catch (S3Exception e) {
                if (e.statusCode() != NOT_IMPLEMENTED) {
                    throw e;
                }
                serverChecks = false;
            } finally {
                bucket.delete(probe);
            }
        }
        return serverChecks;
    }

    private boolean putOnCondition(String key, byte[] content) {
        try {
            bucket.put(key, content, true);
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() != TAKEN) {
                throw e;
            }
            return false;
        }
    }

    private Optional<byte[]> read(String key) {
        return bucket.open(key).map(stream -> {
            try (stream) {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
