package kontor.testkit;

import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.words.Event;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Submission;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Locker;
import kontor.testkit.words.Tally;
import org.jspecify.annotations.Nullable;

/** A playground's life by chance: messages, crashes, loss, doubling, clocks that jump; then calm, until all is done. */
final class Simulation implements Witness {
    static final Instant START = Instant.parse("2026-11-02T09:00:00Z");
    static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(5, 2, 2, Duration.ofMinutes(30));
    private static final List<Event<Tally.Hit>> VERBS = List.of(
            $.Tally.hit,
            $.Tally.hit,
            $.Tally.hit,
            $.Tally.wondered,
            $.Tally.wondered,
            $.Tally.dozed,
            $.Tally.listened,
            $.Tally.listened,
            $.Tally.postponed,
            $.Tally.attempted,
            $.Tally.refused,
            $.Tally.sweep,
            $.Tally.toggled,
            $.Tally.claimed,
            $.Tally.housed,
            $.Tally.regretted,
            $.Tally.regretted,
            $.Tally.echoedLate);

    final Dice dice;
    final Model model;
    final Store store;
    final VirtualNode node;
    final List<Submission> submissions = new ArrayList<>();
    final Map<String, Integer> retries = new HashMap<>();
    final List<String> revived = new ArrayList<>();
    final Set<String> woken = new HashSet<>();
    private final Map<String, RunState> last = new HashMap<>();
    final Map<Long, List<Bell>> bells = new HashMap<>();
    private final SplittableRandom random;
    private final List<Long> listening = new ArrayList<>();
    private long number;

    /** When each message from outside was first submitted, and when it was written, in the true order. */
    final Map<String, Long> submitted = new HashMap<>();

    final Map<String, Long> written = new HashMap<>();
    /** The true time at which each message was written, and at which each run's last wait ended. */
    final Map<String, Instant> trueTimes = new HashMap<>();

    private long order;

    /** The stamp of each shard's last message from outside. */
    private final Map<Integer, Instant> stamps = new HashMap<>();

    /** The keys of the calls whose attempt the store has. */
    private final Set<String> attempts = new HashSet<>();

    /** The steps whose event the store has. */
    private final Set<StepKey> effects = new HashSet<>();

    final Transcript transcript = new Transcript();

    private final List<Event<Tally.Hit>> verbs;

    private boolean pauses;
    private boolean stalePauses;
    private boolean paused;

    /** Whether the node has started paused, so that no earlier attempt is under way. */
    private boolean still;

    Simulation(Model model, long seed) {
        this(model, seed, VERBS);
    }

    Simulation(Model model, long seed, List<Event<Tally.Hit>> verbs) {
        this.verbs = verbs;
        this.dice = new Dice(seed);
        this.random = dice.random().split();
        this.model = model;
        this.store = new MemoryStore(model, SHAPE.shards());
        this.node = new VirtualNode(SHAPE, model, store, this::outside, dice, this, START);
    }

    private com.fasterxml.jackson.databind.JsonNode outside(Call call) throws Exception {
        if (!dice.calmly() && random.nextInt(4) == 0) {
            throw new java.io.IOException("the outside world is out");
        }
        return call.request();
    }

    /** Lets the node be paused and resumed now and then. */
    Simulation withPauses() {
        pauses = true;
        return this;
    }

    /** Lets the node's lease on the pauses expire now and then. */
    Simulation withStalePauses() {
        stalePauses = true;
        return this;
    }

    void run() {
        // The schedule begins by the true time.
        node.advance(Duration.ofMinutes(9));
        int actions = 10 + random.nextInt(60);
        for (int i = 0; i < actions; i++) {
            act();
            if (verbs.equals(Sagas.BATCHED) && random.nextInt(4) == 0) {
                cancelSleepingBatchRun();
            }
            if (pauses && random.nextInt(8) == 0) {
                setPaused(!paused);
            }
            if (stalePauses) {
                node.setPausesStale(i + 1 < actions && random.nextInt(3) == 0);
            }
        }
        if (paused) {
            setPaused(false);
        }
        dice.calm();
        setClocks(Duration.ZERO);
        // A wait of three hours may have begun a day ahead.
        node.advanceTo(START.plus(Duration.ofHours(dice.clocksJump() ? 33 : 9)).plusSeconds(300));
    }

