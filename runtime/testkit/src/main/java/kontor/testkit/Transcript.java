package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Stored;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.builtin.$;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;

/**
 * Everything that happened in a story, in order, with virtual times: a stable text, so that a story can be compared with
 * a golden file.
 */
public final class Transcript implements Witness {
    private static final int MAX_LINE = 240;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Set<String>> deleted = new HashMap<>();
    private final List<String> unpaid = new ArrayList<>();
    private final Set<String> undoing = new HashSet<>();
    private final Set<String> completedBuiltIns = new HashSet<>();
    private final Set<String> withErrors = new HashSet<>();
    private final Map<String, String> runsByCallKey = new HashMap<>();

    /**
     * One thing that happened.
     *
     * @param at null for a note
     * @param detailOf the run, or the key of its call, with which the line can be folded away
     */
    private record Line(
            @Nullable Instant at, String text, @Nullable String detailOf) {}

    Transcript() {}

    /** The lines. */
    public List<String> lines() {
        return withTimes(lines);
    }

    private static List<String> withTimes(List<Line> shown) {
        var result = new ArrayList<String>();
        Instant last = null;
        for (var line : shown) {
            if (line.at() instanceof Instant at && !at.equals(last)) {
                result.add(at.toString());
                last = at;
            }
            result.add(line.text());
        }
        return List.copyOf(result);
    }

    /** Returns the text for a failure, in which a built-in run that has completed without any error has only its last line. */
    String folded() {
        var shown = lines.stream().filter(line -> !isFolded(line)).toList();
        return String.join("\n", withTimes(shown)) + "\n"
                + (shown.size() == lines.size()
                        ? ""
                        : "note: the steps of completed built-in runs are left out; transcript() has them\n");
    }

    private boolean isFolded(Line line) {
        if (line.detailOf() == null) {
            return false;
        }
        var run = runsByCallKey.getOrDefault(line.detailOf(), line.detailOf());
        return completedBuiltIns.contains(run) && !withErrors.contains(run);
    }

    /** The whole text, one line for each thing that happened. */
    public String text() {
        return String.join("\n", lines()) + "\n";
    }

    @Override
    public String toString() {
        return text();
    }

    /** Ids of a noun's entities that were deleted at some time. */
    List<String> deleted(String noun) {
        return List.copyOf(deleted.getOrDefault(noun, Set.of()));
    }

    /** Adds a remark on the story as a whole. */
    void note(String text) {
        lines.add(new Line(null, "note: " + text, null));
    }

    /** Records that a customer has tried to pay in vain. */
    void unpaid(String text, Instant at) {
        unpaid.add(text);
        line(at, "UNPAID  " + text);
    }

    List<String> unpaid() {
        return List.copyOf(unpaid);
    }

    boolean hasBegunUndo(String run) {
        return undoing.contains(run);
    }

    private void line(Instant at, String text) {
        detail(null, at, text);
    }

    private void detail(@Nullable String of, Instant at, String text) {
        var one = "  " + text;
        lines.add(new Line(at, one.length() <= MAX_LINE ? one : one.substring(0, MAX_LINE - 1) + "…", of));
    }

    @Override
    public void crashed(String where, Instant at) {
        line(at, "CRASH " + where);
    }

    @Override
    public void refused(Write write, String why, Instant at) {
        line(at, "REFUSED " + why);
    }

    @Override
    public void called(Call call, @Nullable JsonNode answer, Instant at) {
        detail(
                call.key(),
                at,
                "call    " + call.connector() + "." + call.operation() + " " + Json.text(call.request()) + " -> "
                        + (answer == null ? "failed" : Json.text(answer)));
    }

    @Override
    public void wrote(Write write, Instant at) {
        switch (write) {
            case ShardRecord record -> record.events().forEach(event -> event(event, at));
            case Stored stored -> stored(stored, at);
            default -> throw new IllegalArgumentException("not a write: " + write);
        }
    }

