package kontor.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.port.Meters;
import kontor.store.journal.JournalStore;
import kontor.store.personal.PersonalContract;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forgetting in a cluster. The commit log has every byte that was ever sent to Cassandra, uncompressed. */
@Tag("slow")
final class CassandraPersonalTest extends PersonalContract {
    @Override
    protected JournalStore empty() {
        return Keyspace.store(List.of(), StoreFixtures.SHARDS);
    }

    @Override
    protected Path files() {
        return CassandraServer.shared().folder().resolve("data");
    }

    @Test
    void anotherNodeHasDroppedItsCachedKeyWhenForgettingReturns() {
        var session = Keyspace.emptied();
        try (var one = node(CassandraStore.over(
                        session, false, Keyspace.settings(), List.of(), StoreFixtures.SHARDS, Meters.NONE));
                var other = node(CassandraStore.over(
                        session, false, Keyspace.settings(), List.of(), StoreFixtures.SHARDS, Meters.NONE))) {
            arrive(one, "a", "Ada", "attic");
            assertThat(shown(other, "a")).contains("Ada");
            long before = other.erasures();

            one.forget("Guest", "a").toCompletableFuture().join();

            assertThat(shown(other, "a")).doesNotContain("Ada");
            assertThat(other.erasures())
                    .as("which makes its entities load again")
                    .isGreaterThan(before);
        }
    }
}
