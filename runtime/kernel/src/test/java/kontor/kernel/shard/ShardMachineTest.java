package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Drives the machine through every cell of {@link RunLifecycle}, against expectations of its own. */
class ShardMachineTest {
    static final class Shop implements Business {
        final Rule seen = on($.Item.seen, seen -> {});
    }

    private static final Model MODEL = Warehouse.model(Shop.class);
    private static final Duration NAP = Duration.ofHours(1);

    /** A way to act on a run, and the input that it stands for; null if it is no input of the lifecycle by itself. */
    private record Command(@Nullable Input input, Consumer<Case> action) {}

    private static final Map<String, Command> COMMANDS = commands();

    private static Map<String, Command> commands() {
        var commands = new LinkedHashMap<String, Command>();
        commands.put("record", new Command(null, Case::step));
        commands.put("sleep", new Command(Input.SLEEP, Case::sleep));
        commands.put("next", new Command(Input.WAIT, Case::next));
        commands.put("each", new Command(Input.WAIT, Case::each));
        commands.put("return", ending(Input.COMPLETE, new End.Returned(Json.of("done"))));
        commands.put("throw", ending(Input.BACK_OFF, new End.Threw("KON-5001", "oh")));
        commands.put("stop", ending(Input.FAIL, new End.Stopped("KON-5104", "too many steps")));
        commands.put("refuse", ending(Input.REFUSE, new End.Stopped("KON-2500", "no")));
        commands.put("unreach", ending(Input.BACK_OFF, new End.Unreachable("gone")));
        commands.put("block", ending(Input.BLOCK, new End.Blocked("KON-5102", "no code fits")));
        commands.put("stopped", new Command(null, Case::stopped));
        commands.put("early", new Command(null, one -> one.fixture.wake(one.run, Duration.ofMillis(1))));
        commands.put("due", new Command(Input.TIMER, one -> one.fixture.wake(one.run, NAP.multipliedBy(2))));
        commands.put("match", new Command(Input.ANSWER, Case::match));
        commands.put("deploy", new Command(Input.DEPLOY, Case::deploy));
        commands.put("crash", new Command(Input.RECOVER, Case::crash));
        commands.put("retry", new Command(Input.RETRY, one -> one.operate(Operation.RETRY)));
        commands.put("newest", new Command(Input.NEWEST, one -> one.operate(Operation.NEWEST)));
        commands.put("wake", new Command(Input.WAKE, one -> one.operate(Operation.WAKE)));
        commands.put("cancel", new Command(null, one -> one.operate(Operation.CANCEL)));
        commands.put("cancelStep", new Command(Input.CANCEL, Case::cancelAndStep));
        return commands;
    }

    private static Command ending(Input input, End end) {
        return new Command(input, one -> one.fixture.finish(one.run, end));
    }

    /** The column of a run that is blocked because its shard has no such rule. A crash or a deployment brings the rule back. */
    private static final String RULE_GONE = "ruleGone";

    /** The state after each command. A dash: the command is ignored or refused, and the state stays. */
    private static final String EXPECTED = """
            command     running    sleeping   waiting    blocked    retrying   completed  failed     refused    cancelled  ruleGone
            record      running    -          -          -          -          -          -          -          -          -
            sleep       sleeping   -          -          -          -          -          -          -          -          -
            next        waiting    -          -          -          -          -          -          -          -          -
            each        waiting    -          -          -          -          -          -          -          -          -
            return      completed  -          -          -          -          -          -          -          -          -
            throw       retrying   -          -          -          -          -          -          -          -          -
            stop        failed     -          -          -          -          -          -          -          -          -
            refuse      refused    -          -          -          -          -          -          -          -          -
            unreach     retrying   -          -          -          -          -          -          -          -          -
            block       blocked    -          -          -          -          -          -          -          -          -
            stopped     cancelled  -          -          -          -          -          -          -          -          -
            early       -          -          -          -          -          -          -          -          -          -
            due         -          running    running    -          running    -          -          -          -          -
            match       -          -          running    -          -          -          -          -          -          -
            deploy      -          -          -          running    -          -          -          -          -          running
            crash       running    -          -          running    -          -          -          -          -          running
            retry       -          -          -          running    running    -          running    running    -          blocked
            newest      -          sleeping   waiting    running    running    -          running    running    -          blocked
            wake        -          running    running    -          running    -          -          -          -          -
            cancel      running    cancelled  cancelled  cancelled  cancelled  -          cancelled  -          -          cancelled
            cancelStep  cancelled  cancelled  cancelled  cancelled  cancelled  -          cancelled  -          -          cancelled
            """;

