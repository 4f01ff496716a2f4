package kontor.kernel.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
    /**
     * Earlier fingerprints of built-in rules that take the same steps as today's: those for invoicing, charging, paying,
     * refunding, mails and Slack. No release retains built-in rules, so an upgrade would otherwise block their interrupted runs.
     */
    private static final Set<String> SAME_STEPS = Set.of(
            "f96a1f1fb596368bad21f96495c39fe6",
            "7b8acfccb248541eca1119076df959b2",
            "c75bd2b4967b7906ea7076931d4a3940",
            "d4b8bee7a3e081243f762c6254b09123",
            "24ca484987c41f92893d3719e6d19042",
            "e9bb54592245a3c61a9d0802c5cc0209",
            "36532b4e90e5ca6b6cb4d8f61995679e",
            "43f2c204d1b9b842cc0bfa85e564e21a",
            "cf186dc015a415ea275d042925ae6a50",
            "ae20907b2b2aab5ae0618f7224765586",
            "644362e474bbfd8078df48d50921627c",
            "5d0044e40d9315d647c260e779398028",
            "32f9ce5b79cb12f8bc42bc453e2b50d7",
            "6554cf279d42d7fc23565f8884f4c1d0",
            "27aa4c12a03f6c840654931cd3f4cddd",
            "f2385c5200d975eb5c7c80885e58b5b9",
            "a6c9766976168bcf348b264a729dd6e7",
            "e97b91ffd7ab24a526e81168aaac2734",
            "f0f92f687284fdff4e2042734e0d46cd",
            "44718db08b0405637f56107fb013de3e",
            "b771dd406c6e17f475fb1a75f8969428",
            "3e32b5f88edaf97bce0a635e22498583");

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

    private static boolean hasSameSteps(RunRecord run, Model model) {
        return hasFingerprint(run, model) || SAME_STEPS.contains(run.fingerprint());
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

    // The outcome of a business's own code is recorded before anything follows it, so a run that was cut off there has
    // done no more.
    private static boolean mayHaveUnrecordedEffect(Ticket ticket) {
        var last = ticket.steps().isEmpty() ? null : ticket.steps().getLast();
        return ticket.interrupted()
                && !(last != null && last.outcome() == null && StepKind.of(last).isOwnCode());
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
