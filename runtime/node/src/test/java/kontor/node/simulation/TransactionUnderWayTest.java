package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import kontor.kernel.file.NoFiles;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.model.Json;
import kontor.kernel.provision.Settings;
import kontor.kernel.release.StoredPast;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.node.release.StoreInventory;
import kontor.node.simulation.Options.Collect;
import kontor.node.simulation.Options.Limit;
import kontor.node.simulation.Options.Turn;
import kontor.node.simulation.Release.Script;
import kontor.node.simulation.Step.Kind;
import kontor.node.whatif.Fenced;
import kontor.node.whatif.Forecast;
import kontor.node.whatif.ForecastReport;
import kontor.node.whatif.Production;
import kontor.node.whatif.ProductionFiles;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rename and a forecast meet a transaction at each stage of its commit. Drawn histories stop there only by chance. */
@Tag("slow")
class TransactionUnderWayTest {
    private static final Script SCRIPT = new Script(
            new Options(Turn.DEFAULT, Collect.NOTHING, false, Limit.NONE, 1, false),
            List.of(
                    new Step(Kind.TRANSACT, "early"),
                    new Step(Kind.STAMP, "stamp"),
                    new Step(Kind.SLEEP, "sleep"),
                    new Step(Kind.TRANSACT, "late")));
    private static final Release FIRST = new Release("first", false, 1, List.of(SCRIPT, SCRIPT, SCRIPT, SCRIPT));
    private static final Release RENAMED = new Release("renamed", true, 1, FIRST.rules());

    @TempDir
    Path folder;

    private final Club club = new Club(Club.jars());
    private int sites;

    @Test
    void aTransactionIsAppliedOnceUnderTheNewNamesWhereverTheRenameMeetsIt() {
        var stages = new HashSet<Class<?>>();
        for (int stage = 0, last = stages(_ -> {}); stage < last; stage++) {
            int moves = stage + 1;
            play(site -> {
                for (int i = 0; i < moves; i++) {
                    nextStage(site);
                }
                flow(site).forEach(row -> stages.add(row.getClass()));
                site.deploy(RENAMED);
                assertCompletesRenamed(site);
            });
        }

        assertThat(stages).contains(TransactionRow.Reservation.class, TransactionRow.Decision.class);
    }

    @Test
    void aSleepingRunReplaysItsTransactionAndItsConditionalWritesUnderTheNewNames() {
        play(site -> {
            site.node().advance(Duration.ofMinutes(1));
            assertThat(runs(site)).extracting(RunRecord::state).containsExactly(RunState.SLEEPING);

            site.deploy(RENAMED);

            assertCompletesRenamed(site);
        });
    }

    @Test
    void aForecastHasAllOfATransactionOnceAtEveryStageAndChangesNothing() {
        int stages = stages(site -> {
            var reserved = flow(site);
            var entries = Records.entries(site.store());

            var writes = forecast(site).next().stream()
                    .map(ForecastReport.Effect::what)
                    .toList();

            assertThat(writes.subList(writes.size() - 3, writes.size()))
                    .containsExactlyInAnyOrder(
                            "Ledger key updated {\"entries\":[\"job:early\",\"job:late\"]}",
                            "Ledger register updated {\"entries\":[\"=job:early\",\"=job:late\"]}",
                            "Card ann updated {\"stamps\":[\"=job:early\",\"job:stamp\",\"=job:late\"]}");
            assertThat(flow(site)).isEqualTo(reserved);
            assertThat(Records.entries(site.store())).isEqualTo(entries);
        });

        assertThat(stages).isGreaterThan(2);
    }

    private void play(Consumer<Site> story) {
        try (var partners = new Partners(new SplittableRandom(0));
                var site =
                        new Site(folder.resolve("site" + sites++), club, FIRST, partners, Chance.NONE, Witness.NONE)) {
            var clients = new Clients(site);
            clients.create("ann", "Ann");
            site.node().awaitIdle();
            clients.send("job", "first", Json.of(new Job("ann", "Ann", "key", "job", "")));
            story.accept(site);
        }
    }

    /** Visits the stages of the first transaction, and returns their number. */
    private int stages(Consumer<Site> visit) {
        var count = new int[1];
        play(site -> {
            for (nextStage(site); !flow(site).isEmpty(); nextStage(site)) {
                count[0]++;
                visit.accept(site);
            }
        });
        return count[0];
    }

    /** Works until the stored reservations and decisions have changed. */
    private static void nextStage(Site site) {
        var before = flow(site);
        while (!site.node().isIdle() && flow(site).equals(before)) {
            site.node().work(1);
        }
    }

    private static List<FlowRow> flow(Site site) {
        return Records.shards(site.store())
                .flatMap(shard -> shard.flow().stream())
                .toList();
    }

    private static List<RunRecord> runs(Site site) {
        return Records.runs(site.store()).stream()
                .filter(run -> run.rule().startsWith(Club.BUSINESS))
                .toList();
    }

    private static void assertCompletesRenamed(Site site) {
        site.node().advance(Duration.ofHours(1));

        assertThat(runs(site))
                .extracting(run -> run.state().word() + " " + run.release().id())
                .containsExactly("completed renamed");
        assertThat(Records.stamps(site.store(), site.model())).containsExactly("=job:early", "job:stamp", "=job:late");
        assertThat(Records.entries(site.store()))
                .containsExactlyInAnyOrder("job:early", "job:late", "=job:early", "=job:late");
        assertThat(flow(site)).isEmpty();
        assertThat(await(site.store().verify(_ -> {}))).isEmpty();
    }

    private static ForecastReport forecast(Site site) {
        var past = new StoredPast(
                site.store(), site.model(), site.node()::now, Site.SHAPE.shards(), Duration.ofDays(1), true);
        var production =
                new Production(past, new StoreInventory(site.store()), ProductionFiles.of(() -> NoFiles.GIVEN));
        var release = new kontor.node.whatif.Release(site.model(), Settings.NONE, _ -> Optional.empty());
        return Fenced.inCommand(fence -> Forecast.of(production, release, 1, null, fence, _ -> {}));
    }
}
