package kontor.kernel.shard;

import static kontor.kernel.shard.ShardFixture.START;
import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Stage;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;
import org.junit.jupiter.api.Test;

/** Recovers a run in each phase, and acts on it in each way. The shard must take exactly the transitions of the table. */
class TransitionTest {
    static final class Shop implements Business {
        final Rule seen = on($.Item.seen, _ -> {});
    }

    private static final Model MODEL = Warehouse.model(Shop.class);
    private static final String RUN = "r-1";
    private static final Duration NAP = Duration.ofMinutes(10);
    private static final StepRecord ASK = ShardFixture.open(9, "ask", null);

    private record Cell(RunPhase from, Transition by) {}

    /** What else the store has about the run. */
    private enum Kind {
        PLAIN,
        WITH_UNDO,
        BRANCH_WITH_UNDO,
        BATCH,
        WITHOUT_ITS_RULE,
        AT_A_GATE,
        ADMITTED,
        SUPERSEDED,
        WITH_A_FAULTY_KEY
    }

    private static final List<Consumer<ShardFixture>> ACTIONS = Stream.<Consumer<ShardFixture>>concat(
                    Stream.of(Operation.values())
                            .map(operation ->
                                    shard -> shard.tell(new ShardCommand.OperateRun(RUN, operation, null, "waiter"))),
                    Stream.of(
                            shard -> shard.wake(RUN, NAP.multipliedBy(2)),
                            shard -> shard.deploy(MODEL),
                            shard -> shard.finish(RUN, new End.Returned(Json.of("done"))),
                            shard -> shard.finish(RUN, new End.Threw("KON-5001", "oh")),
                            shard -> shard.finish(RUN, new End.Stopped("KON-5104", "too many steps")),
                            shard -> shard.finish(RUN, new End.Stopped("KON-2500", "no")),
                            shard -> shard.finish(RUN, new End.Blocked("KON-5102", "no code fits")),
                            shard -> shard.suspend(RUN, new Suspension.Sleep(START.plus(NAP))),
                            shard -> shard.suspend(RUN, new Suspension.Paused()),
                            shard -> shard.suspend(RUN, new Suspension.Reply(9), ASK),
                            shard -> shard.suspend(
                                    RUN, new Suspension.Reply(9), ASK.ended(new Outcome.Done(Json.of(1)), START)),
                            shard -> {
                                shard.tell(new ShardCommand.OperateRun(RUN, Operation.CANCEL, null, "waiter"));
                                shard.finish(RUN, new End.Returned(Json.of("done")));
                            },
                            shard -> {
                                shard.finish(RUN, new End.Blocked("KON-5102", "no code fits"));
                                shard.tell(new ShardCommand.OperateRun(RUN, Operation.UNDO, null, "waiter"));
                            },
                            shard -> signal(shard, new GateSignal.AwaitsParent(RUN, RUN, 0, 0, false)),
                            shard -> signal(
                                    shard,
                                    new GateSignal.Relay(
                                            RUN, List.of(), new OperationRecord(Operation.UNDO, null, START), RUN, 0))))
            .toList();

    @Test
    void everyTransitionOfTheTableIsTakenAndNoOther() {
        var taken = new HashSet<Cell>();
        for (var phase : RunPhase.values()) {
            for (var kind : Kind.values()) {
                if (isPossible(phase, kind)) {
                    ACTIONS.forEach(action -> {
                        taken.addAll(play(phase, kind, false, action));
                        taken.addAll(play(phase, kind, true, action));
                    });
                }
            }
        }

        assertThat(taken)
                .containsExactlyInAnyOrderElementsOf(Stream.of(Transition.values())
                        .flatMap(by -> Stream.of(RunPhase.values())
                                .filter(by::appliesTo)
                                .map(from -> new Cell(from, by)))
                        .toList());
    }

    private static boolean isPossible(RunPhase phase, Kind kind) {
        return switch (kind) {
            case AT_A_GATE -> phase.state() == RunState.RUNNING;
            case ADMITTED, SUPERSEDED, WITH_A_FAULTY_KEY -> phase == RunPhase.GATED;
            case WITH_UNDO -> phase != RunPhase.AWAITING_PARENT && phase != RunPhase.REFUSED;
            case BRANCH_WITH_UNDO -> phase != RunPhase.REFUSED;
            case PLAIN, BATCH, WITHOUT_ITS_RULE -> phase != RunPhase.AWAITING_PARENT;
        };
    }

