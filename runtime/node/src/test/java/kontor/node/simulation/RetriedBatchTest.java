package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.node.simulation.Options.Collect;
import kontor.node.simulation.Options.Limit;
import kontor.node.simulation.Options.Turn;
import kontor.node.simulation.Release.Script;
import kontor.node.simulation.Step.Kind;
import kontor.sdk.spi.Code;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch books a fee and a seat for each of two members in one ledger, fails, gives only the seats back, and is retried. */
@Tag("slow")
class RetriedBatchTest {
    private static final List<String> COMPENSATED =
            List.of("ann:fee", "bob:fee", "ann:seat", "bob:seat", "-bob:seat", "-ann:seat");

    @TempDir
    Path folder;

    @AutoClose
    private final Partners partners = new Partners(new SplittableRandom(0));

    @ParameterizedTest
    @EnumSource(names = {"BOOK", "TRANSACT"})
    void keepingTheEffectsInDoubtBooksTheSeatsAgainButNoFee(Kind fee) {
        try (var site = compensatedBatch(fee)) {
            assertThat(retry("ann", site, Effects.KEEP).state()).isEqualTo(RunState.COMPLETED);

            assertThat(entries(site))
                    .hasSize(8)
                    .startsWith("ann:fee", "bob:fee")
                    .endsWith("ann:seat", "bob:seat");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BOOK", "TRANSACT"})
    void aWriteWhoseRecordWasErasedWithAnotherMemberIsRepeatedOnlyOnRequest(Kind fee) {
        try (var site = compensatedBatch(fee)) {
            await(site.store().forget("Member", "bob"));

            var run = retry("ann", site, null);

            assertThat(entries(site)).isEqualTo(COMPENSATED);
            assertThat(run.error()).isNotNull().satisfies(error -> {
                assertThat(error.code()).isEqualTo(Code.RETRY_MAY_REPEAT.id());
                assertThat(error.detail()).startsWith("step 2 ").contains("its record was erased");
            });

            assertThat(retry("ann", site, Effects.KEEP).state()).isEqualTo(RunState.FAILED);
            assertThat(entries(site)).isEqualTo(COMPENSATED);

            assertThat(retry("ann", site, Effects.REPEAT).state()).isEqualTo(RunState.COMPLETED);
            assertThat(entries(site)).hasSize(8).endsWith("ann:fee", "ann:seat");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BOOK", "TRANSACT"})
    void theRunThatTakesOverTheBatchAsksAboutTheFeesToo(Kind fee) {
        try (var site = compensatedBatch(fee)) {
            site.node().operate(runOf("ann", site).id(), Operation.CANCEL);
            site.node().advance(Duration.ofHours(1));

            assertThat(retry("bob", site, null).state()).isEqualTo(RunState.FAILED);
            assertThat(entries(site)).isEqualTo(COMPENSATED);

            assertThat(retry("bob", site, Effects.KEEP).state()).isEqualTo(RunState.COMPLETED);
            assertThat(entries(site)).hasSize(7).endsWith("-ann:seat", "bob:seat");
        }
    }

    private Site compensatedBatch(Kind fee) {
        var call = new Step(Kind.CALL, "call");
        var batch = new Script(
                new Options(Turn.PARALLEL, Collect.BATCH, true, Limit.NONE, 1, false),
                List.of(new Step(fee, "fee"), new Step(Kind.RESERVE, "seat"), call));
        var other = new Script(new Options(Turn.DEFAULT, Collect.NOTHING, false, Limit.NONE, 5, false), List.of(call));
        var release = new Release("first", false, 1, List.of(batch, other, other, other));
        var site = new Site(folder, new Club(Club.jars()), release, partners, Chance.NONE, Witness.NONE);
        var clients = new Clients(site);
        partners.fail(1);
        for (var member : List.of("ann", "bob")) {
            // The name shares no word with the writes, so that their records belong to both members.
            var name = History.surnameOf(member);
            clients.create(member, name);
            site.node().awaitIdle();
            clients.send(member, "first", Json.of(new Job(member, name, "key", member, "")));
            site.node().awaitIdle();
        }
        site.node().advance(Duration.ofHours(1));
        partners.fail(0);
        return site;
    }

    private static RunRecord retry(String member, Site site, @Nullable Effects effects) {
        var node = site.node();
        node.operate(
                runOf(member, site).id(), new OperationRecord(Operation.RETRY, null, node.now()).confirming(effects));
        node.advance(Duration.ofHours(1));
        return runOf(member, site);
    }

    private static RunRecord runOf(String member, Site site) {
        return Records.runs(site.store()).stream()
                .filter(run -> run.message().equals(member))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> entries(Site site) {
        return Records.entries(site.store()).stream()
                .filter(entry -> !entry.startsWith(Rules.COMMITTED))
                .toList();
    }
}