    private void stored(Stored stored, Instant at) {
        var event = stored.event();
        if (event.kind() == EntityEvent.Kind.DELETED) {
            deleted.computeIfAbsent(stored.noun(), _ -> new TreeSet<>()).add(stored.id());
        }
        var by = event.cause() == null || event.cause().rule() == null
                ? ""
                : " by " + event.cause().rule();
        // What a built-in run does to a payment or a task is part of the story.
        var detailOf = stored.noun().equals($.Delivery.name()) ? event.key().run() : null;
        detail(
                detailOf,
                at,
                event.kind().word() + " " + stored.noun() + " " + stored.id() + " " + event.version() + " "
                        + Json.text(event.change()) + by);
        stored.caused().stream()
                .filter(Stored.Caused::pending)
                .forEach(caused -> message(detailOf, caused.message(), at));
    }

    private void message(@Nullable String detailOf, Message message, Instant at) {
        if (!message.type().equals(EachPage.TYPE)) {
            detail(
                    detailOf,
                    at,
                    "message " + message.type() + " of " + message.subject() + " " + Json.text(message.data()));
        }
    }

    private void event(ShardEvent event, Instant at) {
        switch (event) {
            case ShardEvent.Accepted(var message, var runs) -> {
                message(null, message, at);
                begin(runs, at);
            }
            case ShardEvent.EntityWritten(var stored) -> stored(stored, at);
            case ShardEvent.Dispatched(var _, var _, var runs) -> begin(runs, at);
            case ShardEvent.Stepped(var run, var steps) -> steps.forEach(step -> step(run, step, at));
            case ShardEvent.Answered(var run, var step, var outcome, var _) ->
                detail(run, at, "answer  " + name(run) + " step " + step + " -> " + brief(outcome));
            case ShardEvent.Moved(var run) -> moved(run, at);
            case ShardEvent.Delayed(var message, var due) ->
                line(at, "delayed " + message.type() + " until " + due + " " + Json.text(message.data()));
            case ShardEvent.Undelayed _,
                    ShardEvent.Cancelling _,
                    ShardEvent.Taken _,
                    ShardEvent.Posted _,
                    ShardEvent.Delivered _,
                    ShardEvent.Awaiting _,
                    ShardEvent.WaitFiled _,
                    ShardEvent.AwaitingOver _,
                    ShardEvent.EachMoved _,
                    ShardEvent.FlowMoved _,
                    ShardEvent.Ticked _,
                    ShardEvent.Scheduled _,
                    ShardEvent.Skipped _,
                    ShardEvent.Paused _ -> {
                // These describe the mechanics, not the business.
            }
        }
    }

    private void begin(List<RunRecord> runs, Instant at) {
        for (var run : runs) {
            names.put(run.id(), nameOf(run));
            detail(run.id(), at, "begin   " + name(run.id()));
        }
    }

    static String nameOf(RunRecord run) {
        return run.rule() + (run.row() == null ? "" : "[" + run.row() + "]");
    }

    private String name(String run) {
        return names.getOrDefault(run, run);
    }

    private void step(String run, StepRecord step, Instant at) {
        var how = step.outcome() == null ? "…" : brief(step.outcome());
        runsByCallKey.put(Ids.ofStep(run, step.index(), step.target()), run);
        if (StepKind.UNDOING.is(step)) {
            undoing.add(run);
        }
        if (step.outcome() instanceof Outcome.Refused) {
            withErrors.add(run);
        }
        detail(
                run,
                at,
                "step    " + name(run) + " " + step.index() + " " + step.kind() + " " + step.target() + " -> " + how);
    }

    private static String brief(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done(var value) -> Json.text(value);
            case Outcome.Refused(var code, var detail, var _) -> code + " " + detail;
        };
    }

    private void moved(RunRecord run, Instant at) {
        if (run.phase() == RunPhase.QUEUED && run.error() == null) {
            // Its start follows.
            return;
        }
        var more = switch (run.state()) {
            case SLEEPING, RETRYING, WAITING -> run.wakeAt() == null ? "" : " until " + run.wakeAt();
            case RUNNING, BLOCKED, COMPLETED, FAILED, REFUSED, CANCELLED -> "";
        };
        var error = run.error() == null || run.state() == RunState.COMPLETED ? "" : " " + brief(run.error());
        if (!error.isEmpty()) {
            withErrors.add(run.id());
        }
        boolean isCompleted = run.state() == RunState.COMPLETED;
        if (isCompleted && BusinessCode.isBuiltIn(run.rule())) {
            completedBuiltIns.add(run.id());
        }
        detail(isCompleted ? null : run.id(), at, run.state().word() + " " + name(run.id()) + more + error);
    }
}
