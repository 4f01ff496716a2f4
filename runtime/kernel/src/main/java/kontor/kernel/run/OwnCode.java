package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kontor.kernel.file.FileStore;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Model;
import kontor.kernel.model.SecretParts;
import kontor.kernel.provision.Resources;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;
import kontor.kernel.run.replay.Excerpts;
import kontor.kernel.run.replay.Values;
import kontor.kernel.run.step.FilesOfStep;
import kontor.kernel.run.step.OwnStep;
import kontor.kernel.run.step.StepResults;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.Refusal;
import kontor.sdk.Retry;
import kontor.sdk.spi.Causes;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.FileAccess;
import kontor.sdk.spi.InsideStep;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a step that executes a business's own code. The host calls {@link #execute} on a thread of its own, so that it
 * can interrupt the body and give it up. Everything that leaves a body passes {@link #stored} or {@link #ending}.
 */
public final class OwnCode extends InsideStep {
    private final OwnStep step;
    private final Work work;
    private final String run;
    private final Model code;
    private final String key;
    private final @Nullable Duration timeout;
    private final Settings settings;
    private final Secrets secrets;
    private final Set<String> secretsRead = ConcurrentHashMap.newKeySet();
    private final Resources.Lease resources;
    private final FileAccess files;
    private final Instant began;
    private final AtomicBoolean doubt = new AtomicBoolean();
    private @Nullable StepProgress progress;
    private Consumer<Runnable> stopper = Runnable::run;
    private volatile boolean interrupted;

    @ApiStatus.Internal
    public OwnCode(
            OwnStep step,
            Work work,
            String run,
            Model code,
            String key,
            @Nullable Duration timeout,
            Settings settings,
            Secrets secrets,
            Resources resources,
            FileStore files,
            Instant began) {
        this.began = began;
        this.settings = settings;
        this.secrets = secrets;
        this.resources = resources.lease(code);
        this.files = new FilesOfStep(files, key);
        this.step = step;
        this.work = work;
        this.run = run;
        this.code = code;
        this.key = key;
        this.timeout = timeout;
    }

    private JsonNode position(@Nullable Object value) {
        var asResult =
                new OwnStep(step.kind(), step.name(), step.policy(), value == null ? Object.class : value.getClass());
        return SecretParts.without(
                asResult.type(), StepResults.stored(value, asResult, json -> secrets.foundIn(json, secretsRead)));
    }

    /** What the body of a long step reports to. */
    @ApiStatus.Internal
    public synchronized StepProgress progress() {
        if (progress == null) {
            progress = new StepProgress(step.title(), this::position, this::isInterrupted);
        }
        return progress;
    }

    /** How often the body must report; null if it does not. */
    @ApiStatus.Internal
    public @Nullable Duration heartbeat() {
        return step.heartbeat();
    }

    /** Returns the ending of an attempt that the host has interrupted because it no longer reports. */
    @ApiStatus.Internal
    public Ending silent() {
        return new Ending.Failed(
                Code.HEARTBEAT_STOPPED.id(),
                title() + " has sent no heartbeat for " + step.heartbeat()
                        + ", and was interrupted. Call progress.save(...) or progress.beat() more often, or allow more time");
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
        record Failed(String code, String detail, @Nullable String stackTrace) implements Ending {
            public Failed(String code, String detail) {
                this(code, detail, null);
            }
        }

        /** The code is wrong, so that another attempt would only repeat its effect. The run fails. */
        record Faulty(String code, String detail, @Nullable String stackTrace) implements Ending {
            public Faulty(String code, String detail) {
                this(code, detail, null);
            }
        }
    }

    public StepKind kind() {
        return step.kind();
    }

    /** The step's name, which is the target of its record. */
    public String name() {
        return step.name();
    }

    /** The class of the step's result. */
    public Class<?> resultType() {
        return step.type();
    }

    /** The step's own retry policy; null if it has the rule's. */
    @ApiStatus.Internal
    public @Nullable Retry retry() {
        return step.policy().retry();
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

    /** The start of the step's first attempt. */
    public Instant began() {
        return began;
    }

    /** True while a transaction may have committed without its step knowing. Such a step does not give up. */
    public AtomicBoolean doubt() {
        return doubt;
    }

    /** Is called by the host, on a thread that may block, to stop the body. {@code interrupt} interrupts its thread. */
    public void interrupt(Runnable interrupt) {
        Consumer<Runnable> how;
        synchronized (this) {
            interrupted = true;
            how = stopper;
        }
        how.accept(interrupt);
    }

    /** Lets work that an interrupt would not stop cleanly decide when its thread is interrupted. */
    public synchronized void stopBy(Consumer<Runnable> how) throws InterruptedException {
        if (interrupted) {
            throw new InterruptedException();
        }
        stopper = how;
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    @Override
    public String run() {
        return run;
    }

    @Override
    public String title() {
        return step.title();
    }

    @Override
    public <T> T setting(String name, Class<T> type) {
        return Values.of(settings.read(name, type), type);
    }

    @Override
    public String secret(String name) {
        var value = secrets.read(name);
        secretsRead.add(name);
        return value;
    }

    @Override
    public <T> T resource(Object key, Opener<T> opener) {
        return resources.get(key, opener);
    }

    @Override
    public FileAccess fileAccess() {
        return files;
    }

    /** Executes the body on the calling thread, which must have no run. Throws nothing. */
    public Ending execute() {
        return execute(work);
    }

    private Ending execute(Work body) {
        enter();
        try (resources) {
            return new Ending.Returned(body.run(this));
        } catch (Throwable e) {
            return ending(e);
        } finally {
            leave();
        }
    }

    /** Executes a rehearsal's answer in place of the body. It may be anything whose JSON fits the step's class. */
    public Ending executeInstead(Callable<@Nullable Object> answer) {
        doubt.set(false);
        return execute(_ -> stored(StepResults.converted(answer.call(), step)));
    }

    /** Returns the ending of an attempt that the host has interrupted at its timeout. */
    public Ending timedOut() {
        return timedOutAfter(timeout);
    }

    /** Like {@link #timedOut}, for a limit that the host has set. */
    @ApiStatus.Internal
    public Ending timedOutAfter(@Nullable Duration limit) {
        return new Ending.Failed(
                Code.TIMED_OUT.id(),
                title() + " was at work for longer than its timeout of " + limit + ", and may have had its effect");
    }

    /** Returns the JSON that is recorded for a body's result. Refused for good if it is too large, holds a secret, or cannot be read back. */
    public JsonNode stored(@Nullable Object result) {
        return StepResults.stored(result, step, json -> secrets.foundIn(json, secretsRead));
    }

    /** Returns a result without its secret components, as it is recorded. */
    public JsonNode withoutSecrets(JsonNode result) {
        return SecretParts.without(step.type(), result);
    }

    /** Turns what a body has thrown into the text that is recorded. */
    private Ending ending(Throwable thrown) {
        if (thrown instanceof Refusal refusal) {
            return new Ending.Refused(Excerpts.detail(refusal, secrets));
        }
        var trace = StackTraces.of(thrown, secrets::struck);
        var fault = fault(thrown);
        if (fault != null) {
            var detail = Excerpts.detail(fault, secrets);
            return new Ending.Faulty(
                    fault.code(), detail.contains(title()) ? detail : "in " + title() + ": " + detail, trace);
        }
        var isRetried = thrown instanceof KontorException e && Code.fateOf(e.code()) == Code.Fate.RETRIED;
        return new Ending.Failed(
                isRetried ? ((KontorException) thrown).code() : Code.STEP_FAILED.id(),
                title() + " failed: " + Thrown.describeWithCause(thrown, secrets::struck),
                trace);
    }

    // A word that is refused on another thread arrives as the cause of that thread's failure.
    private static @Nullable KontorException fault(Throwable thrown) {
        try {
            return Causes.of(thrown)
                    .filter(KontorException.class::isInstance)
                    .map(KontorException.class::cast)
                    .filter(e -> Code.fateOf(e.code()) == Code.Fate.FINAL
                            || Code.WORD_OUTSIDE_RULE.is(e.code())
                            || Code.FILE_OF_OTHER_CALLER.is(e.code()))
                    .findFirst()
                    .orElse(null);
        } catch (Throwable unreadable) {
            return null;
        }
    }
}
