package kontor.store.cassandra.cql;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.SpyingSession;
import kontor.store.cassandra.shard.ShardTables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the requests that many callers need, on a real Cassandra. */
@Tag("slow")
final class SharedRequestsTest {
    private static final String INSERT = "INSERT INTO k_identity (id, source, type) VALUES (?, ?, ?)";

    private final CqlSession session = Keyspace.emptied();
    private final AtomicInteger requests = new AtomicInteger();
    private final CompletableFuture<Void> firstIsSent = new CompletableFuture<>();
    private final CompletableFuture<Void> othersWait = new CompletableFuture<>();
    private final Cql cql = new Cql(SpyingSession.session(session, _ -> {
        requests.incrementAndGet();
        firstIsSent.complete(null);
        othersWait.join();
    }));
    private final SharedWrites writes = new SharedWrites(cql, SharedWrites.MAX_PARTITIONS, Duration.ofDays(1));

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private BoundStatement row(String partition, int number, int bytes) {
        return await(cql.bound(INSERT, partition, "source " + number, "x".repeat(bytes)));
    }

    /** Lets callers arrive while a request is under way. The count of requests leaves that one out. */
    private List<CompletableFuture<Void>> inOneRound(int callers, IntFunction<BoundStatement> row) {
        var first = writes.write(List.of(row("first", 0, 1)));
        firstIsSent.join();
        requests.set(0);
        var all = IntStream.range(0, callers)
                .mapToObj(caller -> writes.write(List.of(row.apply(caller))))
                .map(CompletionStage::toCompletableFuture)
                .toList();
        othersWait.complete(null);
        await(first);
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .exceptionally(_ -> null)
                .join();
        return all;
    }

    private int rows() {
        return session.execute("SELECT id FROM k_identity").all().size() - 1;
    }

    @Test
    void tenSmallPartitionsShareARequest() {
        inOneRound(40, caller -> row("p" + caller, caller, 100));
        assertThat(requests).hasValue(4);
        assertThat(rows()).isEqualTo(40);
    }

    @Test
    void aSharedRequestStaysBelowTheSizeOfWhichCassandraWarns() {
        inOneRound(8, caller -> row("p" + caller, caller, 2_000));
        assertThat(requests).hasValue(4);
    }

    @Test
    void theRowsOfOnePartitionAreOneMutationWhoeverWritesThem() {
        inOneRound(60, caller -> row("p" + caller % 2, caller, 2_000));
        assertThat(requests).hasValue(2);
        assertThat(rows()).isEqualTo(60);
    }

    @Test
    void aRowThatCassandraRefusesFailsNoOtherCaller() {
        var callers = inOneRound(5, caller -> row(caller == 2 ? "" : "p" + caller, caller, 1));
        assertThat(callers)
                .map(CompletableFuture::isCompletedExceptionally)
                .containsExactly(false, false, true, false, false);
        assertThat(rows()).isEqualTo(4);
    }

    @Test
    void fiftyKeysAreReadInARequestAndEachCallerGetsItsOwnRows() {
        inOneRound(6, caller -> row("p" + caller % 3, caller, 1));
        requests.set(0);
        var keys = IntStream.range(1, 101).mapToObj(i -> "p" + i).toList();
        assertThat(await(cql.partitions(ShardTables.IDENTITIES, keys))).hasSize(4);
        assertThat(requests).hasValue(2);

        var reads = IntStream.range(0, 30)
                .mapToObj(i -> cql.partitions(ShardTables.IDENTITIES, List.of("p" + i % 3)))
                .toList();
        for (int i = 0; i < reads.size(); i++) {
            assertThat(await(reads.get(i))).map(row -> row.getString("id")).containsExactly("p" + i % 3, "p" + i % 3);
        }
    }
}