    private void setPaused(boolean next) {
        paused = next;
        boolean ofRules = random.nextBoolean();
        node.setPaused(next && !ofRules);
        node.setPaused(model.rules().stream().map(RuleModel::name).toList(), next && ofRules, null);
        still = next && !ofRules && random.nextBoolean();
        if (still) {
            node.crash();
        }
    }

    private void act() {
        switch (random.nextInt(24)) {
            case 0, 1 -> node.advance(Duration.ofSeconds(random.nextInt(600)));
            case 2 -> node.awaitIdle();
            case 3 -> again();
            case 4, 5 -> ring();
            case 6 -> operate();
            case 7 -> jump();
            case 8, 9, 10 ->
                submit("w" + number++, $.Locker.wanted, new Locker.Wish(subject(), "badge " + random.nextInt(5)));
            default -> submit();
        }
        node.work(random.nextInt(60));
    }

    private void jump() {
        if (!dice.clocksJump()) {
            return;
        }
        var offset = Duration.ofSeconds(List.of(-86_400, -4, 0, 4, 86_400).get(random.nextInt(5)));
        if (random.nextBoolean()) {
            setClocks(offset);
        } else {
            node.setClock(random.nextInt(SHAPE.shards()), offset);
        }
    }

    private void setClocks(Duration offset) {
        IntStream.range(0, SHAPE.shards()).forEach(shard -> node.setClock(shard, offset));
    }

    private String subject() {
        return "t" + random.nextInt(4);
    }

    private void submit() {
        var verb = verbs.get(random.nextInt(verbs.size()));
        var hit = new Tally.Hit(subject(), subject(), number++);
        if (verb == $.Tally.listened) {
            listening.add(hit.number());
        }
        submit("m" + hit.number(), verb, hit);
    }

    private <P> void submit(String id, Event<P> verb, P payload) {
        submitted.put(id, order++);
        var inbound =
                new Admission.Inbound(id, Message.EVENTS, verb.name(), null, node.now(), Json.of(payload), "", null);
        submissions.add(node.submit(Admission.admit(model, inbound)));
    }

    // Rings for a run that is listening, or for one that will be.
    private void ring() {
        var listener = listening.isEmpty() || random.nextInt(5) == 0
                ? number
                : listening.get(random.nextInt(listening.size()));
        var bell = new Bell("b" + number++, listener, random.nextInt(3) > 0);
        bells.computeIfAbsent(listener, _ -> new ArrayList<>()).add(bell);
        submit(bell.id(), $.Bell.rung, bell);
    }

    // The same message once more, as from a client that lost the answer; now and then with another body.
    private void again() {
        if (submissions.isEmpty()) {
            return;
        }
        var before = submissions.get(random.nextInt(submissions.size())).message();
        if (random.nextInt(3) == 0 && before.type().startsWith("Tally.")) {
            var other = new Tally.Hit(before.subject(), "other", 77);
            var inbound = new Admission.Inbound(
                    before.id(), before.source(), before.type(), null, node.now(), Json.of(other), "", null);
            submissions.add(node.submit(Admission.admit(model, inbound)));
        } else {
            submissions.add(node.submit(before));
        }
    }

    private void operate() {
        var runs = join(store.runs(null, null, 1_000, null)).items();
        if (!runs.isEmpty()) {
            var run = runs.get(random.nextInt(runs.size()));
            var operation = Operation.values()[random.nextInt(Operation.values().length)];
            if (operation == Operation.WAKE) {
                woken.add(run.id());
            }
            node.operate(run.id(), new OperationRecord(operation, null, node.now()).confirming(Gateway.Effects.REPEAT));
        }
    }

    private void cancelSleepingBatchRun() {
        var runs = join(store.runs(RunState.SLEEPING, "Sagas.pair", 1_000, null)).items().stream()
                .filter(run -> run.row() == null)
                .toList();
        if (!runs.isEmpty()) {
            node.operate(runs.get(random.nextInt(runs.size())).id(), Operation.CANCEL);
        }
    }

    boolean taken(Submission submission) {
        return submission.result() instanceof Result.Taken;
    }

