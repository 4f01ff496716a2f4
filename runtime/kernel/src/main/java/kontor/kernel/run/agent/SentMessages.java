package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.entity.Triggers;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store;
import kontor.kernel.run.DelayedSend;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.sdk.builtin.$;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * The messages that an agent has sent, until their runs have ended. No answer says that, so a step looks at those runs in the
 * store before the next call is judged. It follows the messages that they send in turn, and the events of their writes.
 */
final class SentMessages {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Backoff BACKOFF = Backoff.ofMillis(5, 320);
    private static final Duration DISPATCH = Duration.ofSeconds(5);
    private static final int MAX_FOLLOWED = 50;

    private final RunHost host;
    private final Steps steps;
    private final boolean areTested;

    /** The verb of each message whose work may not be done. */
    private final Map<String, String> verbs = new LinkedHashMap<>();

    private JsonNode seen = Json.object();

    /** How far the work of a message has got, from the furthest. */
    enum Progress {
        /** Its runs have ended, or have had an effect and wait for something far off. */
        DONE,
        /** A run waits for something far off, such as an approval, before its first effect. */
        DEFERRED,
        /** A run is executing, is retried, or continues within moments. */
        BUSY
    }

    SentMessages(AgentPlan plan, RunHost host, Steps steps) {
        this.areTested = !plan.all(AgentPlan.Restriction.class).isEmpty();
        this.host = host;
        this.steps = steps;
    }

    void add(String message, String verb) {
        verbs.put(message, verb);
    }

    /** Whether the agent has a test or an approval for any of its calls. */
    boolean areTested() {
        return areTested;
    }

    /** Adds the command that the next step sends. Its rule may send further messages, which only a test needs to wait for. */
    void addCommand(String verb) {
        if (areTested) {
            add(steps.runId() + "." + steps.journal().next(), verb);
        }
    }

    /** Waits, for a limited time, until no message is busy. A run that an earlier release has executed past this point has no such step. */
    void await() {
        if (verbs.isEmpty() || steps.journal().continuesOtherThan(StepKind.SETTLED)) {
            return;
        }
        var messages = List.copyOf(verbs.keySet());
        // The messages leave with this record.
        if (steps.journal().recordedAt(steps.journal().next()) == null) {
            steps.journal().flush();
        }
        seen = Values.done(steps.read(StepKind.SETTLED, "", Json.object(), _ -> new Outcome.Done(poll(messages))));
        verbs.keySet().removeIf(message -> !seen.has(message));
    }

    /** Whether an effect that a test of this verb should count may be missing. */
    boolean isPendingFor(String verb) {
        return seen.properties().stream()
                .anyMatch(one ->
                        one.getValue().asText().equals(Progress.BUSY.name()) || verb.equals(verbs.get(one.getKey())));
    }

    private JsonNode poll(List<String> messages) {
        var waited = Duration.ZERO;
        for (int looks = 1; ; looks++) {
            var open = Json.object();
            boolean isBusy = false;
            for (var message : messages) {
                var progress = progressOf(message);
                isBusy |= progress == Progress.BUSY;
                if (progress != Progress.DONE) {
                    open.put(message, progress.name());
                }
            }
            if (!isBusy || waited.compareTo(PATIENCE) >= 0) {
                return open;
            }
            var pause = BACKOFF.pause(looks);
            host.pause(pause);
            waited = waited.plus(pause);
        }
    }

    /** A message to look at. Once the call has written an entity, a far-off wait is taken for a later matter, such as an expiry. */
    private record Lead(String source, String id, boolean followsWrite) {}

    private Progress progressOf(String first) {
        var worst = Progress.DONE;
        var leads = new ArrayDeque<>(List.of(new Lead(Message.RUNS, first, false)));
        for (int followed = 0; !leads.isEmpty() && followed < MAX_FOLLOWED; followed++) {
            var lead = leads.remove();
            var logged = host.await(host.store().message(lead.source, lead.id)).orElse(null);
            if (isOnItsWay(lead, logged)) {
                return Progress.BUSY;
            }
            for (var listed : logged == null ? List.<Store.RunBrief>of() : logged.runs()) {
                var found = host.await(host.store().run(listed.id())).orElse(null);
                var progress = found == null ? Progress.DONE : follow(found.run(), found.steps(), lead, leads);
                if (progress.compareTo(worst) > 0 && (progress == Progress.BUSY || !lead.followsWrite)) {
                    worst = progress;
                }
            }
        }
        return worst;
    }

