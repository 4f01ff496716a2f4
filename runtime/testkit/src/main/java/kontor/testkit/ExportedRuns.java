package kontor.testkit;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.run.BranchPlan;
import kontor.kernel.run.Branches;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The lines of {@code kontor export}: open runs, and the rows that they will read. */
final class ExportedRuns {
    private final Model model;
    private final List<OpenRun> runs = new ArrayList<>();
    private final List<StoryEvent.Given> rows = new ArrayList<>();
    private @Nullable Instant time;

    ExportedRuns(Model model) {
        this.model = model;
    }

    /** Reads the runs that fit the model. Fails if one does not, unless its rule is among {@code staying}. */
    void read(Path file, List<String> staying) {
        var misfits = new TreeMap<String, Integer>();
        for (var line : lines(file)) {
            if (line.has("noun")) {
                row(line);
                continue;
            }
            var open = Wire.of(line, OpenRun.class);
            var rule = open.run().rule();
            time = Instant.parse(line.get("exportedAt").asText());
            if (isRehearsed(rule)) {

                var obstacle = DryRun.obstacle(model, open.atRest(), Thread::startVirtualThread)
                        .join();
                if (obstacle.isEmpty()) {
                    runs.add(open);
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

    private static List<JsonNode> lines(Path file) {
        // The parser recognises the encodings and byte order marks that shells and editors write.
        try (var lines = Json.ownMapper()
                .readerFor(JsonNode.class)
                .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .<JsonNode>readValues(file.toFile())) {
            var all = lines.readAll();
            if (!all.stream()
                    .allMatch(line ->
                            (line.has("noun") && line.has("state")) || (line.has("run") && line.has("exportedAt")))) {
                throw new IOException("a line is neither a run nor a row");
            }
            return all;
        } catch (IOException e) {
            throw new KontorException(
                    Code.EXPORT_FILE_UNUSABLE,
                    file.toAbsolutePath() + " cannot be read: " + e.getMessage()
                            + "; write it with kontor export --runs",
                    e);
        }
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

    /** When the runs were exported; null where there are none. */
    @Nullable
    Instant time() {
        return time;
    }

    /** Writes the runs into an empty store, all into its first shard. */
    void writeTo(Store store) {
        var events = new ArrayList<ShardEvent>();
        var byMessage = runs.stream()
                .collect(Collectors.groupingBy(
                        open -> open.message().identity(), LinkedHashMap::new, Collectors.toList()));
        byMessage
                .values()
                .forEach(some -> events.add(new ShardEvent.Accepted(
                        local(some.getFirst().message()),
                        some.stream().map(this::local).toList())));
        for (var open : runs) {
            events.add(new ShardEvent.Stepped(open.run().id(), open.steps()));
            openEach(open)
                    .ifPresent(each ->
                            events.add(new ShardEvent.EachMoved(open.run().id(), each.index(), lastPages(open, each))));
        }
        if (!events.isEmpty()) {
            Playthrough.join(store.write(new ShardRecord(0, 1, 1, events)));
        }
    }

    private static Optional<StepRecord> openEach(OpenRun open) {
        return open.steps().stream()
                .filter(step -> (StepKind.EACH.is(step) || Branches.begin(step)) && step.outcome() == null)
                .findFirst();
    }

    /** An {@code each} ends with the rows that are in the file. */
    private EachState lastPages(OpenRun parent, StepRecord each) {
        var pages = runs.stream()
                .map(open -> EachPage.in(open.message()))
                .filter(Objects::nonNull)
                .filter(page -> page.parent().equals(parent.run().id()) && page.step() == each.index())
                .map(EachPage::page)
                .distinct()
                .toList();
        if (Branches.begin(each)) {
            return branches(parent, each, pages);
        }
        return new EachState(each.target(), each.request(), null, true, 0, pages, 0, 0);
    }

    /** Branches go on with the items that have not begun. */
    private static EachState branches(OpenRun parent, StepRecord all, List<Integer> inFile) {
        var ended = parent.steps().stream()
                .filter(step -> step.index() > all.index() && StepKind.BRANCH.is(step))
                .toList();
        var items = ended.stream().map(step -> Integer.valueOf(step.target())).toList();
        var open = inFile.stream().filter(item -> !items.contains(item)).toList();
        int next = Stream.concat(items.stream(), open.stream()).reduce(-1, Math::max) + 1;
        long failed = ended.stream()
                .filter(step -> step.outcome() instanceof Outcome.Refused)
                .count();
        return EachState.of(BranchPlan.of(all), next, open, ended.size() - failed, failed);
    }

    private Message local(Message message) {
        var tree = (ObjectNode) Wire.tree(message);
        var replyTo = message.replyTo();
        if (replyTo != null && runs.stream().anyMatch(open -> open.run().id().equals(replyTo.run()))) {
            tree.withObjectProperty("replyTo").put("shard", 0);
        } else {
            tree.remove("replyTo");
        }
        if (message.type().equals(EachPage.TYPE)) {
            tree.withObjectProperty("data").put("shard", 0);
        }
        return Wire.of(tree, Message.class);
    }

    private RunRecord local(OpenRun open) {
        var run = Wire.of(((ObjectNode) Wire.tree(open.run())).put("shard", 0), RunRecord.class)
                .following(
                        RunRelease.of(model.release())
                                .forcing(open.run().release().forced()),
                        Objects.requireNonNull(model.rule(open.run().rule())).fingerprint());
        // A replay stores its wait again.
        return run.state() == RunState.WAITING && openEach(open).isEmpty()
                ? run.starting(run.attempts(), run.fingerprint())
                : run;
    }
}
