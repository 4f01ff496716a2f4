package kontor.sdk.builtin;

import java.util.List;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.StoredFile;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * An outbound message and its state. It is {@code held} if no server is configured for its channel.
 *
 * @param id the id, derived from the message that requested the delivery
 * @param channel {@code email} or {@code slack}
 * @param to the mail address, or the name of the Slack channel
 * @param template the template that it was rendered from
 * @param subject the subject line; null for Slack
 * @param body the text
 * @param html the HTML part of a mail, if its template has one
 * @param state the state of the delivery
 * @param attempts the number of attempts to hand it to the server
 * @param error the server's last error, if an attempt failed
 * @param cause the id of the message that requested the delivery
 * @param unsubscribe the URL for one-click unsubscription; null if the mail has none
 * @param attachments the files of a mail; null if it has none
 */
@Noun
public record Delivery(
        String id,
        @Indexed String channel,
        @Indexed String to,
        @Nullable String template,
        @Nullable String subject,
        String body,
        @Nullable String html,
        @Indexed State state,
        int attempts,
        @Nullable String error,
        @Nullable String cause,
        @Nullable String unsubscribe,
        @Nullable List<StoredFile> attachments) {
    /** Creates a delivery without attachments. */
    public Delivery(
            String id,
            String channel,
            String to,
            @Nullable String template,
            @Nullable String subject,
            String body,
            @Nullable String html,
            State state,
            int attempts,
            @Nullable String error,
            @Nullable String cause,
            @Nullable String unsubscribe) {
        this(id, channel, to, template, subject, body, html, state, attempts, error, cause, unsubscribe, null);
    }

    /** Creates a delivery without an unsubscribe URL. */
    public Delivery(
            String id,
            String channel,
            String to,
            @Nullable String template,
            @Nullable String subject,
            String body,
            @Nullable String html,
            State state,
            int attempts,
            @Nullable String error,
            @Nullable String cause) {
        this(id, channel, to, template, subject, body, html, state, attempts, error, cause, null);
    }

    /** The state of a delivery. */
    public enum State {
        /** No server is configured for its channel. */
        HELD,
        /** The delivery is being handed over, or is waiting for a retry. */
        QUEUED,
        /** The server has accepted it. */
        SENT,
        /** The server has rejected it permanently, or has not accepted it within five days. */
        FAILED
    }

    /**
     * Immediately sends a delivery that is held, is waiting for a retry, or has failed. Post {@code Delivery.release}
     * with {@code {}} to send all of them, once a server is configured or available again.
     *
     * @param id the delivery to send; null for all that have not been sent
     */
    @Verb(action = true)
    public record Release(@Nullable String id) {}
}