    // The event of a write is stored with it, and gets its runs a moment later. One whose edge was not crossed is never
    // stored.
    private boolean isOnItsWay(Lead lead, Store.@Nullable LoggedMessage logged) {
        if (lead.source.equals(Message.RUNS)) {
            return logged == null;
        }
        return logged != null
                && logged.runs().isEmpty()
                && logged.message().time().plus(DISPATCH).isAfter(host.clock());
    }

    /** Returns the progress of a run, and adds the messages that it has caused. */
    private Progress follow(RunRecord run, List<StepRecord> done, Lead lead, Collection<Lead> leads) {
        var progress = progressOf(run, done);
        boolean hasWritten = done.stream().anyMatch(SentMessages::hasWritten);
        for (var step : done) {
            if (StepKind.SEND.is(step) && !isFarOff(step)) {
                leads.add(new Lead(Message.RUNS, run.id() + "." + step.index(), lead.followsWrite || hasWritten));
            } else if (StepKind.SEND.is(step) && progress == Progress.DONE) {
                progress = hasWritten ? progress : Progress.DEFERRED;
            } else if (step.outcome() instanceof Outcome.Done) {
                written(step).stream()
                        .flatMap(entity -> eventsOf(run, step, entity).stream())
                        .forEach(id -> leads.add(new Lead(Message.DB, id, true)));
            }
        }
        return progress;
    }

    private boolean isFarOff(StepRecord send) {
        return DelayedSend.of(send.request())
                .filter(delayed -> delayed.at().isAfter(host.clock().plus(PATIENCE)))
                .isPresent();
    }

    /** Returns the ids that the messages of a write would have, as far as rules listen to them. */
    private List<String> eventsOf(RunRecord run, StepRecord write, String entity) {
        var model = steps.code();
        var target = entity.split("/", 2);
        var noun = model.noun(target[0]);
        var types = noun == null ? List.<String>of() : Triggers.heard(model, noun);
        if (noun == null || target.length < 2 || types.isEmpty()) {
            return List.of();
        }
        long version = steps.current(noun, target[1]).version();
        return host
                .await(host.store().history(noun.name(), target[1], Math.max(0, version - MAX_FOLLOWED), MAX_FOLLOWED))
                .stream()
                .filter(event ->
                        event.key().run().equals(run.id()) && event.key().step() == write.index())
                .flatMap(event ->
                        types.stream().map(type -> Triggers.messageId(model, type, noun, target[1], event.version())))
                .toList();
    }

    private Progress progressOf(RunRecord run, List<StepRecord> done) {
        boolean isFarOff = switch (run.state()) {
            case SLEEPING, WAITING ->
                run.wakeAt() == null
                        ? done.stream().anyMatch(step -> StepKind.NEXT.is(step) && step.outcome() == null)
                        : run.wakeAt().isAfter(host.clock().plus(PATIENCE));
            case RUNNING, RETRYING, BLOCKED, COMPLETED, FAILED, REFUSED, CANCELLED -> false;
        };
        if (!isFarOff) {
            return run.state().ended() ? Progress.DONE : Progress.BUSY;
        }
        return done.stream().anyMatch(SentMessages::hasWritten) ? Progress.DONE : Progress.DEFERRED;
    }

    // The task of an approval is not yet the effect that is approved.
    private static boolean hasWritten(StepRecord step) {
        var targets = StepKind.TRANSACTION.is(step) ? written(step) : List.of(step.target());
        return step.outcome() instanceof Outcome.Done
                && (StepKind.ASK.is(step) || StepKind.of(step).repeated() == StepKind.Repeated.IF_REFUSED)
                && targets.stream().anyMatch(target -> !target.startsWith($.Task.name() + "/"));
    }

    private static List<String> written(StepRecord step) {
        return StepKind.of(step).written(step.target(), step.request());
    }
}
