package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.Limits;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.kernel.provision.Secrets;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.RunHost.End;
import kontor.sdk.EarlyAnswer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The author's code, which may throw anything. */
@FunctionalInterface
public interface AttemptBody {
    JsonNode run() throws Exception;

    /** Runs the code and returns how it ended. {@code answers} says whether a caller waits for its result. */
    default End ended(boolean answers, Secrets secrets) {
        try {
            return answered(answers, secrets);
        } catch (Throwable e) {
            return new End.Threw(
                    Code.RULE_THREW.id(), Thrown.describe(e, secrets::struck), StackTraces.of(e, secrets::struck));
        }
    }

    // Reading an early answer or a refusal calls the author's code again.
    private End answered(boolean answers, Secrets secrets) throws Exception {
        try {
            return returned(run());
        } catch (EarlyAnswer e) {
            return early(answers, Json.of(e.answer()));
        } catch (kontor.sdk.Refusal e) {
            return new End.Stopped(e.code(), Excerpts.detail(e, secrets));
        } catch (KontorException e) {
            var trace = Refusals.isAnswer(e.code(), answers) ? null : StackTraces.of(e, secrets::struck);
            // The failure of the run that answered a command is recorded, so every retry would get it again.
            return Code.Area.RUNS.has(e.code())
                    ? new End.Stopped(e.code(), Excerpts.detail(e, secrets), trace)
                    : new End.Threw(e.code(), Excerpts.detail(e, secrets), trace);
        }
    }

    private static End early(boolean answers, JsonNode answer) {
        return answers
                ? returned(answer)
                : new End.Stopped(
                        Code.EARLY_ANSWER_WITHOUT_CALLER,
                        "answered early with " + Excerpts.brief(Json.text(answer))
                                + ", but no caller waits for an answer: only a rule that answers a command may do so, and not in each");
    }

    private static End returned(JsonNode answer) {
        long bytes = Sizes.of(answer);
        if (Sizes.isTooDeep(answer, bytes)) {
            return new End.Stopped(Code.ANSWER_TOO_LARGE, Sizes.tooDeep("the rule's answer"));
        }
        return bytes <= Limits.VALUE
                ? new End.Returned(answer)
                : new End.Stopped(
                        Code.ANSWER_TOO_LARGE,
                        Limits.exceeded("the rule's answer", bytes, Limits.VALUE)
                                + "; answer with a part, or with ids of entities");
    }
}
