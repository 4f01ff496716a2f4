package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.testkit.Playthrough.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Purse.Request;

/** The life of the {@link Bank} by chance: requests, operators, pauses and new releases, under the faults of {@link Dice}. */
final class BankSimulation {
    static final long RESERVE = 1_000_000;
    static final long START = 100;

    private static final Model FIRST = RehearsalModel.model(List.of(Bank.class, Old.Teller.class))
            .in(new Deployment("old", 1, Lineage.NONE, Map.of(), Set.of()));
    private static final Model SECOND = RehearsalModel.model(List.of(Bank.class, New.Teller.class))
            .in(new Deployment("new", 2, Lineage.NONE, Map.of("old", FIRST.rulesOf("Teller")), Set.of()));

    private static final List<Event<Request>> VERBS = List.of(
            $.Purse.paid,
            $.Purse.paid,
            $.Purse.paid,
            $.Purse.regretted,
            $.Purse.forked,
            $.Purse.hurried,
            $.Purse.filled,
            $.Purse.drained,
            $.Purse.audited,
            $.Purse.levelled,
            $.Purse.tagged,
            $.Purse.tagged,
            $.Purse.labelled,
            $.Purse.marked,
            $.Purse.marked);

    final MemoryStore store = new MemoryStore(FIRST, Simulation.SHAPE.shards());
    VirtualNode node;
    private final Dice dice;
    private final SplittableRandom random;
    private Model model = FIRST;
    private long number;

    interface Old {
        final class Teller implements Business {
            final Rule fee = on($.Purse.paid, request -> charge(request, 1));
        }
    }

    interface New {
        final class Teller implements Business {
            final Rule fee = on($.Purse.paid, request -> charge(request, 2));
        }
    }

    private static void charge(Request request, long cents) {
        db.atomically(tx -> {
            tx.update($.Purse, request.purses().getLast(), $.Purse.cents.minus(cents));
            tx.update($.Purse, "reserve", $.Purse.cents.plus(cents));
        });
    }

    /** Without {@code faults}, only the requests are left to chance, as in a rehearsal. */
    BankSimulation(long seed, boolean faults) {
        dice = new Dice(seed);
        random = dice.random().split();
        var opening = new VirtualNode(
                Simulation.SHAPE, FIRST, store, Witness.Call::request, Chance.NONE, Witness.NONE, Simulation.START);
        Bank.PURSES.forEach(id -> open(opening, id, START));
        open(opening, "reserve", RESERVE);
        opening.advance(Duration.ofSeconds(5));
        node = new VirtualNode(
                Simulation.SHAPE,
                FIRST,
                store,
                Witness.Call::request,
                faults ? dice : Chance.NONE,
                Witness.NONE,
                opening.now());
    }

    private static void open(VirtualNode opening, String id, long cents) {
        var data = Json.of(new Request(0, List.of(id), cents));
        opening.submit(Admission.admit(
                FIRST,
                new Admission.Inbound(id, Message.EVENTS, $.Purse.opened.name(), null, opening.now(), data, "", null)));
    }

    Model model() {
        return model;
    }

    void run() {
        for (int left = 15 + random.nextInt(45); left > 0; left--) {
            switch (random.nextInt(20)) {
                case 0 -> node.advance(Duration.ofSeconds(random.nextInt(40)));
                case 1, 2, 3 -> operate();
                case 4 -> pause(random.nextInt(4));
                case 5 -> deploy();
                default -> submit(VERBS.get(random.nextInt(VERBS.size())));
            }
            node.work(random.nextInt(60));
        }
        dice.calm();
        pause(0);
        node.advance(Duration.ofHours(3));
    }

    private void pause(int kind) {
        node.setPaused(kind == 1);
        node.setPausesStale(kind == 3);
        FIRST.rules().stream()
                .map(RuleModel::name)
                .collect(Collectors.partitioningBy(_ -> kind == 2 && random.nextBoolean()))
                .forEach((isPaused, rules) -> node.setPaused(rules, isPaused, null));
    }

    /** Submits many requests at once, and lets no time pass: a deadlock would end only by a timeout. */
    void rush() {
        for (int left = 40; left > 0; left--) {
            submit(List.of($.Purse.paid, $.Purse.audited, $.Purse.filled, $.Purse.forked)
                    .get(random.nextInt(4)));
        }
        node.awaitIdle();
    }

    private void deploy() {
        model = SECOND;
        node = node.successor(SECOND, store);
        node.keep("old", FIRST);
    }

    private void submit(Event<Request> verb) {
        var purses = new ArrayList<>(Bank.PURSES);
        Collections.shuffle(purses, random);
        var request = new Request(number++, purses.subList(0, 2 + random.nextInt(2)), 1 + random.nextInt(40));
        node.submit(Admission.admit(
                model,
                new Admission.Inbound(
                        "m" + request.number(),
                        Message.EVENTS,
                        verb.name(),
                        null,
                        node.now(),
                        Json.of(request),
                        "",
                        null)));
    }

    private void operate() {
        var runs = join(store.runs(null, null, 6, null)).items();
        if (!runs.isEmpty()) {
            var run = runs.get(random.nextInt(runs.size()));
            var operation = Operation.values()[random.nextInt(Operation.values().length)];
            node.operate(run.id(), new OperationRecord(operation, null, node.now()).confirming(Gateway.Effects.REPEAT));
        }
    }
}
