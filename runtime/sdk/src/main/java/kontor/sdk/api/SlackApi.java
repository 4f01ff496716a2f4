package kontor.sdk.api;

import kontor.sdk.Receipt;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Slack;
import kontor.sdk.spi.Run;

/** The client for Slack. Like a mail, each message becomes a {@code Delivery}. */
public final class SlackApi {
    /** Posts a text to a channel. The message is durable once this method returns, and is delivered at least once. */
    public Receipt send(String channel, String text) {
        return Run.current().act($.Slack.post, new Slack.Post(channel, text), null);
    }
}
