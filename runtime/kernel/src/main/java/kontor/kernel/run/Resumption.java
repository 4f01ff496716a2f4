package kontor.kernel.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.Names;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.replay.EachLevels;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Chooses the code with which a run continues: the newest if the recorded steps fit it, otherwise that of the run's own
 * release. Nothing may be thrown through an author's code, so the second choice is called from within the first, on the
 * same thread.
 */
public final class Resumption implements Trial {
    private final Ticket ticket;
    private final RunHost host;
    private final RunRecord run;
    private final Model newest;

    private Resumption(Ticket ticket, RunHost host) {
        this.ticket = ticket;
        this.host = host;
        this.run = ticket.run();
        this.newest = host.model();
    }

    /** Runs an attempt on the calling thread. Never returns. */
    public static void execute(Ticket ticket, RunHost host) {
        EachLevels.requireStillNeeded(ticket, host);
        var rule = host.model().rule(ticket.run().rule());
        if (rule != null && rule.flow().collect() != null) {
            StaleRetry.endIfOvertaken(ticket, rule, host);
        }
        if (rule != null && follows(ticket.run(), host.model())) {
            KernelRun.execute(ticket, rule, host);
        } else {
            var resumption = new Resumption(ticket, host);
            LostMessages.obstacle(ticket, host).ifPresent(resumption::differs);
            tryNewest(ticket, host, resumption);
        }
    }

    /** Whether a run already follows this code. The fingerprint alone is not enough: it covers neither records nor libraries. */
    public static boolean follows(RunRecord run, Model model) {
        return run.release().id().equals(model.release())
                && run.release().stays() == null
                && hasFingerprint(run, model);
    }

    private static boolean hasFingerprint(RunRecord run, Model model) {
        var rule = model.rule(run.rule());
        return rule != null && rule.fingerprint().equals(run.fingerprint());
    }

    // No release retains the built-in rules. They keep the steps of their earlier versions instead.
    private static boolean hasSameSteps(RunRecord run, Model model) {
        return hasFingerprint(run, model) || run.rule().startsWith(Names.BUILT_IN_RULES);
    }

    static void tryNewest(Ticket ticket, RunHost host, Trial trial) {
        var model = host.model();
        var run = ticket.run();
        var rule = model.rule(run.rule());
        if (BatchSteps.leaderOf(ticket.steps()) != null) {
            // The member of a batch executes no code.
            trial.fits();
        } else if (rule == null) {
            trial.differs("the rule is gone");
        }
        // Other code might number the step differently, and so repeat it.
        else if (mayHaveUnrecordedEffect(ticket) && (model.keptRuleOf(run) != null || !hasSameSteps(run, model))) {
            trial.differs("it was at work, and a step that is not recorded may have taken effect");
        } else {
            EarlierMessages.obstacle(ticket, model).ifPresent(trial::differs);
            KernelRun.execute(ticket, rule, model, host, trial);
        }
    }

    // The outcome of a business's own code is recorded before anything follows it, and so are the payloads of a batch.
    // A run that was cut off before one of these has done no more.
    private static boolean mayHaveUnrecordedEffect(Ticket ticket) {
        var steps = ticket.steps();
        var last = steps.isEmpty() ? null : steps.getLast();
        boolean isInOwnCode =
                last != null && last.outcome() == null && StepKind.of(last).isOwnCode();
        return ticket.interrupted() && !isInOwnCode && !BatchSteps.hasOnlyJoined(steps);
    }

    @Override
    public void fits() {
        choose(
                run.release().movedTo(newest.release(), host.clock()),
                Objects.requireNonNull(newest.rule(run.rule())).fingerprint());
    }

    /** Gets the missing arguments from a replay of the run's own code. Without that code, the newest is the best there is. */
    @Override
    public void fitsIfSame(Map<Integer, StepArguments> unchecked) {
        if (newest.keptRuleOf(run) == null) {
            fits();
            return;
        }
        var own = ownRelease("only its own code can tell which values its steps have used");
        KernelRun.execute(ticket, Objects.requireNonNull(own.rule(run.rule())), own, host, new Trial() {
            @Override
            public Map<Integer, StepArguments> claimed() {
                return unchecked;
            }

            @Override
            public void fits() {
                Resumption.this.fits();
                KernelRun.execute(ticket, Objects.requireNonNull(newest.rule(run.rule())), host);
            }

            @Override
            public void differs(String reason) {
                Resumption.this.differs(reason);
            }
        });
    }

    @Override
    public void differs(String reason) {
        var own = ownRelease(reason);
        if (!reason.equals(run.release().stays())) {
            choose(run.release().movedTo(own.release(), host.clock()).staying(reason), run.fingerprint());
        }
        KernelRun.execute(ticket, Objects.requireNonNull(own.rule(run.rule())), own, host, null);
    }

    private void choose(RunRelease release, String fingerprint) {
        host.record(new Progress(List.of(), List.of(), new RunHost.Choice(release, fingerprint)));
    }

    private Model ownRelease(String reason) {
        var unavailable = notKept(run);
        if (newest.keptRuleOf(run) != null) {
            try {
                return host.release(newest.releaseOf(run));
            } catch (RuntimeException e) {
                if (!(e instanceof KontorException refused) || !Code.RELEASE_NOT_LOADED.is(refused.code())) {
                    end(new End.Unreachable(e.toString()));
                }
                unavailable = e.toString();
            }
        }
        var error = blocked(ticket.interrupted(), reason, unavailable);
        end(new End.Blocked(error.code(), error.detail()));
        throw new IllegalStateException("a blocked run continued");
    }

    private void end(End end) {
        host.finish(Progress.NONE, end);
    }

    /** Returns the text that explains why a run's own code is not in the store. */
    public static String notKept(RunRecord run) {
        return run.release().id().isEmpty()
                ? "it began before releases were kept"
                : "the store has no jar with this rule for release "
                        + run.release().id();
    }

    /** Returns the error of a run that neither the newest code nor its own can continue. */
    public static Refused blocked(boolean interrupted, String newest, String own) {
        return new Refused(
                interrupted ? Code.CHANGED_DURING_STEP : Code.REPLAY_DIFFERS,
                "the newest code does not fit this run: " + newest + ". Its own code is not available: " + own
                        + ". Deploy the old code once more, or look at its steps and then retry --newest, or cancel it");
    }
}
