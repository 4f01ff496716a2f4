package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.onBatch;
import static kontor.sdk.Do.sleep;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** A node dies at every moment of a run, and comes back with code that has one more step before the others. */
class ResumptionTest {
    private static final Model OLD =
            RehearsalModel.model(List.of(Old.Counter.class)).in(deployment("old", Map.of()));
    private static final Model NEW = RehearsalModel.model(List.of(New.Counter.class));

    interface Old {
        final class Counter implements Business {
            final Rule count = on($.Tally.hit, hit -> {
                db.upsert($.Tally, "a", $.Tally.hits.plus(1L));
                sleep(days(1));
                db.upsert($.Tally, "a", $.Tally.slept.plus(1L));
            });
        }
    }

    interface New {
        final class Counter implements Business {
            final Rule count = on($.Tally.hit, hit -> {
                db.upsert($.Tally, "b", $.Tally.hits.plus(1L));
                db.upsert($.Tally, "a", $.Tally.hits.plus(1L));
                sleep(days(1));
                db.upsert($.Tally, "a", $.Tally.slept.plus(1L));
            });
        }
    }

    interface Debounced {
        final class Counter implements Business {
            final Rule count = on($.Tally.hit, hit -> db.upsert($.Tally, "a", $.Tally.hits.plus(1L)))
                    .debounce(minutes(1));
        }
    }

    interface Batched {
        final class Counter implements Business {
            final Rule count = onBatch($.Tally.hit, hits -> db.upsert($.Tally, "a", $.Tally.hits.plus(1L)))
                    .batch(10, minutes(1));
        }
    }

    private static Deployment deployment(String release, Map<String, Map<String, RuleModel>> kept) {
        return new Deployment(release, 1, Lineage.NONE, kept, Set.of());
    }

    private static VirtualNode node(Model model, Store store) {
        return node(model, OLD, store, Rehearsal.START);
    }

    private static VirtualNode node(Model model, Model kept, Store store, Instant start) {
        var node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                model,
                store,
                new OutsideWorld(Map.of(), Map.of()),
                Chance.NONE,
                new Transcript(),
                start);
        node.keep("old", kept);
        return node;
    }

    /** For each moment from the acceptance of the message to the sleep, the store that a crash leaves. */
    private static List<Store> crashes(Model model) {
        var stores = new ArrayList<Store>();
        for (int moment = 0; stores.isEmpty() || run(stores.getLast()).state() != RunState.SLEEPING; moment++) {
            var store = new MemoryStore(OLD, VirtualNode.Shape.STANDARD.shards());
            var node = node(model, store);
            node.awaitIdle();
            hit(node, OLD);
            node.work(moment);
            if (join(store.message("m")).isPresent()) {
                stores.add(store);
            }
        }
        return stores;
    }

    private static void hit(VirtualNode node, Model model) {
        var data = Json.of(new Tally.Hit("a", "b", 1));
        node.submit(Admission.admit(
                model, new Admission.Inbound("m", Message.EVENTS, "Tally.hit", null, node.now(), data, "", null)));
    }

    private static RunRecord run(Store store) {
        return join(store.runs(null, "Counter.count", 1, null)).items().getFirst();
    }

    private static void isDoneOnce(Store store) {
        assertThat(run(store).state()).isEqualTo(RunState.COMPLETED);
        assertThat(join(store.entity("Tally", "a")).orElseThrow().version()).isEqualTo(2);
    }

    @Test
    void theRunEndsWithItsOwnCodeAndRepeatsNothing() {
        assertThat(crashes(OLD)).hasSizeGreaterThan(3).allSatisfy(store -> {
            node(NEW.in(deployment("new", Map.of("old", OLD.rulesOf("Counter")))), store)
                    .advance(days(2));
            isDoneOnce(store);
        });
    }

    @Test
    void aWaitingRunWhoseRuleHasBecomeABatchTakesTheNewCodeAfterACrashAtAnyMoment() {
        var debounced = RehearsalModel.model(List.of(Debounced.Counter.class)).in(deployment("old", Map.of()));
        var batched = RehearsalModel.model(List.of(Batched.Counter.class))
                .in(deployment("new", Map.of("old", debounced.rulesOf("Counter"))));
        var later = Rehearsal.START.plus(days(1));
        boolean hadEnded = false;
        for (int moment = 0; !hadEnded; moment++) {
            var store = new MemoryStore(debounced, VirtualNode.Shape.STANDARD.shards());
            var first = node(debounced, debounced, store, Rehearsal.START);
            hit(first, debounced);
            first.awaitIdle();
            node(batched, debounced, store, later).work(moment);
            hadEnded = run(store).state().ended();

            node(batched, debounced, store, later).advance(days(1));

            assertThat(run(store).state())
                    .as("after a crash at moment %d", moment)
                    .isEqualTo(RunState.COMPLETED);
            assertThat(join(store.entity("Tally", "a")).orElseThrow().version()).isOne();
        }
    }

    @Test
    void aRunFromBeforeReleasesWereKeptFindsItsCodeByItsFingerprint() {
        var store = crashes(OLD.in(Deployment.NONE)).getLast();
        node(NEW.in(deployment("new", Map.of("old", OLD.rulesOf("Counter")))), store)
                .advance(days(2));

        isDoneOnce(store);
        assertThat(run(store).release().id()).isEqualTo("old");
    }

    @Test
    void withoutItsOwnCodeItIsBlockedWithBothReasonsUntilThatIsBack() {
        assertThat(crashes(OLD)).allSatisfy(store -> {
            var code = run(store).state() == RunState.SLEEPING ? "KON-5102" : "KON-5103";
            for (int start = 0; start < 2; start++) {
                node(NEW.in(deployment("new", Map.of())), store).advance(days(2));
                assertThat(run(store).state()).isEqualTo(RunState.BLOCKED);
                assertThat(run(store).error())
                        .asString()
                        .contains(code, "the newest code does not fit", "no jar with this rule for release old");
            }
            node(OLD, store).advance(days(2));
            isDoneOnce(store);
        });
    }
}
