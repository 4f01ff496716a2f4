package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Roster;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store and its keys whose tables go back in time while they are open. */
@Tag("slow")
@Timeout(60)
final class LostCommitsTest {
    private static final byte[] ROOT = {1};
    private static final byte[] KEY = {2};
    private static final String TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = '{schema}'";

    private final PostgresSettings settings = Schemas.fresh();

    static ShardRecord accepted(long sequence, String id) {
        return new ShardRecord(1, sequence, 1, List.of(new ShardEvent.Accepted(message(id, "subject", 1), List.of())));
    }

    static CompletionStage<Void> append(PostgresStore store, long sequence) {
        var payload = new PlainJournal.Packed(0, "", KEY);
        return store.plain().append(List.of(new PlainJournal.Entry("notes", sequence, 0, "", "", payload, null)));
    }

    static KeyStorage keysOf(PostgresStore store, PostgresSettings settings) {
        var keys =
                new PostgresKeys.In(settings, false).watchedBy(store.commits()).open(_ -> {});
        keys.addRoot(ROOT);
        return keys;
    }

    private KeyStorage separateKeys() {
        var keys = new PostgresKeys.In(settings, true).open(_ -> {});
        keys.addRoot(ROOT);
        return keys;
    }

    /** Copies the rows of all tables, and returns the statements that put them back. */
    private String backUp() {
        var restore = new StringBuilder();
        Schemas.query(settings, "CREATE SCHEMA {schema}_copy");
        for (var table : Schemas.query(settings, TABLES)) {
            Schemas.query(settings, "CREATE TABLE {schema}_copy.%1$s AS TABLE {schema}.%1$s".formatted(table));
            restore.append(
                    "DELETE FROM {schema}.%1$s; INSERT INTO {schema}.%1$s OVERRIDING SYSTEM VALUE TABLE {schema}_copy.%1$s;"
                            .formatted(table));
        }
        return restore.toString();
    }

    private void assertNoWriteIsAccepted(PostgresStore store) {
        assertThatThrownBy(() -> await(store.write(accepted(1, "late"))))
                .asString()
                .contains("KON-3807");
        assertThat(store.commits().lost().toCompletableFuture()).isDone();
        assertThat(store.trouble()).contains("KON-3807");
        assertThat(Schemas.query(settings, "SELECT id FROM {schema}.message")).isEmpty();
    }

    @Test
    void noShardWritesAfterAKeyIsLostAlthoughNoShardHasLostAnything() {
        try (var store = Schemas.open(settings);
                var keys = keysOf(store, settings)) {
            await(store.own(1));
            var restore = backUp();
            keys.add("ada", () -> KEY);

            Schemas.query(settings, restore);

            assertNoWriteIsAccepted(store);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "document"})
    void aNodeNoticesTheLossOfWhatItHasOnlyRead(String kind) {
        try (var store = Schemas.open(settings);
                var keys = keysOf(store, settings);
                var other = Schemas.open(settings);
                var otherKeys = keysOf(other, settings)) {
            await(store.own(1));
            var restore = backUp();
            otherKeys.add("ada", () -> KEY);
            await(append(other, 1));
            assertThat(
                            kind.equals("key")
                                    ? keys.find("ada").stream()
                                    : await(store.plain().read("notes", 1, 1, 1)).stream())
                    .hasSize(1);

            Schemas.query(settings, restore);

            assertNoWriteIsAccepted(store);
        }
    }

    @Test
    void laterCommitsOfAnotherNodeDoNotHideALoss() {
        try (var store = Schemas.open(settings)) {
            await(store.own(1));
            var restore = backUp();
            await(append(store, 1));

            Schemas.query(settings, restore);
            try (var other = Schemas.open(settings)) {
                List.of(1, 2, 3).forEach(sequence -> await(append(other, sequence)));
            }

            assertNoWriteIsAccepted(store);
        }
    }

