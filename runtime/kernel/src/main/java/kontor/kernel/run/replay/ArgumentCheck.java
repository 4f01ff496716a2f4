package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.SecretParts;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Makes the {@link StepArguments} of an attempt's new steps, and compares those of recorded steps while code is on trial. */
@ApiStatus.Internal
public final class ArgumentCheck {
    /** The most objects that a new step visits. One that captures more is recorded without arguments. */
    private static final int STEP_BUDGET = 1_000;

    private final Model code;
    private final RuleModel rule;
    private final RunJournal journal;

    /** The objects that a trial may still visit. Each of thousands of steps may capture a list of thousands. */
    private int trialBudget = 20_000_000;

    private boolean hasSeenSecret;
    private @Nullable String ofBranching;

    ArgumentCheck(Model code, RuleModel rule, RunJournal journal) {
        this.code = code;
        this.rule = rule;
        this.journal = journal;
    }

    /** Notes the class of an answer. Once the rule may have a secret in a variable, no digest is recorded. */
    public void see(Class<?> answer) {
        hasSeenSecret |= SecretParts.occurIn(answer);
    }

    /** Returns the text to record with a new step, or null for none. */
    public @Nullable String recorded(StepKind kind, String name, Object body) {
        var values = new CapturedValues(STEP_BUDGET, journal.drawn(), code.analysis());
        var arguments = of(kind, name, values, body);
        return hasSeenSecret || (!kind.isOwnCode() && arguments.areTrivial()) || values.budget() < 0
                ? null
                : arguments.text();
    }

    /** Rejects code on trial whose body for a recorded step has other arguments. */
    public void compare(StepRecord step, Object body) {
        if (journal.triesOtherCode() && mayBeCorrected(step)) {
            return;
        }
        journal.requireArguments(step, () -> {
            var values = new CapturedValues(trialBudget, journal.drawn(), code.analysis());
            var arguments = of(StepKind.of(step), step.target(), values, body);
            trialBudget = values.budget();
            return arguments;
        });
    }

    /** Whether a body uses the values with which a step was recorded. */
    public boolean areSame(StepRecord step, Object body) {
        var recorded = StepArguments.of(step);
        var values = new CapturedValues(STEP_BUDGET, journal.drawn(), code.analysis());
        return recorded != null
                && recorded.difference(of(StepKind.of(step), step.target(), values, body)) == null
                && values.budget() >= 0;
    }

    /** Notes the body of the branches or rows that the next step starts. Their steps are in other runs, so the parent has only this to compare. */
    public void branching(StepKind kind, Object body) {
        var before = journal.recordedAt(journal.next());
        ofBranching = before == null ? recorded(kind, "", body) : null;
        if (before != null && kind.is(before)) {
            compare(before, body);
        }
    }

    /** Returns the request of a step that suspends the run, as it is recorded. */
    JsonNode noted(StepKind kind, JsonNode request) {
        var arguments = ofBranching;
        ofBranching = null;
        return arguments != null && (kind == StepKind.ALL || kind == StepKind.FIRST || kind == StepKind.EACH)
                ? request.<ObjectNode>deepCopy().put(StepArguments.MEMBER, arguments)
                : request;
    }

    // A fix must reach a step that is failing. In a loop, though, another item would inherit its idempotency key.
    private boolean mayBeCorrected(StepRecord step) {
        var kind = StepKind.of(step);
        var recorded = StepArguments.of(step);
        return step.outcome() == null
                && kind.isOwnCode()
                && (recorded == null
                        ? journal.drawn() == 0
                        : recorded.drawn() == journal.drawn() && recorded.sites() <= 1)
                && code.analysis().takesOnce(rule.name(), kind.authorsName(step.target()));
    }

    private StepArguments of(StepKind kind, String name, CapturedValues captured, Object body) {
        var values = captured.of(body);

        var named = code.analysis().bodiesOf(rule.name(), kind.isOwnCode() ? kind.authorsName(name) : kind + "()");
        return new StepArguments(
                journal.drawn(),
                named.size(),
                captured.code(),
                captured.choices(),
                values,
                lambda -> (named.contains(lambda) ? named : code.analysis().bodiesOf(rule.name(), ""))
                        .stream().filter(other -> !other.equals(lambda)).toList());
    }
}
