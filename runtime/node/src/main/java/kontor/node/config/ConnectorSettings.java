package kontor.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kontor.connectors.MailSettings;
import kontor.connectors.SlackSettings;
import kontor.connectors.ai.AiSettings;
import kontor.connectors.fetch.FetchSettings;
import kontor.connectors.shippo.ShippoSettings;
import kontor.connectors.stripe.StripeSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node's connectors.
 *
 * @param mail the SMTP server; if null, mail is held
 * @param slack the Slack workspace; if null, messages are held
 * @param templates a folder whose templates override those of the businesses, or null
 * @param ai the providers of language models
 * @param stripe the Stripe account; if null, development uses the sandbox, and in production payments stay due
 * @param shippo the Shippo account; if null, development uses the sandbox, and in production calls are refused
 * @param fetch the limits and allowed addresses of {@code api.fetch}
 * @param webhooks incoming and outgoing webhooks
 */
public record ConnectorSettings(
        @Nullable MailSettings mail,
        @Nullable SlackSettings slack,
        @Nullable Path templates,
        AiSettings ai,
        @Nullable StripeSettings stripe,
        @Nullable ShippoSettings shippo,
        FetchSettings fetch,
        WebhookSettings webhooks) {
    /** Creates settings with the defaults for webhooks. */
    public ConnectorSettings(
            @Nullable MailSettings mail,
            @Nullable SlackSettings slack,
            @Nullable Path templates,
            AiSettings ai,
            @Nullable StripeSettings stripe,
            @Nullable ShippoSettings shippo,
            FetchSettings fetch) {
        this(mail, slack, templates, ai, stripe, shippo, fetch, WebhookSettings.NONE);
    }

    static ConnectorSettings read(ConfigSource source, Environment environment) {
        var stripe = VendorSections.stripe(source);
        var shippo = VendorSections.shippo(source);
        VendorSections.refuseUnpaid(stripe, shippo, environment);
        return new ConnectorSettings(
                MailSection.read(source),
                SlackSection.read(source),
                templates(source),
                AiSection.read(source, environment),
                stripe,
                shippo,
                FetchSection.read(source),
                WebhookSection.read(source));
    }

    /** Returns the things that a node in this environment simulates because no provider is configured for them. */
    public List<String> madeUp(Environment environment) {
        return environment == Environment.PRODUCTION
                ? List.of()
                : Stream.of(
                                stripe == null ? "payments" : "",
                                shippo == null ? "parcels" : "",
                                ai.reachable().isEmpty() ? "answers of language models" : "")
                        .filter(one -> !one.isEmpty())
                        .toList();
    }

    // A misspelt folder would go unnoticed, because mails would use the businesses' own templates.
    private static @Nullable Path templates(ConfigSource source) {
        var folder = ConfigSource.pathOrNull(source.text("templates"), "kontor.templates");
        if (folder != null && !Files.isDirectory(folder)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "there is no folder " + folder.toAbsolutePath()
                            + " (kontor.templates); make it, or leave the setting out for the texts of the businesses");
        }
        if (folder != null) {
            readable(folder);
        }
        return folder;
    }

    // Otherwise a template in an unknown encoding would be noticed only with the first mail.
    private static void readable(Path folder) {
        try (var files = Files.newDirectoryStream(folder, "*.{txt,html}")) {
            for (var file : files) {
                ConfigSource.content(file);
            }
        } catch (IOException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "the folder " + folder + " (kontor.templates) cannot be read: " + e, e);
        }
    }
}
