package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The writer of a node when connections break, other nodes interfere and the server refuses. */
@Tag("slow")
@Timeout(180)
final class WriterTest {
    private final PostgresSettings settings = Schemas.fresh();

    private static ShardRecord accepted(int shard, long sequence, long epoch, String id) {
        return new ShardRecord(
                shard, sequence, epoch, List.of(new ShardEvent.Accepted(message(id, "subject", 1), List.of())));
    }

    private static List<String> log(Store store, long after) {
        return await(store.messagesAfter(after, 100)).stream()
                .map(one -> one.message().id())
                .toList();
    }

    private static void assertRefused(CompletionStage<?> stage, String code) {
        assertThatThrownBy(() -> await(stage))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static String awaitTrouble(PostgresStore store) {
        while (store.trouble() == null) {
            LockSupport.parkNanos(20_000_000);
        }
        return store.trouble();
    }

    /** Runs PL/pgSQL for each new message. */
    private void onMessage(String statement) {
        Schemas.query(settings, """
                CREATE OR REPLACE FUNCTION {schema}.hook() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %s; RETURN NEW; END $$;
                CREATE OR REPLACE TRIGGER hook BEFORE INSERT ON {schema}.message FOR EACH ROW EXECUTE FUNCTION {schema}.hook()
                """.formatted(statement));
    }

    @Test
    void aWriteAndAClaimWaitForPruningThatHasPassedTheFence() {
        try (var store = Schemas.open(settings, THING);
                var next = Schemas.open(settings, THING)) {
            await(store.write(accepted(1, 1, await(store.own(1)), "a")));
            // It delays the commit for longer than a writer waits for a lock.
            Schemas.query(settings, """
                    CREATE FUNCTION {schema}.stall() RETURNS trigger LANGUAGE plpgsql
                        AS $$ BEGIN PERFORM pg_advisory_xact_lock(4711), pg_sleep(1.5); RETURN OLD; END $$;
                    CREATE CONSTRAINT TRIGGER stall AFTER DELETE ON {schema}.message INITIALLY DEFERRED
                        FOR EACH ROW EXECUTE FUNCTION {schema}.stall()
                    """);

            pruneUntilTheCommit(store);
            await(store.write(accepted(1, 2, 1, "b")));
            assertThat(log(store, 0)).containsExactly("b");

            pruneUntilTheCommit(store);
            assertThat(await(next.own(1))).isEqualTo(2);
            assertThat(log(next, 0)).isEmpty();

            await(next.write(accepted(1, 3, 2, "c")));
            assertThat(await(store.stillOwns(1, 1))).isFalse();
            assertThat(await(store.prune(at(500)))).isZero();
        }
    }

    private void pruneUntilTheCommit(Store store) {
        var pruned = store.prune(at(500)).toCompletableFuture();
        while (!pruned.isDone()
                && Schemas.query(settings, "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objid = 4711")
                        .isEmpty()) {
            LockSupport.parkNanos(20_000_000);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "CUT_AFTER"})
    void aWriteWhoseCommitIsCutTakesEffectOnceAndIsAcknowledged(Relay.Fault fault) throws IOException {
        try (var relay = new Relay();
                var store = Schemas.open(relay.to(settings), THING)) {
            await(store.own(1));
            relay.next(fault);

            await(store.write(accepted(1, 1, 1, "a")));
            relay.awaitFault();
            await(store.write(accepted(1, 2, 1, "b")));

            assertThat(log(store, 0)).containsExactly("a", "b");
            assertThat(await(store.sequence(1))).isEqualTo(2);
        }
    }

    @Test
    void aTransactionThatArrivesAfterItWasGivenUpChangesNothing() throws IOException {
        try (var relay = new Relay();
                var store = Schemas.open(relay.to(settings))) {
            await(store.own(1));
            relay.next(Relay.Fault.DELAY);
            await(store.write(new ShardRecord(1, 1, 1, List.of())));
            await(store.write(new ShardRecord(1, 2, 1, List.of())));

            relay.thaw();
            relay.awaitLostAnswer();

            assertThat(await(store.sequence(1))).isEqualTo(2);
        }
    }

    @Test
    void aNodeThatFreezesWithLocksDoesNotBlockItsSuccessorAndIsFenced() throws IOException {
        try (var relay = new Relay();
                var frozen = Schemas.open(relay.to(settings));
                var successor = Schemas.open(settings)) {
            await(frozen.own(1));
            relay.next(Relay.Fault.FREEZE);
            var late = frozen.write(accepted(1, 1, 1, "late"));
            relay.awaitFault();
            awaitOpenWriter();

            await(successor.write(accepted(1, 1, await(successor.own(1)), "new")));
            relay.thaw();

            assertRefused(late, "KON-3020");
            assertThat(frozen.owns(1, 1)).isFalse();
            assertThat(log(successor, 0)).containsExactly("new");
        }
    }

    private void awaitOpenWriter() {
        while (Schemas.query(settings, "SELECT 1 FROM {schema}.message_position WHERE last_value > 0")
                .isEmpty()) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    @Test
    void aReaderOfTheLogDoesNotPassAMessageThatCommitsLate() throws IOException {
        try (var relay = new Relay();
                var slow = Schemas.open(relay.to(settings));
                var quick = Schemas.open(settings)) {
            await(slow.own(1));
            relay.next(Relay.Fault.FREEZE);
            var late = slow.write(accepted(1, 1, 1, "late"));
            awaitOpenWriter();
            await(quick.write(accepted(2, 1, await(quick.own(2)), "early")));

            var first = await(quick.messagesAfter(0, 100));
            relay.thaw();
            await(late);

            assertThat(first).extracting(one -> one.message().id()).containsExactly("early");
            assertThat(log(quick, first.getLast().position())).containsExactly("late");
        }
    }

    @Test
    void aFencedARefusedAndAnUnstorableWriteFailAloneWhileTheDiskWasFull() {
        try (var store = Schemas.open(settings, THING);
                var other = Schemas.open(settings)) {
            IntStream.range(0, 6).forEach(shard -> await(store.own(shard)));
            await(other.own(2));
            onMessage("RAISE disk_full USING MESSAGE = 'could not extend file: No space left on device'");
            var first = store.write(accepted(0, 1, 1, "first"));
            assertThat(awaitTrouble(store)).contains("KON-3505", "is full", "No space left");
            assertThat(store.diskFull()).isNotNull();

            // These wait together, and so are one batch.
            var good = store.write(accepted(1, 1, 1, "good"));
            var fenced = store.write(accepted(2, 1, 1, "fenced"));
            var twice = store.write(accepted(3, 1, 1, "first"));
            var large = store.write(accepted(
                    4,
                    1,
                    1,
                    new Random(1).ints(2_000).mapToObj(Integer::toHexString).collect(Collectors.joining())));
            var last = store.write(accepted(5, 1, 1, "last"));
            onMessage("NULL");

            List.of(first, good, last).forEach(Futures::await);
            assertRefused(fenced, "KON-3020");
            assertRefused(twice, "KON-3009");
            assertRefused(large, "KON-3015");
            assertThat(log(store, 0)).containsExactly("first", "good", "last");
        }
    }

    @Test
    void aCommitWaitsForTheDiskAlthoughTheDatabaseSaysOff() {
        try (var store = Schemas.open(settings)) {
            onMessage("NEW.type = current_setting('synchronous_commit')");

            await(store.write(accepted(1, 1, 1, "a")));

            assertThat(Schemas.query(settings, "SHOW synchronous_commit")).containsExactly("off");
            assertThat(Schemas.query(settings, "SELECT type FROM {schema}.message"))
                    .containsExactly("on");
        }
    }

    @Test
    void aNodeWritesNothingIntoAnotherStoreThatAppearsAtItsAddress() {
        try (var store = Schemas.open(settings, THING)) {
            await(store.write(accepted(1, 1, 1, "a")));
            var away = settings.schema() + "_away";
            Schemas.query(settings, "ALTER SCHEMA {schema} RENAME TO " + away);
            Schemas.open(settings).close();

            var waiting = store.write(accepted(1, 2, 1, "b"));
            assertThat(awaitTrouble(store)).contains("KON-3805", "not the store that this node has opened");
            assertThat(Schemas.query(settings, "SELECT id FROM {schema}.message"))
                    .isEmpty();
            Schemas.query(settings, "DROP SCHEMA {schema} CASCADE; ALTER SCHEMA " + away + " RENAME TO {schema}");

            await(waiting);
            assertThat(log(store, 0)).containsExactly("a", "b");
        }
    }

    @Test
    void aShardWhoseCommitsTheServerHasLostIsGivenUp() {
        try (var store = Schemas.open(settings)) {
            await(store.write(new ShardRecord(1, 1, 1, List.of())));
            Schemas.query(settings, "UPDATE {schema}.shard SET commits = 0, sequence = 0");

            assertRefused(store.write(new ShardRecord(1, 2, 1, List.of())), "KON-3020");
        }
    }
}