    private record Cell(String before, String command, String after) {
        Command toCommand() {
            return Objects.requireNonNull(COMMANDS.get(command), command);
        }
    }

    static List<Cell> cells() {
        var rows = EXPECTED.lines().map(line -> List.of(line.split(" +"))).toList();
        var header = rows.getFirst();
        var cells = new ArrayList<Cell>();
        for (var row : rows.subList(1, rows.size())) {
            for (int i = 1; i < header.size(); i++) {
                cells.add(new Cell(header.get(i), row.getFirst(), row.get(i)));
            }
        }
        return cells;
    }

    @ParameterizedTest
    @MethodSource("cells")
    void everyCommandMovesARunAsExpectedAndAsTheLifecycleSays(Cell cell) {
        var ruleGone = cell.before().equals(RULE_GONE);
        var one = ruleGone
                ? Case.withoutRule()
                : new Case(RunState.valueOf(cell.before().toUpperCase(Locale.ROOT)));
        var before = one.fixture.state(one.run);
        var applies = !cell.after().equals("-");

        cell.toCommand().action().accept(one);

        var after = one.fixture.state(one.run);
        assertThat(after.word()).isEqualTo(applies ? cell.after() : before.word());
        assertThat(one.fixture.machine.isLive(one.run)).isEqualTo(after == RunState.RUNNING);
        if (one.answer != null) {
            assertThat(one.answer.refused() == null)
                    .as("the operation is accepted")
                    .isEqualTo(applies);
        }
        var input = cell.toCommand().input();
        if (input != null && !ruleGone) {
            assertThat(RunLifecycle.allows(before, input)).isEqualTo(applies);
            assertThat(RunLifecycle.next(before, input)).isEqualTo(after);
        }
    }

    @ParameterizedTest
    @EnumSource(Input.class)
    void everyCellOfTheLifecycleIsVisited(Input input) {
        var visited = cells().stream()
                .filter(cell -> cell.toCommand().input() == input)
                .map(Cell::before);

        assertThat(visited)
                .containsAll(Stream.of(RunState.values()).map(RunState::word).toList());
    }

    /** A run that has been brought into a state. */
    private static final class Case {
        ShardFixture fixture = new ShardFixture(MODEL, 0);
        final String run;

        /** The answer to the last operation. */
        Effect.@Nullable Operated answer;

        Case(RunState state) {
            fixture.submit(ShardFixture.seen("m1", "i1"));
            run = fixture.runIds().getFirst();
            switch (state) {
                case RUNNING -> {
                    // It is.
                }
                case SLEEPING -> sleep();
                case WAITING -> next();
                case RETRYING -> fixture.finish(run, new End.Threw("KON-5001", "oh"));
                case COMPLETED -> fixture.finish(run, new End.Returned(Json.of("done")));
                case FAILED -> fixture.finish(run, new End.Stopped("KON-5104", "too many steps"));
                case REFUSED -> fixture.finish(run, new End.Stopped("KON-2500", "no"));
                case CANCELLED -> stopped();
                case BLOCKED -> fixture.finish(run, new End.Blocked("KON-5102", "no code fits"));
            }
            assertThat(fixture.state(run)).isEqualTo(state);
        }

        static Case withoutRule() {
            var one = new Case(RunState.RUNNING);
            one.fixture = new ShardFixture(settings(), Warehouse.EMPTY, snapshot(one.fixture.active(one.run)));
            assertThat(one.fixture.state(one.run)).isEqualTo(RunState.BLOCKED);
            return one;
        }

        void step() {
            fixture.tell(new ShardCommand.Record(run, token(), ShardFixture.NOTHING));
        }

        void stopped() {
            fixture.tell(new ShardCommand.Cancelled(run, token(), ShardFixture.NOTHING));
        }

        void cancelAndStep() {
            operate(Operation.CANCEL);
            step();
        }

        void deploy() {
            fixture.deploy(MODEL);
            loadIfRequested();
        }

        long token() {
            return fixture.token(run);
        }

        void sleep() {
            fixture.suspend(run, new Suspension.Sleep(fixture.now.plus(NAP)), ShardFixture.open(0, "sleep", null));
        }

        void next() {
            var reason =
                    new Suspension.Next(0, "Item.moved", Map.of("item", "\"i1\""), fixture.now, fixture.now.plus(NAP));
            fixture.suspend(run, reason, ShardFixture.open(0, "next", "Item.moved"));
        }

        void each() {
            fixture.suspend(run, new Suspension.Each(0, "Item", Json.object()), ShardFixture.open(0, "each", "Item"));
        }

