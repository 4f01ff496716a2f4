package kontor.kernel.shard.messages;

import kontor.kernel.guard.Guard;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.model.AuthorsWhen;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.FailureReports;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Whether a message starts a run of a rule.
 *
 * @param error why that run fails without executing; null if it executes
 */
public record Listener(boolean starts, @Nullable Refused error) {
    private static final Listener YES = new Listener(true, null);
    static final Listener NO = new Listener(false, null);

    /** Asks the rule's test. If that has no answer, there is a run to say so. */
    public static Listener of(Model model, RuleModel rule, Message given, Guard guard) {
        if (rule.listens() instanceof RuleModel.Listens.ToAny
                && (HttpWrite.isWithoutRules(given) || Undelivered.isCopy(given))) {
            return NO;
        }
        if (!FailureReports.concerns(rule, given)) {
            return NO;
        }
        // Before the test and the keys, which would otherwise drop or merge the message because of a value that it
        // lacks.
        var misfit = given.source().equals(Message.RUNS) && rule.listens() instanceof RuleModel.Listens.To
                ? PendingMessages.refusal(model, given)
                : null;
        if (misfit != null) {
            return new Listener(true, misfit);
        }
        var message = model.translate(given);
        try {
            boolean passes = AuthorsWhen.isCalled(rule.when(), message)
                    ? guard.call(
                            model.release(),
                            rule.name(),
                            message,
                            () -> rule.when().test(message))
                    : rule.when().test(message);
            return passes ? YES : NO;
        } catch (Guard.Failure e) {
            return new Listener(
                    true,
                    new Refused(
                                    Code.FLOW_KEY_FAILED,
                                    "the rule's when(...) " + e.getMessage()
                                            + "; it must be a quick, pure function of the payload. Fix it, and retry the run")
                            .at(e.stackTrace()));
        }
    }
}
