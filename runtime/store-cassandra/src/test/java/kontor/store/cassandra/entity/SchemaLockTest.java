package kontor.store.cassandra.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.cql.Cql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SchemaLockTest {
    /** Less than the time after which the lock expires. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void anActionThatThrowsReleasesTheLock() {
        var cql = new Cql(Keyspace.emptied());

        assertThat(new SchemaLock(cql).withLock(() -> {
                    throw new IllegalStateException("no table");
                }))
                .failsWithin(TIMEOUT);
        assertThat(new SchemaLock(cql).withLock(() -> CompletableFuture.completedStage("next")))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("next");
    }
}