    @Override
    public void called(Call call, com.fasterxml.jackson.databind.@Nullable JsonNode answer, Instant at) {
        assertThat(still).as("a call while the node is paused").isFalse();
        assertThat(attempts).as("calls whose attempt is durable").contains(call.key());
        transcript.called(call, answer, at);
    }

    @Override
    public void crashed(String where, Instant at) {
        transcript.crashed(where, at);
    }

    @Override
    public void wrote(Write write, Instant at) {
        transcript.wrote(write, at);
        assertThat(still && isWork(write))
                .as("work while the node is paused: %s", write)
                .isFalse();
        Write.entitiesOf(write).forEach(stored -> happened(stored.event()));
        if (write instanceof ShardRecord record) {
            for (var event : record.events()) {
                if (event instanceof ShardEvent.Moved(var run)) {
                    moved(run);
                } else if (event instanceof ShardEvent.Accepted(var message, var _)) {
                    stamped(record.shard(), message);
                    written.put(message.id(), order++);
                    trueTimes.put(message.id(), at);
                } else if (event instanceof ShardEvent.Stepped(var run, var steps)) {
                    steps.forEach(step -> stepped(run, step));
                } else if (event instanceof ShardEvent.AwaitingOver over) {
                    trueTimes.put(over.run(), at);
                }
            }
        }
    }

    private static boolean isWork(Write write) {
        return !Write.entitiesOf(write).isEmpty()
                || (write instanceof ShardRecord record
                        && record.events().stream().anyMatch(ShardEvent.Ticked.class::isInstance));
    }

    private void stamped(int shard, Message message) {
        // A run's message has the stamp of its sender.
        if (message.source().equals(Message.EVENTS)) {
            assertThat(message.accepted())
                    .as("the stamp of %s, and that of the message before it", message.id())
                    .isAfterOrEqualTo(stamps.getOrDefault(shard, Instant.MIN));
            stamps.put(shard, message.accepted());
        }
    }

    private void happened(EntityEvent event) {
        effects.add(event.key());
        var writer = join(store.run(event.key().run()));
        assertThat(writer)
                .as("the run of %s is durable no later than its event", event.key())
                .isPresent();
        // A retry looks for its step only among the events since its run began.
        assertThat(event.time())
                .as("the time of the event of %s", event.key())
                .isAfterOrEqualTo(writer.orElseThrow().run().startedAt());
    }

    private void stepped(String run, StepRecord step) {
        if (step.kind().equals("call")) {
            attempts.add(Ids.ofStep(run, step.index(), step.target()));
        } else if (alwaysWrites(step) && step.outcome() instanceof Outcome.Done) {
            assertThat(effects.contains(new StepKey(run, step.index(), step.hash())))
                    .as("step %s of %s is durable no sooner than its event", step.index(), run)
                    .isTrue();
        }
    }

    private static boolean alwaysWrites(StepRecord step) {
        return step.kind().equals("create")
                || (step.kind().equals("upsert") && step.target().startsWith("Tally/"));
    }

    private void moved(RunRecord run) {
        if (run.state() == RunState.RETRYING) {
            retries.merge(run.id(), 1, Integer::sum);
        }
        var before = last.put(run.id(), run.state());
        boolean losesLate = before == RunState.COMPLETED && Branches.NOT_NEEDED.equals(run.error());
        // A plain cancellation may be followed by one with undo, and then also reaches the children that it let
        // complete.
        boolean isUndoAsked =
                !run.operations().isEmpty() && run.operations().getLast().asked() == Operation.UNDO;
        boolean isUndoneLater = (run.rule().startsWith("Sagas.") || (before == RunState.CANCELLED && isUndoAsked))
                && run.error() != null
                && run.state() == RunState.RUNNING;
        if (((before == RunState.COMPLETED && !losesLate) || before == RunState.CANCELLED) && !isUndoneLater) {
            revived.add(run.id() + " of " + run.rule() + " was " + before + " and is " + run.state());
        }
    }

    @Override
    public void refused(Write write, String why, Instant at) {
        // Facts are created without a look, so that theirs may be refused.
        assertThat(write instanceof Stored stored && stored.noun().equals("Mark"))
                .as("a write breaks the order: %s", why)
                .isTrue();
        transcript.refused(write, why, at);
    }
}
