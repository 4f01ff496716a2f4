package kontor.kernel.builtin;

import kontor.sdk.builtin.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * The result of a channel connector's {@code compose}: the message as it will be sent. It is recorded with the step, so
 * a later change to the template does not affect a mail in progress.
 *
 * @param subject the subject line; null if the channel has none
 * @param body the text
 * @param html the HTML part, if there is one
 * @param state {@code QUEUED}, or {@code HELD} if no server is configured for the channel
 */
public record Composed(
        @Nullable String subject, String body, @Nullable String html, Delivery.State state) {}
