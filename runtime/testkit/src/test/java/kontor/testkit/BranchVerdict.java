package kontor.testkit;

import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.where.Filter;
import kontor.testkit.words.Mark;

/** The invariants of the branches of {@link Forks}. */
final class BranchVerdict {
    private static final int ALL = 1_000_000;

    private final Simulation simulation;
    private final Map<String, List<String>> marks;

    BranchVerdict(Simulation simulation) {
        this.simulation = simulation;
        this.marks = join(simulation.store.rows("Mark", Filter.EVERY, List.of(), ALL, null)).items().stream()
                .map(row -> Objects.requireNonNull(Json.as(Json.of(row.entity().state()), Mark.class)))
                .collect(Collectors.groupingBy(Mark::about, Collectors.mapping(Mark::what, Collectors.toList())));
    }

    void check() {
        for (var run : join(simulation.store.runs(null, null, ALL, null)).items()) {
            if (run.rule().startsWith("Forks.")) {
                var steps = join(simulation.store.run(run.id())).orElseThrow().steps();
                outcomesAreThoseOfTheBranches(run, steps);
                marksAreRight(run, steps, marks.getOrDefault(run.id(), List.of()));
            }
        }
        new SagaVerdict(simulation.store, marks).check();
        assertThat(FlowPermitsTest.rowsOf(simulation.store, Simulation.SHAPE.shards()))
                .as("permits")
                .isEmpty();
    }

    private void outcomesAreThoseOfTheBranches(RunRecord parent, List<StepRecord> steps) {
        var completed = steps.stream()
                .filter(step -> StepKind.BRANCH.is(step) && step.outcome() instanceof Outcome.Done)
                .toList();
        assertThat(completed.stream().map(StepRecord::target))
                .as("results of %s", parent)
                .doesNotHaveDuplicates();
        for (var step : completed) {
            var branch = join(simulation.store.run(Branches.runOf(step)))
                    .orElseThrow()
                    .run();
            assertThat(branch.row()).isEqualTo(step.target());
            assertThat(Json.text(Json.of(Branches.outcome(branch))))
                    .as("the result of %s", branch)
                    .isEqualTo(Json.text(Json.of(step.outcome())));
        }
        if (parent.rule().equals("Forks.raced") && parent.row() == null && parent.state() == RunState.COMPLETED) {
            var winner = Branches.runOf(completed.getFirst());
            assertThat(marks.entrySet())
                    .as("the branches of %s that still hold something", parent)
                    .filteredOn(own ->
                            own.getValue().contains("held") && !own.getValue().contains("released"))
                    .map(own -> join(simulation.store.run(own.getKey()))
                            .orElseThrow()
                            .run())
                    .filteredOn(branch -> EachPage.parentOf(branch).equals(parent.id()) && !isCancelledByHand(branch))
                    .map(RunRecord::id)
                    .containsExactly(winner);
            assertThat(marks.get(parent.id()))
                    .containsExactly("won by " + completed.getFirst().target());
        }
    }

    private static void marksAreRight(RunRecord run, List<StepRecord> steps, List<String> own) {
        assertThat(own).as("marks of %s", run).doesNotContain("wrong");
        if (run.rule().equals("Forks.gathered")) {
            assertThat(own).as("marks of %s", run).doesNotHaveDuplicates();
            if (run.row() == null && run.state() == RunState.COMPLETED) {
                assertThat(own).as("marks of %s", run).containsExactly("right");
            }
        } else if (run.row() != null && !isCancelledByHand(run)) {
            long held = own.stream().filter("held"::equals).count()
                    - own.stream().filter("released"::equals).count();
            assertThat(held).as("held by %s", run).isEqualTo(run.state() == RunState.COMPLETED ? 1 : 0);
        }
    }

    private static boolean isCancelledByHand(RunRecord run) {
        return run.operations().stream().anyMatch(one -> one.operation() == Operation.CANCEL && one.by() == null);
    }
}
