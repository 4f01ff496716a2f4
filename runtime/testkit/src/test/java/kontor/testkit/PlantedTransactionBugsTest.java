package kontor.testkit;

import static kontor.testkit.TransactionSimulationTest.SEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link TransactionSimulationTest} finds known bugs of the commit protocol and the joint log. */
@Tag("slow")
class PlantedTransactionBugsTest {
    private static final Path KERNEL = Path.of("../kernel/src/main/java/kontor/kernel");

    /** Where the search begins for a bug that few seeds find. It only saves time: all seeds are tried if need be. */
    private static final Map<Bug, Integer> FIRST_SEED = Map.of(
            Bug.PREPARE_IS_OVERTAKEN_BY_A_CREATE, 87,
            Bug.JOINT_WRITE_OVERTAKES_A_RECORD, 7,
            Bug.JOINT_LOSS_SPARES_LATER_GROUPS, 91,
            Bug.JOINT_LOSS_ENDS_NO_SHARD, 53);

    /** A source file, a text in it, and the text that replaces it. */
    enum Bug {
        PREPARE_LETS_OTHER_WRITES_PASS(
                "entity/EntityMachine", "(reservation == null || extendsReservation(steps.element()))", "true"),
        PREPARE_IS_NOT_STORED(
                "shard/entities/Participants",
                "out.event(new ShardEvent.FlowMoved(reservation.name(), reservation));",
                ""),
        PREPARE_WAITS_OUT_OF_ORDER("run/step/TransactionSteps", ".sorted(Participant.ORDER)", ""),
        PREPARE_GIVES_UP_ITS_UNIQUE_VALUE(
                "entity/EntityMachine", ".contains(valueOf(question))) {", ".contains(null)) {"),
        PREPARE_IS_OVERTAKEN_BY_A_CREATE("shard/NewEntities", "if (isInUse(key, request)) {", "if (false) {"),
        DECIDE_FORGETS_AN_OPEN_TRANSACTION("shard/entities/Coordinator", "!openIds.contains(id) && ", ""),
        DECIDE_IS_NOT_STORED(
                "shard/entities/Coordinator", "out.event(new ShardEvent.FlowMoved(decision.name(), decision));", ""),
        DECIDE_LETS_THE_RUN_CONTINUE("shard/lifecycle/Attempts", "!coordinator.holds(run)", "true"),
        APPLY_IS_NOT_RECOVERED(
                "shard/entities/Participants", "out.event(new ShardEvent.FlowMoved(commit.name(), commit));", ""),
        APPLY_STARTS_TRIGGERS_AT_ONCE(
                "shard/entities/Participants", "share != null && share.deferred.add(message)", "false"),
        JOINT_RECEIVER_DOES_NOT_DEPEND("shard/log/JointLog", "group.number == from.last", "false"),
        JOINT_WRITE_OVERTAKES_A_RECORD("shard/log/JointLog", "group.awaited.add(member);", ""),
        JOINT_LOSS_SPARES_LATER_GROUPS(
                "shard/log/JointLog", "group.number >= first.number", "group.number == first.number"),
        JOINT_LOSS_ENDS_NO_SHARD("shard/log/JointLog", "member.isLost = true", "member.isLost = false"),
        JOINT_EFFECTS_DO_NOT_WAIT("shard/log/JoinedDecisions", "decisions, member.last())", "decisions, 0)"),
        JOINT_READ_MISSES_ITS_CHANGE("shard/Incarnation", "!own.isDependent()", "true");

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
    void aPlantedBugIsFound(Bug bug, @TempDir Path folder) throws Exception {
        var scenario = bug == Bug.PREPARE_WAITS_OUT_OF_ORDER ? "rush" : "simulate";

        var found = new PlantedBug(KERNEL.resolve(bug.file + ".java"), bug.right, bug.wrong)
                .find(folder, TransactionSimulationTest.class, scenario, FIRST_SEED.getOrDefault(bug, 0), SEEDS);

        assertThat(found).hasMessageStartingWith("seed ");
    }
}
