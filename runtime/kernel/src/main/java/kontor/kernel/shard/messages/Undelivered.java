package kontor.kernel.shard.messages;

import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.model.Model;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The failed run that stands for a delayed message whose rule is gone. It has no code: its retry sends a copy of the message. */
public final class Undelivered {
    public static final String RULE = "Kontor.deliver";

    private static final String COPY = ".again";

    private Undelivered() {}

    /** Returns the error of that run; null if a message needs none. A waiting run would take the copy for a second event. */
    static @Nullable Refused error(Model model, Message message) {
        return PendingMessages.hasLostRule(model, message) && !model.isAwaited(message.type()) ? error(message) : null;
    }

    public static Refused error(Message message) {
        return new Refused(
                Code.MESSAGE_WITHOUT_RULE,
                "a delayed " + message.type() + " is due, and no rule listens to it. Deploy a release with such a rule"
                        + " (a renamed verb needs @Was) and retry this run, or cancel it to drop the message");
    }

    public static Message copy(Message message) {
        return Message.of(
                        message.id() + COPY,
                        message.source(),
                        message.type(),
                        message.subject(),
                        message.time(),
                        message.data(),
                        message.hash())
                .causedBy(message.cause())
                .atDepth(message.depth());
    }

    static boolean isCopy(Message message) {
        return message.source().equals(Message.RUNS) && message.id().endsWith(COPY);
    }
}
