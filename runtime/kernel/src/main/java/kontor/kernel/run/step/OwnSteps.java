package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.SecretParts;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.OwnCode.Ending;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.SecretResults;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepProgress;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.CallAttempts;
import kontor.kernel.run.replay.Excerpts;
import kontor.kernel.run.replay.RunJournal;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.KontorException;
import kontor.sdk.Refusal;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The steps that execute a business's own code. Only a recorded outcome reaches the rule: a failure ends the attempt without
 * passing through its code, so that no {@code catch} can take a path that a replay would not.
 */
public final class OwnSteps {
    /** The limit of a body if neither its step nor its rule has one. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);

    private static final int MAX_NAME = 200;
    private static final String KEY = "key";
    private static final String FAILURES = "failures";
    private static final String IN_DOUBT =
            ". It may have committed: the next attempt finds out, and writes nothing twice";

    private final RuleModel rule;
    private final RunHost host;
    private final Steps steps;
    private final RunJournal journal;

    public OwnSteps(RuleModel rule, RunHost host, Steps steps) {
        this.rule = rule;
        this.host = host;
        this.steps = steps;
        this.journal = steps.journal();
    }

    /** Takes a step. {@code body} is the author's lambda. Returns its result as a replay reads it, also the first time. */
    @SuppressWarnings("NullAway") // A body may return null.
    public <T> T take(OwnStep step, Object body, OwnCode.Work work, Class<T> type) {
        requireName(step);
        requireTimeout(step);
        // The hash covers kind and name. The record's request holds notes, which a replay does not compare.
        var before = journal.begin(
                step.kind(),
                step.name(),
                Json.object(),
                recorded -> steps.arguments().compare(recorded, body),
                earlier -> steps.arguments().areSame(earlier, body));
        var replaced = steps.replaced(step.name());

        var outcome = before != null && before.outcome() != null
                ? restored(before, before.outcome(), type)
                : attempt(step, body, work, before, replaced);
        steps.arguments().see(type);

        return switch (outcome) {
            case Done(var value) -> read(value, step, type);
            case Refused(var code, var reason, var _) when Code.REFUSED_BY_RULE.is(code) -> throw new Refusal(reason);
            case Refused refused -> throw refused.thrown();
        };
    }

    private Outcome restored(StepRecord step, Outcome outcome, Class<?> type) {
        return outcome instanceof Done(var value) ? new Done(journal.secrets().restored(step, type, value)) : outcome;
    }

    /** Reads a setting. One that cannot be read ends the attempt, so that a retry finds the corrected configuration. */
    public Outcome setting(String name, Class<?> type) {
        return steps.read(StepKind.SETTING, name, Json.object(), _ -> {
            try {
                return new Done(host.provisions().settings().read(name, type));
            } catch (KontorException e) {
                throw end(new End.Threw(e.code(), Excerpts.detail(e), StackTraces.here()));
            }
        });
    }

    private static void requireName(OwnStep step) {
        @Nullable String name = step.name();
        if (name == null
                || name.isBlank()
                || name.length() > MAX_NAME
                || name.codePoints().anyMatch(OwnSteps::isOdd)) {
            throw new KontorException(
                    Code.INVALID_STEP,
                    "a step is named " + Excerpts.brief(Json.text(Json.of(name))) + "; expected a name of 1 to "
                            + MAX_NAME + " characters on one line, such as \"crm\"");
        }
    }

    private static void requireTimeout(OwnStep step) {
        requirePositive(step, "timeout", step.policy().timeout());
        requirePositive(step, "heartbeat", step.heartbeat());
    }

    private static void requirePositive(OwnStep step, String what, @Nullable Duration time) {
        if (time != null && !time.isPositive()) {
            throw new KontorException(
                    Code.INVALID_STEP, step.title() + " has the " + what + " " + time + "; expected a positive one");
        }
    }

    private static boolean isOdd(int character) {
        return Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE;
    }

    private <T> @Nullable T read(JsonNode value, OwnStep step, Class<T> type) {
        if (type == Void.class) {
            return null;
        }
        var shape = new ResultShape(type);
        var translated = shape.translated(value, steps.code());
        journal.requireComplete(() -> shape.lacking(translated));
        try {
            return ResultChanges.read(value, translated, type, steps);
        } catch (KontorException e) {
            throw end(new End.Threw(
                    Code.BODY_MISFIT, "the recorded result of " + step.title() + ": " + Excerpts.detail(e)));
        }
    }

    /** The notes and times of a step's record. */
    private record Tried(
            String key,
            int failures,
            Instant began,
            int attempts,
            @Nullable String arguments,
            @Nullable JsonNode progress) {
        ObjectNode notes() {
            var notes = Json.object().put(KEY, key);
            if (arguments != null) {
                notes.put(StepArguments.MEMBER, arguments);
            }
            if (progress != null) {
                notes.set(StepProgress.MEMBER, progress);
            }
            return failures == 0 ? notes : notes.put(FAILURES, failures);
        }

        Tried failed() {
            return new Tried(key, failures + 1, began, attempts, arguments, progress);
        }

        /** A step that has got further has all its attempts again. */
        Tried at(@Nullable JsonNode position) {
            return Objects.equals(position, progress) ? this : new Tried(key, 0, began, attempts, arguments, position);
        }
    }