    private static List<Cell> play(RunPhase phase, Kind kind, boolean isPaused, Consumer<ShardFixture> action) {
        var taken = new ArrayList<Cell>();
        var model = kind == Kind.WITHOUT_ITS_RULE ? Warehouse.EMPTY : MODEL;
        var shard =
                new ShardFixture(new ShardMachine.Settings(0, 1, 5, 3, 2), model, snapshot(phase, kind), machine -> {
                    machine.observe((from, by) -> taken.add(new Cell(from, by)));
                    if (isPaused) {
                        machine.pause();
                    }
                });
        answerReads(shard);
        action.accept(shard);
        answerReads(shard);

        var stored = shard.run(RUN).phase();
        var expected = taken.isEmpty()
                ? phase
                : taken.getLast().by().after(taken.getLast().from());
        assertThat(stored)
                .as("the phase of a %s run that was %s, after %s", kind, phase, taken)
                .isEqualTo(expected);
        assertThat(shard.machine.hasActiveRuns())
                .as("whether a run that is %s has a thread", stored)
                .isEqualTo(stored == RunPhase.EXECUTING);
        return taken;
    }

    private static void answerReads(ShardFixture shard) {
        while (shard.last.effects().contains(new Effect.Load(RUN))
                || shard.last.effects().contains(new Effect.LoadNow(RUN))) {
            shard.tell(new ShardCommand.Loaded(shard.active(RUN)));
        }
    }

    private static void signal(ShardFixture shard, GateSignal signal) {
        shard.tell(new ShardCommand.Deliver(0, List.of(new ShardSnapshot.Outgoing(0, 1, new Envelope.Flow(signal)))));
    }

    private static ShardSnapshot snapshot(RunPhase phase, Kind kind) {
        var message = ShardFixture.seen("m1", "i1");
        boolean isBranch = kind == Kind.BRANCH_WITH_UNDO;
        if (isBranch) {
            var page = new EachPage(
                    "r-0", 0, 0, 0, "Shop.seen", message, List.of(), START, null, null, List.of("0"), null, true, true);
            message = message.as(EachPage.TYPE, Wire.tree(page));
        }
        var accepted =
                RunRecord.accepted(RUN, 0, "Shop.seen", message, isBranch ? "0" : null, "1", START, RunRelease.of(""));
        var run = in(phase, accepted);
        var active = List.of(new ShardSnapshot.ActiveRun(run, message, steps(kind)));
        return new ShardSnapshot(
                0,
                1,
                active,
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                pass(run, kind),
                List.of());
    }

    private static RunRecord in(RunPhase phase, RunRecord run) {
        var state = phase.state();
        return switch (phase) {
            case QUEUED, GATED -> run.in(state).queuedAfter(PreviousAttempt.SUSPENDED);
            case EXECUTING, BLOCKED -> run.in(state);
            case SLEEPING, WAITING, RETRYING -> run.until(state, START.plus(NAP));
            case AWAITING_PARENT ->
                run.until(state, START.plus(NAP)).withError(new Outcome.Refused(Code.AWAITS_PARENT, "done"));
            case COMPLETED, FAILED, REFUSED, CANCELLED -> run.ended(state, START, null, null);
        };
    }

    private static List<StepRecord> steps(Kind kind) {
        if (kind == Kind.BATCH) {
            return List.of(BatchSteps.members(List.of(new GateSignal.Member(RUN, 0, Message.EVENTS, "m1")), START));
        }
        return kind == Kind.WITH_UNDO || kind == Kind.BRANCH_WITH_UNDO
                ? List.of(ShardFixture.open(0, Undo.REGISTERED, null).ended(new Outcome.Done(Json.of(null)), START))
                : List.of();
    }

    private static List<FlowRow> pass(RunRecord run, Kind kind) {
        var terms = new Pass.Terms("", 0, null, PreviousAttempt.SUSPENDED.wordAtGate(), false, false);
        var queued =
                Pass.queued(run, List.of(new Stage(GateId.turn(MODEL, run.rule(), run.subject()), 1, null)), 0, terms);
        return switch (kind) {
            case AT_A_GATE -> List.of(queued);
            case ADMITTED -> List.of(queued.holding(List.of(), Pass.Status.ADMITTED));
            case SUPERSEDED -> List.of(queued.ending(new Outcome.Done(Json.of(null))));
            case WITH_A_FAULTY_KEY -> List.of(queued.ending(new Outcome.Refused("KON-5001", "oh")));
            default -> List.of();
        };
    }
}
