package kontor.testkit.virtual;

import kontor.kernel.message.Message;
import kontor.kernel.shard.Effect.Result;
import org.jspecify.annotations.Nullable;

/** A message from outside. It is resubmitted until there is an answer, as a client would do. */
public final class Submission {
    private final Message message;
    private @Nullable Result result;

    Submission(Message message) {
        this.message = message;
    }

    public Message message() {
        return message;
    }

    /** Returns the result, or null while there is no answer. */
    public @Nullable Result result() {
        return result;
    }

    void answer(Result given) {
        if (result == null) {
            result = given;
        }
    }
}
