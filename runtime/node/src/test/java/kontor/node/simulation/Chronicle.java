package kontor.node.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;

/** Writes down what happens in a history, and notes what the store no longer shows at its end. */
final class Chronicle implements Witness {
    /** Less than the 30 seconds after which an asker stops waiting, and more than lost envelopes cost. */
    private static final Duration STALL = Duration.ofSeconds(25);

    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> tags = new HashMap<>();
    private final Map<String, Seen> runs = new LinkedHashMap<>();
    private final Set<String> revived = new HashSet<>();
    private final Map<String, String> stalls = new LinkedHashMap<>();

    private record Seen(RunRecord run, Instant since) {}

    void note(Instant at, String text) {
        lines.add("%8.1f %s".formatted(Duration.between(Site.START, at).toMillis() / 1000.0, text));
    }

    String text() {
        return String.join("\n", lines);
    }

    /** Whether an operator has retried the run after it had ended, which takes it out of its order. */
    boolean wasRevived(String run) {
        return revived.contains(run);
    }

    /** The runs of commands that stood at a gate while their asker was executing, each with the rule of its asker. */
    Map<String, String> stalls() {
        return stalls;
    }

    /** Continues with the runs of a restored store. */
    void restored(List<RunRecord> stored, Instant at) {
        runs.clear();
        stored.forEach(run -> runs.put(run.id(), new Seen(run, at)));
    }

    @Override
    public void crashed(String where, Instant at) {
        note(at, "CRASH " + where);
    }

    @Override
    public void refused(Write write, String why, Instant at) {
        note(at, "REFUSED " + why);
        // Only a new entity is written without a look. A shard would restart and make the same record again, for ever.
        if (write instanceof ShardRecord) {
            throw new IllegalStateException("the store has refused a record: " + why);
        }
    }

    @Override
    public void called(Call call, @Nullable JsonNode answer, Instant at) {
        if (call.connector().equals(Partners.CONNECTOR)) {
            note(at, "  call " + call.request().get("effects") + (answer == null ? " fails" : ""));
        } else if (call.connector().equals("step")) {
            note(at, "  step " + call.operation() + " " + (answer == null ? "fails" : answer.get("effects")));
        } else if (call.operation().equals("post")) {
            note(at, "  post " + call.request().get("event") + " " + (answer == null ? "" : answer.get("result")));
        }
    }

    @Override
    public void wrote(Write write, Instant at) {
        Write.entitiesOf(write).stream()
                .filter(stored -> stored.noun().equals("Ledger"))
                .forEach(stored ->
                        note(at, "  book " + last(stored.event().change().path("entries"))));
        if (write instanceof ShardRecord record) {
            record.events().forEach(event -> event(event, at));
        }
    }

    private static String last(JsonNode list) {
        return Json.text(list.path(list.size() - 1));
    }

    private void event(ShardEvent event, Instant at) {
        if (event instanceof ShardEvent.Accepted(var message, var started)) {
            tags.put(message.id(), message.data().path("tag").asText(message.id()));
            started.forEach(run -> moved(run, at));
        } else if (event instanceof ShardEvent.Moved(var run)) {
            moved(run, at);
        }
    }

    private void moved(RunRecord run, Instant at) {
        var before = runs.get(run.id());
        if (!run.rule().startsWith(Club.BUSINESS)
                || (before != null && before.run().state() == run.state())) {
            return;
        }
        runs.values().forEach(asked -> noteStall(asked, at));
        if (before != null && before.run().state().ended()) {
            revived.add(run.id());
        }
        runs.put(run.id(), new Seen(run, at));
        var subject = run.row() == null ? tags.get(run.message()) : "row " + run.row() + " of " + run.message();
        var error = run.error() == null ? "" : " " + run.error().code();
        var result = run.result() == null || run.result().isNull() ? "" : " " + run.result();
        note(
                at,
                "  %s %s %s %s %s%s%s"
                        .formatted(
                                run.id(),
                                run.release().id(),
                                run.rule(),
                                subject,
                                run.state().word(),
                                error,
                                result));
    }

    private void noteStall(Seen asked, Instant at) {
        var run = asked.run();
        if (run.state() != RunState.WAITING || !run.rule().endsWith(Release.NAMES.get(Release.ANSWERER))) {
            return;
        }
        // The id of a sent message is that of its run, and the step.
        var asker = runs.get(run.message().substring(0, run.message().lastIndexOf('.')));
        var since = at.minus(STALL);
        if (asker != null
                && asker.run().state() == RunState.RUNNING
                && asker.since().isBefore(since)
                && asked.since().isBefore(since)) {
            stalls.put(run.id(), asker.run().rule());
        }
    }
}
