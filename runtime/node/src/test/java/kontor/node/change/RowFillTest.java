package kontor.node.change;

import static kontor.kernel.port.Futures.await;
import static kontor.node.change.Operator.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.entity.PastState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import kontor.kernel.purge.Expiry;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.release.Catalog;
import kontor.kernel.release.RowFill;
import kontor.kernel.where.Filters;
import kontor.node.Businesses;
import kontor.testkit.Rehearsal;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.VirtualPurges;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrations meet crashes, transactions and old messages, on a virtual node. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the tests.
class RowFillTest {
    private static final int SHARDS = VirtualNode.Shape.STANDARD.shards();
    private static final Instant DAY_80 = Rehearsal.START.plus(Duration.ofDays(80));

    @TempDir
    static Path folder;

    private static Model first;
    private static Model second;

    private MemoryStore store = new MemoryStore(first, SHARDS);

    @BeforeAll
    static void compile() {
        first = model(Lender.FIRST);
        second = model(Lender.WIDE);
    }

    private static Model model(Sources sources) {
        return Businesses.load(List.of(sources.jar(folder))).code().model();
    }

    private static NounModel loans(Model model) {
        return Objects.requireNonNull(model.noun("Loan"));
    }

    private EntityState loan(String id) {
        return await(store.entity("Loan", id)).orElse(EntityState.NONE);
    }

    private int number(String id, String field) {
        return Json.of(loan(id).state()).get(field).asInt();
    }

    private void write(Model model, String id, EntityCommand command) {
        write(model, id, command, Rehearsal.START);
    }

    private void write(Model model, String id, EntityCommand command, Instant time) {
        write(model, id, command, new Entities.Asked(new StepKey("test", 0, ""), null, time));
    }

    private void write(Model model, String id, EntityCommand command, Entities.Asked asked) {
        var done = (Decision.Happens) Entities.decide(loans(model), id, loan(id), command, asked);
        await(store.write(
                new Stored("Loan", id, Ids.shard(id, SHARDS), 1, done.event(), loan(id), done.after(), List.of())));
    }

    private void put(String id, int percent) {
        write(first, id, new EntityCommand.Put(Json.object().put("id", id).put("percent", percent)));
    }

    private void fill(LongConsumer progress) {
        store.adopt(second.nouns());
        new RowFill(
                        second,
                        store,
                        SHARDS,
                        _ -> CompletableFuture.completedStage(1L),
                        Catalog.EMPTY,
                        () -> Rehearsal.START)
                .begin()
                .all(loans(second), progress);
    }