        // A match is only ever made for a step that waits; a match for another step is a late duplicate.
        void match() {
            var waits = fixture.state(run) == RunState.WAITING;
            fixture.tell(new ShardCommand.Matched(run, waits ? 0 : 9, ShardFixture.seen("m2", "i1")));
            loadIfRequested();
        }

        private void loadIfRequested() {
            if (fixture.last.effects().contains(new Effect.Load(run))) {
                fixture.tell(new ShardCommand.Loaded(fixture.active(run)));
            }
        }

        void operate(Operation operation) {
            fixture.tell(new ShardCommand.Operate(fixture.active(run), operation, "waiter"));
            answer = fixture.effects(Effect.Operated.class).findFirst().orElseThrow();
        }

        void crash() {
            fixture = new ShardFixture(settings(), MODEL, snapshot(fixture.active(run)));
        }

        private static Settings settings() {
            return new Settings(0, 8, 5, 3, 2);
        }

        private static ShardSnapshot snapshot(ActiveRun run) {
            return new ShardSnapshot(
                    0,
                    1,
                    List.of(run),
                    List.of(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of());
        }
    }

    // --- details of the transitions

    @Test
    void aRunThatWasExecutingStartsAsInterruptedWithItsOwnFingerprint() {
        var before = new Case(RunState.RUNNING);
        var run = before.fixture.run(before.run);
        var old = run.following(RunRelease.UNKNOWN, "another");
        var active = new ActiveRun(old, before.fixture.active(run.id()).message(), List.of());

        var fixture = new ShardFixture(Case.settings(), MODEL, Case.snapshot(active));

        assertThat(fixture.effects(Effect.Start.class)).singleElement().satisfies(start -> {
            assertThat(start.ticket().interrupted()).isTrue();
            assertThat(start.ticket().run().fingerprint()).isEqualTo("another");
        });
    }

    @Test
    void aRunThatWakesHasAttemptedNothingPastItsRecord() {
        var one = new Case(RunState.SLEEPING);
        one.fixture.wake(one.run, NAP.plusSeconds(1));

        assertThat(one.fixture.effects(Effect.Start.class)).singleElement().satisfies(start -> {
            assertThat(start.ticket().first())
                    .as("nothing past the record can have been tried")
                    .isTrue();
            assertThat(start.ticket().steps())
                    .singleElement()
                    .satisfies(step -> assertThat(step.outcome()).isNotNull());
        });
    }

    @Test
    void aRunThatWasExecutingWhenTheNodeDiedMayHaveAttemptedItsNextStep() {
        var one = new Case(RunState.RUNNING);
        one.crash();

        assertThat(one.fixture.effects(Effect.Start.class))
                .singleElement()
                .satisfies(start -> assertThat(start.ticket().first()).isFalse());
    }

    @ParameterizedTest
    @EnumSource(names = {"RUNNING", "RETRYING"})
    void aRestartIsNoAttempt(RunState state) {
        var one = new Case(state);
        for (int restarts = 0; restarts < 3; restarts++) {
            one.crash();
        }

        assertThat(one.fixture.run(one.run).attempts()).isEqualTo(1);
    }

    @Test
    void aRunIsReadOnceAtATimeSoThatNothingStaleStartsItAgain() {
        var one = new Case(RunState.WAITING);
        one.fixture.tell(new ShardCommand.Matched(one.run, 0, ShardFixture.seen("m2", "i1")));
        var asItWasRead = one.fixture.active(one.run);
        assertThat(one.fixture.effects(Effect.Load.class)).hasSize(1);

        one.fixture.tell(new ShardCommand.Matched(one.run, 0, ShardFixture.seen("m2", "i1")));
        assertThat(one.fixture.effects(Effect.Load.class))
                .as("it is being read")
                .isEmpty();
        one.fixture.tell(new ShardCommand.Loaded(asItWasRead));
        assertThat(one.fixture.effects(Effect.Load.class))
                .as("it may have changed in the meantime")
                .hasSize(1);
        one.fixture.tell(new ShardCommand.Loaded(one.fixture.active(one.run)));
        assertThat(one.fixture.effects(Effect.Start.class)).hasSize(1);

        one.fixture.finish(one.run, new End.Returned(Json.of("done")));
        one.fixture.tell(new ShardCommand.Loaded(asItWasRead));
        assertThat(one.fixture.effects(Effect.Start.class)).isEmpty();
        assertThat(one.fixture.state(one.run)).isEqualTo(RunState.COMPLETED);
    }
}
