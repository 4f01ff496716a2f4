package kontor.node.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.Businesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A request of each {@link Workload} stays within its {@link Budget}. Requests are sent one at a time, so that they share no commit.
 * The counts and the statements of a request are written to {@code target/costs/STORE-WORKLOAD.txt}.
 */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
abstract class CostContract {
    /** The first requests create rows and start actors. */
    private static final int WARM_UP = 2;

    private static final int REQUESTS = 10;

    private final String store;

    CostContract(String store) {
        this.store = store;
    }

    /** Prepares an empty store, and returns the variables with which a node uses it. */
    abstract Map<String, String> open(Path folder);

    /** Returns the statements and round trips since the last call. */
    abstract List<Expense> take(Chores chores);

    /** Returns the size of all rows and index entries, except those that are only in transit or that chores write. */
    abstract long bytes(Stage stage) throws SQLException;

    @Test
    void theBenchmarksStayWithinTheirBudgets(@TempDir Path folder) throws Exception {
        check(
                folder,
                BenchSources.load(folder),
                Workload.TRACK,
                Workload.TRANSFER,
                Workload.SAGA,
                Workload.COMPENSATED);
    }

    @Test
    void aSignupStaysWithinItsBudget(@TempDir Path folder) throws Exception {
        check(folder, Businesses.of(List.of(AcmeAnalytics.class)), Workload.SIGNUP);
    }

    private void check(Path folder, Businesses businesses, Workload... workloads) throws IOException, SQLException {
        var objections = new ArrayList<String>();
        try (var stage = new Stage(folder, open(folder), businesses)) {
            for (var workload : workloads) {
                var budget = Budget.of(store, workload);
                objections.addAll(budget.objections(measure(stage, budget)));
            }
        }
        assertThat(objections)
                .withFailMessage("%s%nThe statements are in runtime/node/target/costs.", String.join("\n", objections))
                .isEmpty();
    }

    private Map<Cost, Long> measure(Stage stage, Budget budget) throws IOException, SQLException {
        var workload = budget.workload();
        stage.begin(workload);
        int played = 0;
        while (played < WARM_UP) {
            play(stage, workload, ++played);
        }
        long before = storedBytes(stage);
        var tally = new Tally();
        while (played < WARM_UP + REQUESTS) {
            tally.add(play(stage, workload, ++played));
        }
        long bytes = (storedBytes(stage) - before) / REQUESTS;
        while (played < workload.mostRequests && budget.isExceededBy(tally.counts())) {
            tally.add(play(stage, workload, ++played));
        }
        var counts = tally.counts();
        counts.put(Cost.BYTES, bytes);
        report(workload, counts + " after " + played + " requests", tally.transcript());
        return counts;
    }

    private List<Expense> play(Stage stage, Workload workload, int number) {
        var _ = take(workload.chores);
        long records = stage.figure("store_writes_total");
        long commits = stage.figure("store_commits_total");
        workload.play(stage, number);
        stage.settle();
        var expenses = new ArrayList<>(take(workload.chores));
        expenses.addAll(times(stage.figure("store_writes_total") - records, Cost.RECORDS));
        expenses.addAll(times(stage.figure("store_commits_total") - commits, Cost.COMMITS));
        return expenses;
    }

    private static List<Expense> times(long count, Cost cost) {
        return Collections.nCopies((int) count, new Expense(cost, ""));
    }

    private long storedBytes(Stage stage) throws SQLException {
        stage.commitTables();
        return bytes(stage);
    }

    private void report(Workload workload, String counts, List<String> transcript) throws IOException {
        var file = Files.createDirectories(Path.of("target/costs")).resolve(store + "-" + workload.label() + ".txt");
        Files.writeString(file, counts + "\n" + String.join("\n", transcript) + "\n");
    }
}
