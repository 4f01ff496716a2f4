package kontor.store.cassandra.query;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.noun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.sdk.Indexed;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Payment;
import kontor.sdk.words.Condition.Operator;
import kontor.store.cassandra.CassandraStore;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.SpyingSession;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.EntityPlans;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.EntryApplier;
import kontor.store.cassandra.log.LogEntry;
import kontor.store.cassandra.shard.ShardTables;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queries by indexes that are being built, or find more than a page. More rows: {@code -Dkontor.rows=400000}. */
@Tag("slow")
@Timeout(600)
final class IndexesTest {
    private static final int ROWS = Integer.getInteger("kontor.rows", 20_000);
    private static final Filter SEEN = new Filter.Compare("views", Operator.GTE, Json.of(10));

    private final CqlSession session = Keyspace.emptied();

    /** Before a deployment. */
    public record Plain(String id, long views) {}

    /** After it. */
    public record Keyed(String id, @Indexed long views) {}

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static CassandraStore over(CqlSession session, NounModel noun) {
        return Keyspace.store(session, List.of(noun), SHARDS);
    }

    // Only rows: their histories would take ten times as long.
    private void fill(String noun, int rows) {
        fill(noun, rows, i -> CqlChange.cell("views", (long) i));
    }

    private void fill(String noun, int rows, IntFunction<CqlChange.Cell> field) {
        var tables = new EntryApplier(new Cql(session), ShardTables.ALL);
        var kept = EntityPlans.metadataCells(created("t", "{'id':'t'}", 1).after(), 1);
        for (var chunk : Parallel.chunks(IntStream.range(0, rows).boxed().toList(), 4_000)) {
            var changes = chunk.stream()
                    .map(i -> CqlChange.insert(
                            NounTables.relation(noun),
                            NounTable.key("t-%04d".formatted(i)),
                            Stream.concat(
                                            kept.stream(),
                                            Stream.of(CqlChange.cell(NounTable.VERSION, 1L), field.apply(i)))
                                    .toList()))
                    .toList();
            await(tables.apply(new LogEntry(0, 1, 1, 1, changes)));
        }
    }

    @Test
    void aFieldIsQueriedAsSoonAsItHasBecomeIndexedAndCountedInPages() {
        var name = "Viewed" + System.nanoTime();
        var asked = new ConcurrentLinkedQueue<String>();
        try (var store = over(SpyingSession.session(session, asked::add), noun(name, Plain.class))) {
            fill(name, ROWS);
            store.adopt(List.of(noun(name, Keyed.class)));
            // Until the index is built and answers the whole query.
            do {
                asked.clear();
                assertThat(await(store.ids(name, SEEN, null, 2))).containsExactly("t-0010", "t-0011");
                assertThat(await(store.count(name, SEEN))).isEqualTo(ROWS - 10);
            } while (!asked.stream().allMatch(IndexesTest::needsIndex));
            assertThat(asked).as("requests whose work has no bound").noneMatch(query -> query.contains("count(*)"));
        }
    }

    /** A payment, as a node has it that does not index its invoice. */
    public record EarlierPayment(String id, String invoice) {}

    @Test
    void aBuiltInIndexFindsTheRowsOfAnEarlierVersionWhoseSchemaStaysUpToDate() {
        var name = "Paid" + System.nanoTime();
        var cql = new Cql(session);
        var earlier = List.of(noun(name, EarlierPayment.class));
        await(NounTables.open(cql, earlier, true));
        var table = await(NounTables.open(cql, List.of(noun(name, Payment.class)), true))
                .get(name);
        fill(name, 40, i -> CqlChange.cell("invoice", "i-" + i / 2));
        var ofInvoice = new Filter.Compare("invoice", Operator.EQ, Json.of("i-7"));
        // A scan would exceed the ten rows, and is refused until the index is built.
        Long found;
        do {
            found = await(new NounQuery(cql, table, ofInvoice, table.all(), 10)
                    .count()
                    .exceptionally(e -> {
                        assertThat(e)
                                .cause()
                                .isInstanceOfSatisfying(
                                        KontorException.class,
                                        refusal -> assertThat(refusal.code()).isEqualTo("KON-3081"));
                        return null;
                    }));
        } while (found == null);
        assertThat(found).isEqualTo(2);
        assertThatCode(() -> await(NounTables.open(cql, earlier, false))).doesNotThrowAnyException();
        assertThatCode(() -> await(NounTables.open(cql, List.of(noun(name, Payment.class)), false)))
                .doesNotThrowAnyException();
    }

    private static boolean needsIndex(String query) {
        return query.contains("\"views\" >=") || query.contains(" ANN OF ");
    }

    /** Indexes answer this many more queries, and then fail as Cassandra's do while they are being built. */
    private CqlSession building(AtomicInteger answers) {
        var node = session.getMetadata().getNodes().values().iterator().next();
        return SpyingSession.session(session, query -> {
            if (needsIndex(query) && answers.getAndDecrement() <= 0) {
                throw new ReadFailureException(
                        node,
                        DefaultConsistencyLevel.QUORUM,
                        0,
                        1,
                        1,
                        false,
                        Map.of(InetAddress.getLoopbackAddress(), 6));
            }
        });
    }

    @Test
    void anIndexThatFailsHalfwayLosesAndRepeatsNoRow() {
        var answers = new AtomicInteger();
        var either = new Filter.Any(List.of(SEEN, new Filter.Compare("views", Operator.GTE, Json.of(20))));
        try (var store = over(building(answers), THING)) {
            fill("Thing", 600);
            for (int answered : List.of(0, 5, 16)) {
                answers.set(answered);
                assertThat(await(store.rows("Thing", SEEN, List.of(), 400, null))
                                .items())
                        .extracting(EntityRow::id)
                        .isEqualTo(StoreFixtures.ids(410).subList(10, 410));
                for (var filter : List.of(SEEN, either)) {
                    answers.set(answered);
                    assertThat(await(store.count("Thing", filter))).isEqualTo(590);
                }
            }
        }
    }

    @Test
    void tooManyRowsToReadInPlaceOfAnIndexAreNoFaultOfTheQuery() {
        var cql = new Cql(building(new AtomicInteger()));
        var table = await(NounTables.open(cql, List.of(THING), true)).get("Thing");
        fill("Thing", 20);
        assertThatThrownBy(() -> await(new NounQuery(cql, table, SEEN, table.all(), 10).count()))
                .cause()
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-3081"));
    }

    @Test
    void aSemanticSearchDoesNotWaitForItsIndex() {
        var cql = new Cql(building(new AtomicInteger()));
        var nouns = await(NounTables.open(cql, List.of(THING), true));
        var embeddings = new CassandraEmbeddings(cql, nouns, new NearestRows.Limits(-1, 4, 10, 100));
        var vector = new float[] {1, 0};
        fill("Thing", 3);
        await(embeddings.embed("Thing", "t-0001", 1, vector));
        assertThat(embeddings.columns().hasIndex(nouns.get("Thing"), vector.length))
                .isTrue();
        assertThat(await(embeddings.nearest("Thing", vector, Filter.EVERY, 2)))
                .extracting(one -> one.row().id())
                .containsExactly("t-0001");
        assertThat(await(embeddings.nearest("Thing", vector, SEEN, 2))).isEmpty();
    }
}
