package kontor.sdk.builtin;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/** Messages to a team's Slack. Rules send them with {@code api.slack.send(channel, text)}. */
@Noun
public interface Slack {
    /**
     * A message to a channel.
     *
     * @param channel the channel's name, without {@code #}
     * @param text the text of the message
     */
    @Verb(value = "post", action = true)
    record Post(String channel, String text) {}
}