    private Outcome attempt(
            OwnStep step, Object body, OwnCode.Work work, @Nullable StepRecord before, @Nullable StepRecord replaced) {
        journal.lostSecrets().ifUsedBy(step.name(), body).ifPresent(journal::finish);
        var tried = new Tried(
                key(step, before == null ? replaced : before),
                before == null ? 0 : before.request().path(FAILURES).asInt(),
                before == null ? host.clock() : before.startedAt(),
                CallAttempts.attempts(before),
                steps.arguments().recorded(step.kind(), step.name(), body),
                before == null ? null : before.request().get(StepProgress.MEMBER));
        journal.addOpen(tried.notes(), tried.began(), tried.attempts());
        journal.flush();
        var given = host.provisions();
        var code = new OwnCode(
                step,
                work,
                steps.runId(),
                steps.code(),
                tried.key(),
                timeout(step),
                given.settings(),
                given.secrets(),
                given.resources(),
                steps.callerFiles(),
                tried.began());
        code.progress()
                .begin(
                        tried.progress(),
                        position -> journal.openRecord(tried.at(position).notes(), tried.began(), tried.attempts()));
        code.progress().endIf(journal.cancellation());
        // An attempt that is not counted as a failure was cut off, or has ended in doubt.
        code.doubt().set(step.kind() == StepKind.SQL && (replaced != null || tried.attempts() > tried.failures() + 1));
        return switch (journal.secrets().struck(execute(code))) {
            case Ending.Returned(var value) -> returned(step, value, tried, before != null || replaced != null);
            case Ending.Refused(var reason) -> recorded(new Refused(Code.REFUSED_BY_RULE, reason), tried);
            case Ending.Failed(var error, var detail, var trace)
            when code.doubt().get() -> throw end(new End.Threw(error, detail + IN_DOUBT, trace));
            case Ending.Failed failed ->
                failed(step, failed, tried.at(code.progress().position()).failed());
            case Ending.Faulty faulty ->
                throw end(new End.Stopped(faulty.code(), faulty.detail(), orHere(faulty.stackTrace())));
        };
    }

    private Ending execute(OwnCode code) {
        try {
            return host.execute(code);
        } catch (RunHost.CallHeld e) {
            throw journal.holdBeforeCall();
        }
    }

    private Outcome returned(OwnStep step, JsonNode value, Tried tried, boolean isRetry) {
        var shown = SecretParts.without(step.type(), value);
        var notes = tried.notes();
        notes.remove(StepProgress.MEMBER);
        // The retry of a transaction may find its result in the database, which has it without secrets.
        if (isRetry && step.kind() == StepKind.SQL && shown.equals(value)) {
            journal.lostSecrets().note(step.type(), value);
        } else if (journal.secrets().keep(journal.index(), tried.began(), tried.attempts(), step.type(), value)) {
            notes.put(SecretResults.MARK, true);
        }
        recorded(new Done(shown), notes, tried);
        return new Done(value);
    }

    private String key(OwnStep step, @Nullable StepRecord earlier) {
        return earlier != null && earlier.request().hasNonNull(KEY)
                ? earlier.request().get(KEY).asText()
                : Ids.ofStep(steps.runId(), journal.index(), step.kind().word() + " " + step.name());
    }

    private @Nullable Duration timeout(OwnStep step) {
        var own = step.policy().timeout();
        return own == null && step.heartbeat() == null && rule.options().timeout() == null ? DEFAULT_TIMEOUT : own;
    }

    private Outcome failed(OwnStep step, Ending.Failed failed, Tried tried) {
        var retry = step.policy().retry();
        var trace = orHere(failed.stackTrace());
        if (retry == null) {
            if (step.kind() == StepKind.SQL) {
                journal.addOpen(tried.notes(), tried.began(), tried.attempts());
            }
            throw end(new End.Threw(failed.code(), failed.detail(), trace));
        }
        if (tried.failures() >= retry.attempts()) {
            var attempts = tried.failures() == 1 ? "its only attempt" : tried.failures() + " attempts";
            return recorded(
                    new Refused(Code.STEP_GAVE_UP, "after " + attempts + ", " + failed.detail()).at(trace), tried);
        }
        journal.addOpen(tried.notes(), tried.began(), tried.attempts());
        throw end(new End.Postponed(failed.code(), failed.detail(), retry.pause(tried.failures()), trace));
    }

    // A body that has timed out has thrown nothing.
    private static @Nullable String orHere(@Nullable String stackTrace) {
        return stackTrace == null ? StackTraces.here() : stackTrace;
    }

    private Outcome recorded(Outcome outcome, Tried tried) {
        return recorded(outcome, tried.notes(), tried);
    }

    // At once: whatever the rule does next, no retry executes the body again.
    private Outcome recorded(Outcome outcome, JsonNode notes, Tried tried) {
        journal.addObserved(notes, outcome, tried.began(), tried.attempts());
        journal.flush();
        return outcome;
    }

    private IllegalStateException end(End end) {
        journal.finish(end);
        return new IllegalStateException("a finished run continued");
    }
}
