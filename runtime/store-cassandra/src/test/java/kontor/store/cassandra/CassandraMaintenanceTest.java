package kontor.store.cassandra;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.where.Filter;
import kontor.sdk.Default;
import kontor.sdk.Indexed;
import kontor.sdk.Unique;
import kontor.sdk.Was;
import kontor.sdk.words.Condition.Operator;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;
import kontor.testkit.contract.StoreFixtures;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the maintenance of a cluster's store: verification, and rebuilding rows. */
@Tag("slow")
class CassandraMaintenanceTest {
    /** Before. */
    public record First(String id, @Nullable String worth) {}

    /** After. */
    public record Second(String id, @Indexed @Nullable BigDecimal worth) {}

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void write(CassandraStore store, Stored one) {
        long epoch = await(store.own(one.shard()));
        await(store.write(new Stored(
                one.noun(), one.id(), one.shard(), epoch, one.event(), one.before(), one.after(), one.caused())));
    }

    private static String row() {
        return "FROM n_thing WHERE \"_slot\" = " + NounTable.slot("a") + " AND id = 'a'";
    }

    @Test
    void aRowThatDiffersFromItsHistoryIsReportedUntilItIsRebuilt() {
        var session = Keyspace.emptied();
        try (var store =
                CassandraStore.over(session, false, Keyspace.settings(), List.of(THING), SHARDS, Meters.NONE)) {
            write(store, created("a", "{'id':'a','views':1}", 1));
            write(store, created("b", "{'id':'b','views':1}", 2));
            assertThat(await(store.verify(_ -> {}))).isEmpty();
            var stamp = session.execute("SELECT writetime(\"_version\") " + row())
                    .one()
                    .getLong(0);
            // Of two values with one timestamp the greater wins.
            session.execute("UPDATE n_thing USING TIMESTAMP " + stamp + " SET views = 9 WHERE \"_slot\" = "
                    + NounTable.slot("a") + " AND id = 'a'");
            assertThat(await(store.verify(_ -> {})))
                    .containsExactly("Thing 'a': its row differs from its history; `kontor rebuild Thing` rebuilds it");
            assertThat(await(store.rebuild("Thing", _ -> {}))).isEqualTo(2);
            assertThat(await(store.verify(_ -> {}))).isEmpty();
            session.execute("DELETE FROM k_event WHERE noun = 'Thing' AND id = 'b' AND part = 0");
            assertThat(await(store.verify(_ -> {})))
                    .containsExactly("Thing 'b': its row is at version 1, its history at 0");
        }
    }

    @Test
    void nodesThatStartAtOnceRebuildStaleRows() {
        var session = Keyspace.emptied();
        var name = "Kept" + System.nanoTime();
        var before = noun(name, First.class);
        try (var store = over(session, before)) {
            var fields = (ObjectNode) Json.parse("{\"id\":\"a\",\"worth\":\"old\"}");
            write(store, stored(before, "a", EntityState.NONE, new EntityCommand.Create(fields), 1));
        }
        var after = noun(name, Second.class);
        try (var one = over(session, after);
                var two = over(session, after);
                var tool = CassandraStore.asItIs(Keyspace.settings(), List.of(), SHARDS)) {
            tool.adopt(List.of(after));
            assertThat(await(NounTables.read(new Cql(session))))
                    .as("the columns, after a tool has looked")
                    .anyMatch(column -> column.noun().equals(name) && !column.ready());

            CompletableFuture.allOf(CompletableFuture.runAsync(one::refresh), CompletableFuture.runAsync(two::refresh))
                    .join();
            for (var store : List.of(one, two)) {
                assertThat(await(NounTables.read(new Cql(session))))
                        .filteredOn(column -> column.noun().equals(name))
                        .isNotEmpty()
                        .allMatch(NounTables.Column::ready);
                // A text does not fit a decimal column, so it is omitted; and the index works.
                assertThat(await(store.entity(name, "a"))
                                .orElseThrow()
                                .state()
                                .path("worth")
                                .isNull())
                        .isTrue();
            }
        }
    }

    @Test
    void aNewColumnIsFilledEvenIfTheOldOneWasRecordedByAClockThatIsAhead() {
        var session = Keyspace.emptied();
        var name = "Early" + System.nanoTime();
        var before = noun(name, First.class);
        try (var store = over(session, before)) {
            var fields = (ObjectNode) Json.parse("{\"id\":\"a\",\"worth\":\"7\"}");
            write(store, stored(before, "a", EntityState.NONE, new EntityCommand.Create(fields), 1));
        }
        var old = columnOfWorth(session, name);
        session.execute(
                "UPDATE k_column USING TIMESTAMP ? SET kind = ?, name = ?, ready = true WHERE noun = ? AND field = ?",
                (System.currentTimeMillis() + 3_600_000) * 1_000,
                old.kind(),
                old.name(),
                name,
                old.field());

        try (var store = over(session, noun(name, Second.class))) {
            assertThat(columnOfWorth(session, name).ready()).isFalse();
            store.refresh();
        }

        assertThat(columnOfWorth(session, name).ready()).isTrue();
        assertThat(columnOfWorth(session, name).name()).isNotEqualTo(old.name());
    }

    private static NounTables.Column columnOfWorth(CqlSession session, String noun) {
        return await(NounTables.read(new Cql(session))).stream()
                .filter(column -> column.noun().equals(noun) && column.field().equals("worth"))
                .findAny()
                .orElseThrow();
    }

    /** Before a deployment. */
    public record Singer(String id, @Unique String nick) {}

    /** After it. */
    public record Member(
            String id,
            @Unique @Was("nick") String alias,
            @Indexed @Default("de") String language) {}

    @Test
    void aRenamedNounKeepsItsRowsAndClaimsAndTakesThoseOfANodeThatFollowsLater() {
        var session = Keyspace.emptied();
        var before = noun("Singer" + System.nanoTime(), Singer.class);
        var plain = noun("Member", Member.class);
        var after = new NounModel("Member", plain.noun(), plain.shape(), false, "", List.of(before.name(), "Member"));
        var german = new Filter.Compare("language", Operator.EQ, Json.of("de"));
        try (var first = over(session, before);
                var late = over(session, before)) {
            Consumer<String> create = id -> {
                await(late.claim(new Claim(before.name(), "nick", id, id, 1)));
                write(
                        late,
                        stored(
                                before,
                                id,
                                EntityState.NONE,
                                new EntityCommand.Create(
                                        Json.object().put("id", id).put("nick", id)),
                                Duration.between(StoreFixtures.START, Instant.now())
                                        .toSeconds()));
            };
            create.accept("a");
            assertThat(await(first.storedRows(before.name(), null)).items())
                    .containsExactly(Json.object().put("id", "a").put("nick", "a"));
            first.adopt(List.of(after));
            create.accept("b");
            assertThat(await(first.ids("Member", german, null, 10))).containsExactly("a");

            late.adopt(List.of(after));
            late.refill(Instant.EPOCH);
            assertThat(await(first.ids("Member", german, null, 10))).containsExactly("a", "b");
            assertThat(await(first.count("Member", Filter.EVERY))).isEqualTo(2);
            assertThat(await(first.claim(new Claim("Member", "alias", "a", "c", 1))))
                    .contains("a");
            assertThat(await(first.verify(_ -> {}))).isEmpty();
        }
    }

    private static CassandraStore over(CqlSession session, NounModel noun) {
        return CassandraStore.over(session, false, Keyspace.settings(), List.of(noun), SHARDS, Meters.NONE);
    }
}
