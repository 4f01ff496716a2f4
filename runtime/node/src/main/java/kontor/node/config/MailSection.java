package kontor.node.config;

import kontor.connectors.MailSettings;
import org.jspecify.annotations.Nullable;

/** Reads {@code mail}: the SMTP server. */
final class MailSection {
    private MailSection() {}

    static @Nullable MailSettings read(ConfigSource source) {
        var host = source.textOrNull("mail.host");
        if (host == null) {
            return null;
        }
        return new MailSettings(
                host,
                source.number("mail.port"),
                source.choice("mail.security", MailSettings.Security.class),
                source.textOrNull("mail.user"),
                source.secret("mail.password-file"),
                source.text("mail.from"),
                source.duration("mail.timeout"),
                source.number("mail.connections"));
    }
}
