package kontor.testkit;

import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Point;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs that often change nothing, on a node whose requests are often later than their retries. */
@Tag("slow")
class LateRequestsTest {
    static final int SEEDS = 70;
    private static final Model MODEL = RehearsalModel.model(List.of(Switches.class));

    static final class Switches implements Business {
        final Rule set = on($.Tally.hit, hit -> {
                    undo(() -> db.upsert($.Slot, hit.other(), $.Slot.number.to(0L)));
                    switch ((int) hit.number()) {
                        case 0, 1 -> db.upsert($.Slot, hit.other(), $.Slot.number.to(hit.number()));
                        case 2 -> db.update($.Slot, hit.other(), $.Slot.number.to(2L));
                        default -> db.delete($.Slot, hit.other());
                    }
                })
                .timeout(seconds(40))
                .retry(Retry.never());

        final Rule hurried = on(
                        $.Tally.toggled, hit -> db.upsert($.Slot, hit.other(), $.Slot.number.to(hit.number() % 2)))
                .timeout(seconds(3));
    }

    @Test
    @Simulator
    void noRequestTakesEffectAfterALaterOneWasAnswered() {
        Seeds.first(SEEDS).forEach(LateRequestsTest::simulate);
    }

    static void simulate(long seed) {
        new Race(seed).play();
    }

    private static final class Race implements Chance, Witness {
        private final SplittableRandom random;
        private final boolean isCluster;
        private final MemoryStore store = new MemoryStore(MODEL, Simulation.SHAPE.shards());
        private final Map<String, Integer> lastAnswered = new HashMap<>();
        private final Set<StepKey> effects = new HashSet<>();
        private boolean isCalm;

        Race(long seed) {
            random = new SplittableRandom(seed);
            isCluster = seed % 4 != 0;
        }

        void play() {
            var node = new VirtualNode(Simulation.SHAPE, MODEL, store, Call::request, this, this, Simulation.START);
            for (int i = 0; i < 60; i++) {
                var verb = random.nextBoolean() ? $.Tally.hit : $.Tally.toggled;
                var hit = Json.of(new Tally.Hit("t" + random.nextInt(3), "t0", random.nextInt(4)));
                node.submit(Admission.admit(
                        MODEL,
                        new Admission.Inbound("m" + i, Message.EVENTS, verb.name(), null, node.now(), hit, "", null)));
                node.advance(Duration.ofSeconds(random.nextInt(10)));
                if (happens(0.1)) {
                    var operation = random.nextBoolean() ? Operation.CANCEL : Operation.UNDO;
                    runs(RunState.RETRYING).forEach(run -> node.operate(run.id(), operation));
                }
                if (happens(0.05)) {
                    node.setClock(
                            random.nextInt(Simulation.SHAPE.shards()), Duration.ofSeconds(random.nextInt(-90, 90)));
                }
            }
            isCalm = true;
            node.advance(Duration.ofMinutes(30));
            assertThat(runs(RunState.RETRYING))
                    .as("runs that cannot write under a wrong clock")
                    .isEmpty();
            assertThat(runs(RunState.RUNNING)).isEmpty();
            assertThat(effects).isNotEmpty();
        }

        private List<RunRecord> runs(RunState state) {
            return store.runs(state, null, 100, null)
                    .toCompletableFuture()
                    .join()
                    .items();
        }

        @Override
        public void wrote(Write write, Instant at) {
            Write.entitiesOf(write).forEach(this::check);
            if (write instanceof ShardRecord record) {
                for (var event : record.events()) {
                    if (event instanceof ShardEvent.Stepped(var run, var steps)) {
                        steps.stream()
                                .filter(step -> step.target().startsWith("Slot/") && step.outcome() != null)
                                .forEach(step -> lastAnswered.merge(run, step.index(), Math::max));
                    }
                }
            }
        }

        private void check(Stored stored) {
            var key = stored.event().key();
            assertThat(effects.add(key)).as("%s takes effect once", key).isTrue();
            assertThat(key.step())
                    .as("%s, and the last step of its run that was answered", key)
                    .isGreaterThan(lastAnswered.getOrDefault(key.run(), -1));
        }

        private boolean happens(double probability) {
            return !isCalm && random.nextDouble() < probability;
        }

        @Override
        public int next(int things) {
            return random.nextInt(things);
        }

        @Override
        public Duration delay() {
            return Duration.ofSeconds(happens(0.01) ? random.nextInt(50) : 0);
        }

        @Override
        public Duration transit() {
            return Duration.ofSeconds(happens(0.2) ? random.nextInt(60) : 0);
        }

        @Override
        public Fate fate(Point point) {
            return happens(0.03) ? Fate.SHARD_DIES : Fate.GOES_ON;
        }

        @Override
        public boolean isRemote() {
            return isCluster;
        }

        @Override
        public boolean passivates() {
            return happens(0.1);
        }
    }
}
