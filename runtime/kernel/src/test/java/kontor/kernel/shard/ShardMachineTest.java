package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A run's life as a table: where it stands, what is told, where it stands then. */
class ShardMachineTest {
    static final class Shop implements Business {
        final Rule seen = on($.Item.seen, seen -> {});
    }

    private static final Model MODEL = Warehouse.model(Shop.class);
    private static final Duration NAP = Duration.ofHours(1);

    /** What is told to a run that is called {@code r}, by name. */
    private static final Map<String, Consumer<Case>> COMMANDS = commands();

    private static Map<String, Consumer<Case>> commands() {
        var commands = new LinkedHashMap<String, Consumer<Case>>();
        commands.put(
                "record", one -> one.fixture.tell(new ShardCommand.Record(one.run, one.token(), ShardFixture.NOTHING)));
        commands.put("sleep", one -> one.sleep());
        commands.put("next", one -> one.next());
        commands.put("each", one -> one.each());
        commands.put("return", one -> one.fixture.finish(one.run, new End.Returned(Json.of("done"))));
        commands.put("throw", one -> one.fixture.finish(one.run, new End.Threw("KON-5001", "oh")));
        commands.put("stop", one -> one.fixture.finish(one.run, new End.Stopped("KON-5104", "too many steps")));
        commands.put("refuse", one -> one.fixture.finish(one.run, new End.Stopped("KON-2500", "no")));
        commands.put("unreach", one -> one.fixture.finish(one.run, new End.Unreachable("gone")));
        commands.put(
                "stopped",
                one -> one.fixture.tell(new ShardCommand.Cancelled(one.run, one.token(), ShardFixture.NOTHING)));
        commands.put("early", one -> one.fixture.wake(one.run, Duration.ofMillis(1)));
        commands.put("due", one -> one.fixture.wake(one.run, NAP.multipliedBy(2)));
        commands.put("match", one -> one.match());
        commands.put("retry", one -> one.operate(Operation.RETRY));
        commands.put("wake", one -> one.operate(Operation.WAKE));
        commands.put("cancel", one -> one.operate(Operation.CANCEL));
        commands.put("crash", one -> one.crash());
        return commands;
    }

    private static final String TABLE = """
            state     | record    | sleep     | next      | each      | return    | throw     | stop      | refuse    | unreach   | stopped   | early     | due       | match     | retry     | wake      | cancel    | crash
            running   | running   | sleeping  | waiting   | waiting   | completed | retrying  | failed    | refused   | retrying  | cancelled | running   | running   | running   | running   | running   | running   | running
            sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | sleeping  | running   | sleeping  | sleeping  | running   | cancelled | sleeping
            waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | waiting   | running   | running   | waiting   | running   | cancelled | waiting
            blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | blocked   | cancelled | running
            retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | retrying  | running   | retrying  | running   | running   | cancelled | retrying
            completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed | completed
            failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | failed    | running   | failed    | cancelled | failed
            refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | refused   | running   | refused   | refused   | refused
            cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled | cancelled
            """;

    static Stream<Arguments> cells() {
        var rows = TABLE.lines().map(ShardMachineTest::cellsOf).toList();
        var cells = new ArrayList<Arguments>();
        for (var row : rows.subList(1, rows.size())) {
            for (int i = 1; i < row.size(); i++) {
                cells.add(Arguments.of(row.getFirst(), rows.getFirst().get(i), row.get(i)));
            }
        }
        return cells.stream();
    }

    private static List<String> cellsOf(String line) {
        return Arrays.stream(line.split("\\|")).map(String::strip).toList();
    }

    @ParameterizedTest(name = "a {0} run that is told {1} is {2}")
    @MethodSource("cells")
    void everyCommandMovesARunAsTheTableSays(String state, String command, String then) {
        var one = new Case(RunState.valueOf(state.toUpperCase(java.util.Locale.ROOT)));
        COMMANDS.get(command).accept(one);

        assertThat(one.fixture.state(one.run).word()).isEqualTo(then);
        if (!state.equals("running")) {
            assertThat(one.fixture.machine.isLive(one.run)).isEqualTo(then.equals("running"));
        }
    }

    @Test
    void everyStateMeetsEveryCommand() {
        var rows = TABLE.lines().map(ShardMachineTest::cellsOf).toList();

        assertThat(rows.getFirst().subList(1, rows.getFirst().size())).containsExactlyElementsOf(COMMANDS.keySet());
        assertThat(rows.subList(1, rows.size()))
                .extracting(List::getFirst)
                .containsExactlyElementsOf(
                        Arrays.stream(RunState.values()).map(RunState::word).toList());
        assertThat(rows).allMatch(row -> row.size() == rows.getFirst().size());
    }

    @Test
    void everyTransitionThatThereMayBeIsVisited() {
        Set<String> visited = new TreeSet<>();
        cells().map(Arguments::get)
                .filter(cell -> !cell[0].equals(cell[2]))
                .forEach(cell -> visited.add(cell[0] + " -> " + cell[2]));

        assertThat(visited)
                .containsExactly(
                        "blocked -> cancelled",
                        "blocked -> running",
                        "failed -> cancelled",
                        "failed -> running",
                        "refused -> running",
                        "retrying -> cancelled",
                        "retrying -> running",
                        "running -> cancelled",
                        "running -> completed",
                        "running -> failed",
                        "running -> refused",
                        "running -> retrying",
                        "running -> sleeping",
                        "running -> waiting",
                        "sleeping -> cancelled",
                        "sleeping -> running",
                        "waiting -> cancelled",
                        "waiting -> running");
    }

    /** A run that has come to a state. */
    private static final class Case {
        ShardFixture fixture = new ShardFixture(MODEL, 0);
        final String run;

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
                case CANCELLED -> fixture.tell(new ShardCommand.Cancelled(run, token(), ShardFixture.NOTHING));
                case BLOCKED -> fixture = new ShardFixture(settings(), Warehouse.EMPTY, snapshot(fixture.active(run)));
            }
            assertThat(fixture.state(run)).isEqualTo(state);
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

        // A match is only ever made for a step that waits; what comes for another step is a late duplicate.
        void match() {
            var waits = fixture.state(run) == RunState.WAITING;
            fixture.tell(new ShardCommand.Matched(run, waits ? 0 : 9, ShardFixture.seen("m2", "i1")));
            if (fixture.last.effects().contains(new Effect.Load(run))) {
                fixture.tell(new ShardCommand.Loaded(fixture.active(run)));
            }
        }

        void operate(Operation operation) {
            fixture.tell(new ShardCommand.Operate(fixture.active(run), operation, "waiter"));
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

    // --- what goes with it

    @Test
    void aRunThatWasAtWorkStartsAsInterruptedWithItsOwnFingerprint() {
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
    void aRunThatWakesHasTriedNothingPastItsRecord() {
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
    void aRunThatWasAtWorkWhenTheNodeDiedMayHaveTriedItsNextStep() {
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
                .as("it may have changed meanwhile")
                .hasSize(1);
        one.fixture.tell(new ShardCommand.Loaded(one.fixture.active(one.run)));
        assertThat(one.fixture.effects(Effect.Start.class)).hasSize(1);

        one.fixture.finish(one.run, new End.Returned(Json.of("done")));
        one.fixture.tell(new ShardCommand.Loaded(asItWasRead));
        assertThat(one.fixture.effects(Effect.Start.class)).isEmpty();
        assertThat(one.fixture.state(one.run)).isEqualTo(RunState.COMPLETED);
    }
}
