package kontor.node.config;

import kontor.connectors.SlackSettings;
import org.jspecify.annotations.Nullable;

/** Reads {@code slack}: the Slack workspace. */
final class SlackSection {
    private SlackSection() {}

    static @Nullable SlackSettings read(ConfigSource source) {
        var token = source.secret("KONTOR_SLACK_TOKEN", "slack.token-file");
        return token == null
                ? null
                : new SlackSettings(
                        token,
                        source.text("KONTOR_SLACK_URL", "slack.url"),
                        source.config().getDuration("slack.timeout"));
    }
}
