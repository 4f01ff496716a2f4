package kontor.node.config;

import kontor.connectors.SlackSettings;
import org.jspecify.annotations.Nullable;

/** Reads {@code slack}: the Slack workspace. */
final class SlackSection {
    private SlackSection() {}

    static @Nullable SlackSettings read(ConfigSource source) {
        var token = source.secret("slack.token-file");
        return token == null
                ? null
                : new SlackSettings(token, source.text("slack.url"), source.duration("slack.timeout"));
    }
}
