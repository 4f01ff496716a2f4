package kontor.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator finds known bugs of the kernel. */
@Tag("slow")
class PlantedBugsTest {
    private static final Path KERNEL = Path.of("../kernel/src/main/java/kontor/kernel");

    /** Where the search begins for a bug that few seeds find. It only saves time: all seeds of a build are tried if need be. */
    private static final Map<Bug, Integer> FIRST_SEED = Map.of(
            Bug.FORGOTTEN_STEP_KEY,
            105,
            Bug.TICK_NAMED_BY_THE_WALL_CLOCK,
            13,
            Bug.EVENT_DATED_BEFORE_ITS_RUN,
            13,
            Bug.ANSWER_THAT_LEAVES_TOO_EARLY,
            15,
            Bug.ENTITY_THAT_SURVIVES_ITS_FRONT,
            3,
            Bug.REFUSAL_THAT_DOES_NOT_END_THE_INCARNATION,
            11,
            Bug.STEP_OF_A_LOST_RUN,
            80,
            Bug.CREATED_BESIDE_ITS_ACTOR,
            71,
            Bug.STAMP_OF_THE_WALL_CLOCK,
            13);

    @TempDir
    Path folder;

    /** A source file, a text in it, and the text that replaces it. */
    enum Bug {
        ANSWER_BEFORE_ITS_WRITE(
                "entity/EntityMachine",
                "host.write(next);",
                "host.answer(replyTo(steps.element().caller()), EntityWrites.done(next.after())); host.write(next);"),
        FORGOTTEN_STEP_KEY(
                "entity/EntityMachine",
                "attempts.applied(event.key(), steps.element().request().first(), event.time());",
                ""),
        TICK_NAMED_BY_THE_WALL_CLOCK("shard/messages/Inbox", "tickId(rule, tick)", "tickId(rule, now)"),
        ROW_WITHOUT_ITS_VERSION(
                "entity/Entities", "new EntityState(version, created,", "new EntityState(state.version(), created,"),
        EFFECT_BEFORE_ITS_RECORD(
                "shard/ShardDriver",
                "host.write(record);",
                "release(decisions); phase = new Phase.Writing(record, new Out(), null); host.write(record);"),
        EVENT_DATED_BEFORE_ITS_RUN(
                "entity/EntityWrites", "now.isBefore(request.since()) ? request.since() : now", "now"),
        ANSWER_THAT_LEAVES_TOO_EARLY(
                "entity/EntityMachine", "caller instanceof Incarnation.Insider && neighbour == null", "true"),
        READ_THAT_DOES_NOT_WAIT(
                "shard/Incarnation", "durable().thenApply(_ -> store)", "CompletableFuture.completedStage(store)"),
        REFUSAL_THAT_DOES_NOT_END_THE_INCARNATION(
                "shard/ShardDriver",
                "!Store.lacksRoom(full)) {",
                "!Store.lacksRoom(full)) { sequence--; written(); if (true) return;"),
        ENTITY_THAT_SURVIVES_ITS_FRONT("shard/log/LogTail", "return over;", "return false;"),
        PLACE_GIVEN_TWICE("shard/ShardDriver", "host.retryLater();", "sequence--; host.retryLater();"),
        STEP_OF_A_LOST_RUN("shard/Incarnation", "insider.incarnation() == this", "true"),
        CREATED_BESIDE_ITS_ACTOR("shard/NewEntities", "reserved.remove(key);", ""),
        CREATED_WITHOUT_ITS_CLAIM("shard/NewEntities", "return claims;", "return List.of();"),
        CREATION_THAT_IS_ANSWERED_TOO_EARLY(
                "shard/Incarnation",
                "durableSoon().thenApply(_ -> answer)",
                "CompletableFuture.completedStage(answer)"),
        STAMP_OF_THE_WALL_CLOCK("message/LogicalClock", "last.plusNanos(1)", "wall"),
        SAGA_VISIT_LOST_IN_A_CRASH("shard/children/PageVisits", "open(visiting, out);", ""),
        SAGA_THAT_DOES_NOT_WAIT(
                "shard/lifecycle/JointUndoRuns",
                "visit.tried.add(run.id());",
                "visits.done(run.id(), visit, now, out);"),
        SAGA_FAILURE_THAT_IS_NOT_REPORTED("shard/lifecycle/JointUndoRuns", "undo.failed() + 1", "undo.failed()"),
        SAGA_WITH_ITS_FIRST_PAGE_ONLY("shard/children/EachSteps", "2 * next + 1", "1");

        final String file;
        final String right;
        final String wrong;

        Bug(String file, String right, String wrong) {
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void isFoundWithinTheSeedsOfABuild(Bug bug) throws Exception {
        var scenario = switch (bug) {
            case FORGOTTEN_STEP_KEY, STEP_OF_A_LOST_RUN -> "simulateOlderCallers";
            default -> bug.name().startsWith("SAGA_") ? "simulateSagas" : "simulate";
        };

        var found = new PlantedBug(KERNEL.resolve(bug.file + ".java"), bug.right, bug.wrong)
                .find(folder, SimulatorTest.class, scenario, FIRST_SEED.getOrDefault(bug, 0), SimulatorTest.SEEDS);

        assertThat(found).hasMessageStartingWith("seed ").hasCauseInstanceOf(AssertionError.class);
    }
}
