package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.versions;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class EventOfStepTest {
    private static final StepKey ABSENT = new StepKey("run-70", 0, "");

    private final List<Stored> writes = versions("x", 1_010);

    @Test
    void aLookUpReadsLittleOfALongHistoryAndIsRightWithoutItsIndex() {
        var settings = Schemas.fresh();
        try (var store = Schemas.open(settings, THING);
                var database = new Database(settings, "test", 1)) {
            var nouns = new Catalog(database, true);
            nouns.migrate(List.of(THING));
            // The server keeps a plan that it makes for the empty table.
            for (int i = 0; i < 20; i++) {
                rowsRead(database, nouns);
            }
            long epoch = await(store.own(writes.getFirst().shard()));
            writes.stream()
                    .map(one -> store.write(new Stored(
                            one.noun(),
                            one.id(),
                            one.shard(),
                            epoch,
                            one.event(),
                            one.before(),
                            one.after(),
                            one.caused())))
                    .toList()
                    .forEach(written -> await(written));
            assertFinds(store);
            assertThat(rowsRead(database, nouns)).isEqualTo(Events.UNINDEXED);

            database.transaction(session -> session.update("DROP INDEX {schema}.event_step"));
            assertFinds(store);
            assertThat(rowsRead(database, nouns)).isEqualTo(writes.size());
        }
    }

    private static long rowsRead(Database database, Catalog nouns) {
        return database.transaction(session -> {
            long before = counted(session);
            assertThat(Events.ofStep(session, nouns.get("Thing"), "x", ABSENT)).isEmpty();
            return counted(session) - before;
        });
    }

    private static long counted(Session session) throws SQLException {
        return session.first(
                        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relid = '{schema}.event'::regclass",
                        row -> row.getLong(1))
                .orElseThrow();
    }

    private void assertFinds(Store store) {
        for (int version : List.of(1, 64, 65, 1_010)) {
            var event = writes.get(version - 1).event();
            assertThat(await(store.applied("Thing", "x", event.key(), at(0)))).contains(event);
        }
        assertThat(await(store.applied("Thing", "x", ABSENT, at(0)))).isEmpty();
    }
}