    @Test
    void aLostVersionOfADocumentIsNotTakenForTheNewest() {
        try (var store = Schemas.open(settings)) {
            var restore = backUp();
            await(append(store, 1));

            Schemas.query(settings, restore);

            assertThatThrownBy(() -> await(store.plain().read("notes", 2, 9, 9)))
                    .asString()
                    .contains("KON-3807");
        }
    }

    @Test
    void aRestoreThatLosesNothingChangesNothing() {
        try (var store = Schemas.open(settings, THING)) {
            await(store.write(accepted(1, "a")));

            Schemas.query(settings, backUp());

            await(store.write(accepted(2, "b")));
            assertThat(store.commits().lost().toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void aFailoverToTheSynchronousStandbyIsNoLoss() throws IOException, SQLException {
        try (var primary = PostgresServer.create();
                var standby = primary.standby()) {
            var url = "postgres://%s@127.0.0.1:%d,127.0.0.1:%d/postgres"
                    .formatted(PostgresServer.USER, primary.port(), standby.port());
            var both = PostgresSettings.of(PostgresUrl.parse(url, primary.password()), "kontor");
            try (var store = Schemas.open(both);
                    var keys = keysOf(store, both)) {
                await(store.write(accepted(1, "a")));
                await(append(store, 1));
                keys.add("ada", () -> KEY);

                primary.kill();
                standby.promote();

                await(store.write(accepted(2, "b")));
                assertThat(store.commits().lost().toCompletableFuture()).isNotDone();
            }
        }
    }

    @Test
    void aNodeWaitsForARestoreThatIsUnderWay() {
        try (var store = Schemas.open(settings)) {
            await(store.own(1));
            var restore = backUp();
            await(append(store, 1));

            Schemas.query(settings, restore + "ALTER TABLE {schema}.vector DROP CONSTRAINT vector_pkey");
            assertThatThrownBy(store.commits()::check).asString().contains("KON-3805", "is being restored");
            Schemas.query(settings, "ALTER TABLE {schema}.vector ADD PRIMARY KEY (noun, id)");

            assertNoWriteIsAccepted(store);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEnvelopeIsTakenAfterAnOutageOnlyIfItsSenderStillHasIt(boolean isLost) throws IOException {
        try (var relay = new Relay();
                var store = Schemas.open(relay.to(settings))) {
            await(store.own(1));
            if (!isLost) {
                Schemas.query(settings, "INSERT INTO {schema}.outbox VALUES (2, 1, 7, '')");
            }
            relay.next(Relay.Fault.CUT_BEFORE);

            var taken = store.write(new ShardRecord(1, 1, 1, List.of(new ShardEvent.Taken(2, 7))));

            boolean isRefused = await(taken.handle((_, failure) -> failure != null));
            assertThat(isRefused).isEqualTo(isLost);
            assertThat(store.commits().lost().toCompletableFuture().isDone()).isEqualTo(isLost);
        }
    }

    @Test
    void aRestoreThatHasEmptiedTheRosterExpelsNobody() {
        Schemas.open(settings).close();
        Schemas.query(settings, "ALTER TABLE {schema}.member DROP CONSTRAINT member_pkey");

        try (var roster = new PostgresRoster(settings)) {
            assertThatThrownBy(() -> roster.renew(new Roster.Node("a:1", 1), Duration.ofSeconds(1)))
                    .asString()
                    .contains("is being restored");
        }
    }

    @Test
    void aSeparateDatabaseGetsBackTheKeysLinksAndErasuresThatItHasLost() {
        try (var keys = separateKeys()) {
            keys.add("bob", () -> KEY);
            var restore = backUp();
            keys.add("ada", () -> KEY);
            keys.link("ada", "letter");
            keys.destroy("bob");

            Schemas.query(settings, restore);

            assertThatThrownBy(keys.commits()::check).asString().contains("KON-3807");
        }
        try (var keys = separateKeys()) {
            assertThat(keys.find("ada")).contains(KEY);
            assertThat(keys.linked("ada")).containsExactly("letter");
            assertThat(keys.has(KeyFile.tombstone("bob"))).isTrue();
        }
    }
}
