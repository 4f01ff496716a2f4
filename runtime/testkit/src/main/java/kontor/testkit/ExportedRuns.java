package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Rereading;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardRecord;
import kontor.testkit.virtual.OpenRuns;
import org.jspecify.annotations.Nullable;

/** The lines of {@code kontor export}: runs, and the rows that they will read. */
final class ExportedRuns {
    private final Model model;
    private final RehearsalProvisions provisions;
    private final List<OpenRun> runs = new ArrayList<>();
    private final List<StoryEvent.Given> rows = new ArrayList<>();
    /** The runs from {@code export --run} that are retried after an error, as they were recorded. */
    private final List<OpenRun> failed = new ArrayList<>();

    private @Nullable Instant time;

    ExportedRuns(Model model, RehearsalProvisions provisions) {
        this.provisions = provisions;
        this.model = model;
    }

    /** Reads the runs that fit the model. Fails if one does not, unless its rule is among {@code staying}. */
    void read(Path file, List<String> staying) {
        var misfits = new TreeMap<String, Integer>();
        var export = new ExportFile(file, provisions.files);
        boolean isOfOneRun = !export.asked().isEmpty();
        export.rows().forEach(this::row);
        time = export.time() == null ? time : export.time();
        for (var recorded : export.runs()) {
            var whole = export.withParents(recorded);
            var open = isOfOneRun ? retried(whole, Objects.requireNonNull(time)) : whole;
            var rule = open.run().rule();
            if (isRehearsed(rule) && !open.run().state().ended()) {
                var obstacle = isOfOneRun
                        ? obstacle(whole, open)
                        : DryRun.obstacle(model, open.atRest(), Thread::startVirtualThread)
                                .join();
                if (obstacle.isEmpty()) {
                    runs.add(open);
                    if (isOfOneRun && whole.run().error() != null) {
                        failed.add(whole);
                    }
                } else if (!staying.contains(rule)) {
                    misfits.merge(rule + ": " + obstacle.get(), 1, Integer::sum);
                }
            }
        }
        if (!misfits.isEmpty()) {
            throw new AssertionError("runs in " + file + " would stay with their own release:\n"
                    + misfits.entrySet().stream()
                            .map(one -> one.getValue() + " of " + one.getKey() + "\n")
                            .collect(Collectors.joining())
                    + "Where that is meant, name their rules: resuming(file, \"Business.rule\")");
        }
    }

    // Unlike a dry run, this replay has the exported files.
    private Optional<String> obstacle(OpenRun recorded, OpenRun retried) {
        var keys = RunReplay.failureOfKeys(model, recorded);
        if (keys != null) {
            throw new AssertionError(
                    "run " + recorded.run().id() + " fails with " + keys.code() + ": " + keys.detail());
        }
        return provisions.during(provided -> RecordedAttempt.of(model, retried, provided, _ -> false))
                        instanceof RecordedAttempt.Stop.Differs differs
                ? Optional.of(differs.reason())
                : Optional.empty();
    }

    /** Returns a run that has failed, or waits for its next attempt, as {@code kontor retry} continues it, and any other run unchanged. */
    private static OpenRun retried(OpenRun open, Instant now) {
        var run = open.run();
        if (run.state() == RunState.RETRYING) {
            return new OpenRun(run.starting(run.attempts() + 1, run.fingerprint()), open.message(), open.steps());
        }
        if (run.state() != RunState.FAILED && run.state() != RunState.REFUSED) {
            return open;
        }
        var steps = new TreeMap<Integer, StepRecord>();
        Stream.concat(open.steps().stream(), Rereading.forget(open.steps(), now).stream())
                .forEach(step -> steps.put(step.index(), step));
        return new OpenRun(
                run.starting(1, run.fingerprint()).withError(null), open.message(), List.copyOf(steps.values()));
    }

    private boolean isRehearsed(String rule) {
        var business = rule.substring(0, rule.indexOf('.') + 1);
        return model.rule(rule) != null
                || model.rules().stream().anyMatch(one -> one.name().startsWith(business));
    }

    private void row(JsonNode line) {
        var noun = model.noun(line.get("noun").asText());
        if (noun != null) {
            rows.add(new StoryEvent.Given(
                    noun.noun(),
                    Objects.requireNonNull(Json.as(
                            Translation.value(noun.shape(), line.get("state")),
                            noun.noun().type()))));
        }
    }

    List<StoryEvent.Given> rows() {
        return rows;
    }

    /** Whether a retried run had failed in the step of this name. */
    boolean hadFailedIn(String step) {
        return failed.stream()
                .anyMatch(open -> !open.steps().isEmpty()
                        && open.steps().getLast().target().equals(step)
                        && !(open.steps().getLast().outcome() instanceof Outcome.Done));
    }

    /** Describes the runs of a story that have not failed, and yet leave it open whether the failure of a retried run is fixed. */
    List<String> inconclusive(List<RunRecord> all) {
        var found = new ArrayList<String>();
        for (var run : failed.isEmpty() ? List.<RunRecord>of() : all) {
            if (run.state() == RunState.RETRYING && run.error() != null) {
                found.add(run.error().code() + " " + run.error().detail() + " in " + run.rule()
                        + ", which is still retrying");
            } else if (run.row() != null
                    && Json.of(run.result()).path("skipped").asBoolean()
                    && failed.stream().anyMatch(open -> open.run().id().equals(run.id()))) {
                found.add(
                        run.rule() + " has skipped the row '" + run.row()
                                + "', which is absent or no longer matches; export its noun too, or provide it with given(...)");
            }
        }
        return found;
    }

    /** When the runs were exported; null where there are none. */
    @Nullable
    Instant time() {
        return time;
    }

    /** Writes the runs into an empty store, all into its first shard. */
    void writeTo(Store store) {
        var events = new OpenRuns(
                        runs.stream()
                                .map(open -> OpenRuns.following(model, open))
                                .toList(),
                        Map.of())
                .events();
        if (!events.isEmpty()) {
            Playthrough.join(store.write(new ShardRecord(0, 1, 1, events)));
        }
    }
}
