package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Model;
import kontor.sdk.KontorException;
import kontor.sdk.Refusal;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.InsideStep;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a step that executes a business's own code. The host calls {@link #execute} on a thread of its own, so that it
 * can interrupt the body and give it up. Everything that leaves a body passes {@link #stored} or {@link #ending}.
 */
public final class OwnCode extends InsideStep {
    private static final int MAX_CAUSES = 20;

    private final OwnStep step;
    private final String run;
    private final Model code;
    private final String key;
    private final @Nullable Duration timeout;

    OwnCode(OwnStep step, String run, Model code, String key, @Nullable Duration timeout) {
        this.step = step;
        this.run = run;
        this.code = code;
        this.key = key;
        this.timeout = timeout;
    }

    /** The work of a kind of step. It returns what {@link #stored} has made of its result, in this attempt or an earlier one. */
    @FunctionalInterface
    public interface Work {
        JsonNode run(OwnCode attempt) throws Throwable;
    }

    /** How an attempt ends. */
    public sealed interface Ending {
        /** The body has returned. */
        record Returned(JsonNode value) implements Ending {}

        /** The body has refused. That is recorded, and the rule sees it. */
        record Refused(String reason) implements Ending {}

        /** Another attempt may succeed. */
        record Failed(String code, String detail) implements Ending {}

        /** The code is wrong, so that another attempt would only repeat its effect. The run fails. */
        record Faulty(String code, String detail) implements Ending {}
    }

    public StepKind kind() {
        return step.kind();
    }

    /** The step's name, which is the target of its record. */
    public String name() {
        return step.name();
    }

    /** The idempotency key. */
    public String key() {
        return key;
    }

    /** The release whose code is running. */
    public Model code() {
        return code;
    }

    /** The limit of this attempt; null if the rule's timeout ends it. */
    public @Nullable Duration timeout() {
        return timeout;
    }

    @Override
    public String run() {
        return run;
    }

    @Override
    public String title() {
        return step.title();
    }

    /** Executes the body on the calling thread, which must have no run. Throws nothing. */
    public Ending execute() {
        return execute(step.work());
    }

    private Ending execute(Work work) {
        enter();
        try {
            return new Ending.Returned(work.run(this));
        } catch (Throwable e) {
            return ending(e);
        } finally {
            leave();
        }
    }

    /** Executes a rehearsal's answer in place of the body. It may be anything whose JSON fits the step's class. */
    public Ending executeInstead(Callable<@Nullable Object> answer) {
        return execute(_ -> stored(StepResults.converted(answer.call(), step)));
    }

    /** Returns the ending of an attempt that the host has interrupted at its timeout. */
    public Ending timedOut() {
        return new Ending.Failed(
                Code.TIMED_OUT.id(), title() + " was at work for longer than its timeout of " + timeout);
    }

    /** Returns the JSON that is recorded for a body's result. Refused for good if it is too large, or cannot be read back. */
    public JsonNode stored(@Nullable Object result) {
        return StepResults.stored(result, step);
    }

    /** Turns what a body has thrown into the text that is recorded. */
    private Ending ending(Throwable thrown) {
        if (thrown instanceof Refusal refusal) {
            return new Ending.Refused(AttemptBody.detail(refusal));
        }
        var fault = fault(thrown);
        if (fault != null) {
            var detail = AttemptBody.detail(fault);
            return new Ending.Faulty(fault.code(), detail.contains(title()) ? detail : "in " + title() + ": " + detail);
        }
        var isRetried = thrown instanceof KontorException e && Code.fateOf(e.code()) == Code.Fate.RETRIED;
        return new Ending.Failed(
                isRetried ? ((KontorException) thrown).code() : Code.STEP_FAILED.id(),
                title() + " failed: " + Thrown.describe(thrown));
    }

    // A word that is refused on another thread arrives as the cause of that thread's failure.
    private static @Nullable KontorException fault(Throwable thrown) {
        try {
            return Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                    .limit(MAX_CAUSES)
                    .filter(KontorException.class::isInstance)
                    .map(KontorException.class::cast)
                    .filter(e -> Code.fateOf(e.code()) == Code.Fate.FINAL || Code.WORD_OUTSIDE_RULE.is(e.code()))
                    .findFirst()
                    .orElse(null);
        } catch (Throwable unreadable) {
            return null;
        }
    }
}
