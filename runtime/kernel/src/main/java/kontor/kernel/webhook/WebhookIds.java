package kontor.kernel.webhook;

import java.util.Objects;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Timeline;

/**
 * The {@code webhook-id} of an event, by which a partner drops duplicates. It names the work and its content, not the
 * timeline: a run that repeats a step after a restore gives the same id, and another change with the same version gives
 * a new one, even if the restore went unnoticed.
 */
public final class WebhookIds {
    private static final String PREFIX = "msg_";

    private WebhookIds() {}

    /** Returns the id of a message as it is stored, in the names that it was written with. */
    public static String of(Model model, Message message) {
        // An earlier version may have posted it already.
        if (message.accepted().isBefore(model.deployment().timeline().since())) {
            return PREFIX + Ids.hash(message.source(), message.id());
        }
        var content = Json.text(model.personal().impersonal(message));
        if (!message.source().equals(Message.DB)) {
            return PREFIX + Ids.hash(message.source(), message.id(), content);
        }
        var cause = Objects.requireNonNullElse(message.cause(), Cause.UNKNOWN);
        return PREFIX
                + Ids.hash(
                        message.source(), Timeline.unmarked(message.id()), content, cause.run() + "." + cause.step());
    }
}
