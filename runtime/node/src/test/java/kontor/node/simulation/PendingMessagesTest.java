package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.node.Businesses;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages wait for their time, or at a gate, while their verbs and rules are edited. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test begins with sources of its own.
class PendingMessagesTest {
    private static final String FEE_RULE = "final Rule fee = on($.Loan.fee, fee -> charge(fee));";
    private static final Sources BANK =
            Sources.of("bank", "Bank").type("bank.Loan", """
                    @Noun public record Loan(String id, long owed) {
                        @Verb public record Fee(String id, long cents) {}
                        @Verb public record Late(String id) {}
                    }""").type("bank.Bank", """
                    public final class Bank implements Business {
                        final Rule plan = on($.Loan.late, loan -> send($.Loan.fee, new Loan.Fee(loan.id(), 500L), in(hours(1))));
                        %s
                        static void charge(Loan.Fee it) { db.create($.Loan, new Loan(newId(), it.cents())); }
                    }""".formatted(FEE_RULE));

    @TempDir
    Path folder;

    private final Map<Sources, BusinessCode> codes = new HashMap<>();
    private Shelf shelf = Shelf.EMPTY;
    private Model model;
    private MemoryStore store;
    private VirtualNode node;
    private int sent;

    @ParameterizedTest
    @ValueSource(strings = {"long units", "Long units", "@Nullable Long units"})
    void aDelayedMessageThatLacksAValueFailsUntilTheRenameIsDeclared(String component) {
        var renamed = BANK.edit("it.cents", "it.units");
        deploy(BANK);
        send("Loan.late", "{'id':'l'}");

        deploy(renamed.edit("long cents", component));
        node.advance(Duration.ofHours(2));
        retry();

        assertThat(failures()).containsExactly("Bank.fee KON-5185");
        deploy(renamed.edit("long cents", "@Was(\"cents\") " + component));
        retry();
        assertCharged(500);
    }

    @Test
    void aFilterIsNotAskedAboutAMissingValueButAtTheRetry() {
        var renamed = BANK.edit("charge(fee))", "charge(fee)).when(fee -> fee.cents() > 900)")
                .edit("cents", "units");
        deploy(BANK);
        send("Loan.late", "{'id':'l'}");

        deploy(renamed);
        node.advance(Duration.ofHours(2));

        assertThat(failures()).containsExactly("Bank.fee KON-5185");
        deploy(renamed.edit("long units", "@Default(\"7\") long units"));
        retry();
        assertCharged();
    }

    @Test
    void aMessageThatLostItsRuleIsDeliveredOnceWhereverItsRetryCrashes() {
        for (int tasks = 0; tasks < 12; tasks++) {
            shelf = Shelf.EMPTY;
            deploy(BANK);
            send("Loan.late", "{'id':'l'}");
            deploy(BANK.edit(FEE_RULE, ""));
            node.advance(Duration.ofHours(2));
            retry();
            assertThat(failures()).containsExactly("Kontor.deliver KON-5186");

            deploy(BANK);
            var _ = node.operate(failed().getFirst().id(), Gateway.Operation.RETRY);
            node.work(tasks);
            node.crash();
            node.awaitIdle();
            retry();

            assertCharged(500);
        }
    }

    @Test
    void anUnmarkedMessageOfAnEarlierVersionIsDeliveredUnderTheNewNameOfItsVerb() {
        var renamed = BANK.edit("Fee", "Fine").edit("$.Loan.fee", "$.Loan.fine");
        deploy(BANK);
        var message = Message.of(
                "old.0", Message.RUNS, "Loan.fee", "l", node.now(), Operator.json("{'id':'l','cents':500}"), "hash");
        await(store.write(new ShardRecord(
                0,
                await(store.own(0)),
                await(store.sequence(0)) + 1,
                List.of(new ShardEvent.Delayed(message, node.now().plusSeconds(60))))));

        deploy(renamed);
        node.advance(Duration.ofHours(2));

        assertThat(failures()).containsExactly("Kontor.deliver KON-5186");
        deploy(renamed.edit("public record Fine", "@Was(\"fee\") public record Fine"));
        retry();
        assertCharged(500);
    }

    @Test
    void anEventThatWasSentForNoRuleIsNoFailure() {
        deploy(BANK.edit(FEE_RULE, ""));
        send("Loan.late", "{'id':'l'}");

        node.advance(Duration.ofHours(2));

        assertCharged();
    }

    @Test
    void aDebouncedMessageIsHandledByTheReleaseThatCanReadIt() {
        var debouncing = BANK.edit("charge(fee))", "charge(fee)).debounce(hours(1))");
        deploy(debouncing);
        send("Loan.fee", "{'id':'l','cents':500}");

        deploy(debouncing.edit("cents", "units"));
        node.advance(Duration.ofHours(2));

        assertCharged(500);
    }

    @Test
    void aBatchWithMessagesOfTwoShapesFailsUntilOneReleaseReadsBoth() {
        var batching = BANK.edit(
                FEE_RULE, "final Rule fee = onBatch($.Loan.fee, all -> all.forEach(Bank::charge)).batch(9, hours(1));");
        deploy(batching);
        send("Loan.fee", "{'id':'l','cents':500}");

        deploy(batching.edit("cents", "units"));
        send("Loan.fee", "{'id':'m','units':7}");
        node.advance(Duration.ofHours(2));

        assertThat(failures()).containsOnly("Bank.fee KON-5185");
        deploy(batching.edit("cents", "units").edit("long units", "@Was(\"cents\") long units"));
        retry();
        assertCharged(500, 7);
    }

    private void deploy(Sources sources) {
        var id = "release-" + sources.hashCode();
        var code = codes.computeIfAbsent(
                sources, _ -> Businesses.load(List.of(sources.jar(folder))).code());
        boolean isFirst = shelf.codes().isEmpty();
        shelf = shelf.with(id, code, Site.START);
        model = shelf.model(id, code);
        if (isFirst) {
            store = new MemoryStore(model.nouns(), Site.SHAPE.shards());
            node = new VirtualNode(Site.SHAPE, model, store, _ -> Json.object(), Chance.NONE, Witness.NONE, Site.START);
        } else {
            node = node.successor(model, store);
        }
        shelf.catalog().releases().forEach(kept -> node.keep(kept.id(), shelf.kept(kept)));
        node.awaitIdle();
    }

    private void send(String type, String data) {
        var _ = node.submit(Admission.admit(
                model,
                new Admission.Inbound(
                        "m" + sent++, Message.EVENTS, type, null, node.now(), Operator.json(data), "", null)));
        node.awaitIdle();
    }

    private List<RunRecord> failed() {
        // The example businesses are loaded, too.
        return await(store.runs(RunState.FAILED, null, 100, null)).items().stream()
                .filter(run -> run.type().startsWith("Loan."))
                .toList();
    }

    private List<String> failures() {
        return failed().stream()
                .map(run ->
                        run.rule() + " " + Objects.requireNonNull(run.error()).code())
                .toList();
    }

    private void retry() {
        for (var run : failed()) {
            var _ = node.operate(run.id(), Gateway.Operation.RETRY);
        }
        node.advance(Duration.ofHours(2));
    }

    private void assertCharged(Integer... amounts) {
        assertThat(failures()).isEmpty();
        assertThat(await(store.storedRows("Loan", null)).items())
                .extracting(row -> row.get("owed").asInt())
                .containsExactlyInAnyOrder(amounts);
    }
}