    @Test
    void aFillThatWasCutOffWritesEachRowOnceUnlessTheOldReleaseHasChangedIt() {
        IntStream.range(100, 700).forEach(i -> put("l" + i, 5));
        write(first, "l300", new EntityCommand.Delete());
        assertThatThrownBy(() -> fill(_ -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
        assertThat(List.of(loan("l100").version(), loan("l699").version())).containsExactly(2L, 1L);
        store.adopt(first.nouns());
        put("l101", 6);

        fill(_ -> {});

        assertThat(List.of(loan("l100").version(), loan("l699").version())).containsOnly(2L);
        assertThat(number("l101", "basisPoints")).isEqualTo(600);
        assertThat(await(store.verify(_ -> {}))).isEmpty();
    }

    @Test
    void aValueOfAFillThatWasCutOffDoesNotDecideThePurgeOfARowThatWasDeletedBeforeTheNext() {
        put("changed", 5);
        put("same", 5);
        fill(_ -> {});
        store.adopt(first.nouns());
        put("changed", 6);
        write(first, "changed", new EntityCommand.Delete());
        write(first, "same", new EntityCommand.Delete());

        fill(_ -> {});

        assertThat(purged("{'basisPoints':500}")).containsExactly("changed?", "same");
        assertThat(purged("{'basisPoints':600}")).containsExactly("changed?");
        assertThat(purged("{'code':'changed500'}")).containsExactly("changed?");
        assertThat(purged("{'basisPoints':{'$gt':100}}")).containsExactly("changed", "same");
        assertThat(purged("{'basisPoints':700}")).isEmpty();
    }

    /** Returns the ids that a purge lists, with a question mark after each that it would skip. */
    private List<String> purged(String where) {
        var rows = new MatchingRows(store, loans(second), Filters.parse(json(where), loans(second)));
        var undecided = new HashSet<String>();
        var ids = Page.all(cursor -> rows.page(cursor, undecided::add)).toList();
        return ids.stream().map(id -> undecided.contains(id) ? id + "?" : id).toList();
    }

    @Test
    void aFillLeavesTheAgeOfARowInEveryViewOfIt() {
        put("a", 5);
        store.adopt(second.nouns());
        write(
                second,
                "a",
                new EntityCommand.Put(
                        Json.object().put("id", "a").put("percent", 5).put("basisPoints", 1)));
        write(
                second,
                "a",
                new EntityCommand.Put(Json.object().put("id", "a").put("percent", 5)),
                DAY_80.minusSeconds(9));

        fillOf(store).all(loans(second), _ -> {});

        assertThat(number("a", "basisPoints")).isEqualTo(500);
        assertThat(loan("a").updatedAt()).isEqualTo(DAY_80.minusSeconds(9));
        assertThat(await(store.history("Loan", "a", 3, 1)).getFirst().time()).isEqualTo(DAY_80);
        assertThat(await(new PastState(store, loans(second), "a").at(4))).isEqualTo(loan("a"));
        await(store.rebuild("Loan", _ -> {}));
        assertThat(loan("a").updatedAt()).isEqualTo(DAY_80.minusSeconds(9));
        assertThat(await(store.verify(_ -> {}))).isEmpty();
    }

    @Test
    void aRowThatAnEarlierVersionHasFilledVerifiesAndExpiresByItsLastEdit() {
        store.adopt(second.nouns());
        for (var id : List.of("filled", "edited")) {
            var row = Json.object().put("id", id).put("percent", 5);
            write(second, id, new EntityCommand.Put(row.deepCopy()));
            var early = new Entities.Asked(new StepKey(EntityEvent.MIGRATION, 1, ""), null, DAY_80);
            write(second, id, new EntityCommand.Put(row.put("basisPoints", 500)), early);
        }
        write(
                second,
                "edited",
                new EntityCommand.Put(Json.object().put("id", "edited").put("percent", 6)),
                DAY_80);
        assertThat(loan("filled").updatedAt()).isEqualTo(DAY_80);
        assertThat(await(store.verify(_ -> {}))).isEmpty();
        var now = DAY_80.plus(Duration.ofDays(20));
        var keep = Duration.ofDays(90);
        assertThat(Page.all(MatchingRows.olderThan(store, loans(second), now.minus(keep))::page))
                .containsExactly("filled");

        var node = new VirtualNode(
                VirtualNode.Shape.STANDARD, second, store, _ -> Json.object(), Chance.NONE, Witness.NONE, now);
        node.awaitIdle();
        var periods = RetentionPeriods.NONE.with("Loan", new RetentionPeriods.Setting(keep, null, now));
        new Expiry(new VirtualPurges(node, second, store, periods)).run(loans(second));

        assertThat(List.of(loan("filled").exists(), loan("edited").exists())).containsExactly(false, true);
    }

    @Test
    void aFieldThatNoRowHasIsFilledWithoutReadingAHistory() {
        IntStream.range(0, 300).forEach(i -> put("a", i));
        store.adopt(second.nouns());
        var events = new AtomicInteger();
        var known = FieldMigration.all(loans(second).shape()).stream()
                .collect(Collectors.toMap(one -> one, _ -> RowFill.Coverage.NO_ROW));

        fillOf(counting(events)).knowing(known).all(loans(second), _ -> {});

        assertThat(number("a", "basisPoints")).isEqualTo(29_900);
        assertThat(events).hasValue(0);
    }

    @Test
    void anyOtherFillReadsFromTheLastCheckpointAndCanBeStoppedWhileItReads() {
        IntStream.range(0, 1_010).forEach(i -> put("a", i));
        store.adopt(second.nouns());
        var events = new AtomicInteger();
        var expired = fillOf(store).whileReading(() -> {
            throw new IllegalStateException("the lease has ended");
        });
        assertThatThrownBy(() -> expired.all(loans(second), _ -> {})).hasMessage("the lease has ended");
        assertThat(loan("a").version()).isEqualTo(1_010);

        fillOf(counting(events)).all(loans(second), _ -> {});

        assertThat(number("a", "basisPoints")).isEqualTo(100_900);
        assertThat(events).hasValue(12);
    }

    private static RowFill fillOf(Store through) {
        return new RowFill(
                        second, through, SHARDS, _ -> CompletableFuture.completedStage(1L), Catalog.EMPTY, () -> DAY_80)
                .begin();
    }

    /** Returns the store with the checkpoints that a node adds to it, and counts the events that are read. */
    private Store counting(AtomicInteger events) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, given) -> {
                    if (method.getName().equals("checkpoint")) {
                        var checkpoint = HistoryCheckpoint.START;
                        for (var event : HistorySource.events(after -> await(store.history("Loan", "a", after, 100)))
                                .limit((long) given[2] / 100 * 100)
                                .toList()) {
                            checkpoint = checkpoint.after(event);
                        }
                        return CompletableFuture.completedStage(checkpoint);
                    }
                    var result = method.invoke(store, given);
                    if (method.getName().equals("history")) {
                        events.addAndGet(((List<?>) await((CompletionStage<?>) result)).size());
                    }
                    return result;
                });
    }

    @Test
    void aShardThatItsPreviousOwnerClaimsAgainIsTakenBack() {
        put("a", 5);
        store.adopt(second.nouns());
        var fill = new RowFill(second, store, SHARDS, store::own, Catalog.EMPTY, () -> Rehearsal.START).begin();
        await(store.own(Ids.shard("a", SHARDS)));

        fill.all(loans(second), _ -> {});

        assertThat(number("a", "basisPoints")).isEqualTo(500);
    }

    @Test
    void aTransactionIsAppliedOnceWhereverTheFillMeetsIt() {
        var versions = new HashSet<Long>();
        boolean isOver = false;
        for (int moment = 0; !isOver; moment++) {
            var node = nodeWithLoans(first);
            var raise = message("Loan.raised", "{'id':'a','other':'b'}");
            node.submit(raise);
            node.work(moment);
            isOver = node.isIdle();

            fill(_ -> {});
            var next = node.successor(second, store);
            next.awaitIdle();
            next.submit(raise);
            next.advance(Duration.ofMinutes(5));

            assertThat(List.of(number("a", "percent"), number("b", "percent"))).containsOnly(6);
            assertThat(number("a", "basisPoints")).isIn(500, 600).isEqualTo(number("b", "basisPoints"));
            assertThat(await(store.verify(_ -> {}))).isEmpty();
            versions.add(loan("b").version());
        }
        assertThat(versions)
                .as("filled by the commit, and by an event of its own")
                .containsOnly(2L, 3L);
    }

    @Test
    void aLateMigrationIsRefusedWhereACommittedTransactionWouldKeepTheZero() {
        var early = model(Lender.THIRD);
        assertThatThrownBy(() -> {
                    for (int moment = 0; moment < 1_000; moment++) {
                        var node = nodeWithLoans(early);
                        node.submit(message("Loan.raised", "{'id':'a','other':'b'}"));
                        node.work(moment);
                        fill(_ -> {});
                    }
                })
                .asString()
                .contains("KON-1176", "let the previous release finish it");
    }

    private VirtualNode nodeWithLoans(Model model) {
        store = new MemoryStore(first, SHARDS);
        put("a", 5);
        put("b", 5);
        store.adopt(model.nouns());
        var node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                model,
                store,
                _ -> Json.object(),
                Chance.NONE,
                Witness.NONE,
                Rehearsal.START);
        node.awaitIdle();
        return node;
    }

    @Test
    void aCreateThatWasAcceptedBeforeTheDeploymentIsFilled() {
        fill(_ -> {});
        write(second, "a", new EntityCommand.Create(Json.object().put("id", "a").put("percent", 2)));

        assertThat(number("a", "basisPoints")).isEqualTo(200);
    }

    private static Message message(String type, String data) {
        return Admission.admit(
                first, new Admission.Inbound("m", Message.EVENTS, type, null, Rehearsal.START, json(data), "", null));
    }

    @Test
    void anOldMessageGetsTheValuesInTheRecordsThatItCarries() {
        assertThat(second.translate(message("Loan.sold", "{'id':'s','loans':[{'id':'a','percent':2}]}"))
                        .data()
                        .at("/loans/0"))
                .isEqualTo(json("{'id':'a','percent':2,'basisPoints':200,'code':'a200','band':null}"));
    }

    @Test
    void aValueStaysAbsentIfTheFunctionWouldReadAnAbsentComponent() {
        assertThat(Translation.value(loans(second).shape(), json("{'id':'a','basisPoints':1}")))
                .isEqualTo(json("{'id':'a','basisPoints':1,'code':'a1'}"));
        assertThat(Translation.value(loans(second).shape(), json("{'id':'a'}"))).isEqualTo(json("{'id':'a'}"));
    }

    @Test
    void aValueStaysAbsentIfTheFunctionWouldReadAnErasedPrimitiveOfANestedRecord() {
        var model = model(
                Lender.FIRST
                        .type("lender.Child", "public record Child(@Personal int age) {}")
                        .edit("/*person*/", ", List<Child> children, int eldest")
                        .edit(
                                "/*migrations*/",
                                "final Migration eldest = Migration.fill($.Borrower.eldest, it -> it.children().getFirst().age());"));
        var shape = Objects.requireNonNull(model.noun("Borrower")).shape();

        assertThat(Translation.value(shape, json("{'id':'a','children':[{'age':0}]}"))
                        .has("eldest"))
                .isTrue();
        assertThat(Translation.value(shape, json("{'id':'a','children':[{'age':null}]}"))
                        .has("eldest"))
                .isFalse();
    }

    @Test
    void aConstructorMayInsistOnTheNewComponent() {
        var strict = model(Lender.SECOND.edit(
                "/*fields*/) {", ") { public Loan { if (basisPoints < 50) throw new IllegalArgumentException(); }"));

        assertThat(Translation.value(loans(strict).shape(), json("{'id':'a','percent':2}"))
                        .path("basisPoints")
                        .asInt())
                .isEqualTo(200);
    }

    @Test
    void migrationsThatNeedEachOtherAreRefused() {
        assertThatThrownBy(() -> model(Lender.WIDE.edit("loan.percent() * 100", "loan.code().length()")))
                .asString()
                .contains("KON-1175", "Lender.code reads Loan.basisPoints");
    }
}
