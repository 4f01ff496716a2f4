package kontor.node.config;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kontor.connectors.webhook.HmacFormat;
import kontor.connectors.webhook.HmacFormat.Place;
import kontor.connectors.webhook.ReceiverSettings;
import kontor.connectors.webhook.Scheme;
import kontor.connectors.webhook.SenderSettings;
import kontor.connectors.webhook.StandardSecrets;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Reads each entry of {@code webhooks}, and {@code subscriptions}. */
final class WebhookSection {
    private static final List<String> OF_HMAC = List.of(
            "header",
            "prefix",
            "algorithm",
            "timestamp-header",
            "signed",
            "id-header",
            "id-field",
            "type-header",
            "type-field");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9._-]*");

    private enum Algorithm {
        SHA1,
        SHA256,
        SHA384,
        SHA512
    }

    private enum SameBody {
        DUPLICATE,
        NEW
    }

    private final ConfigSource entry;
    private final String path;

    private WebhookSection(ConfigSource entry) {
        this.entry = entry;
        this.path = "kontor.webhooks." + entry.name();
        if (!NAME.matcher(entry.name()).matches()) {
            throw refused("", "has a name that does not fit a path; use up to 64 letters, digits, '.', '-' and '_'");
        }
    }

    static WebhookSettings read(ConfigSource source) {
        var incoming = new TreeMap<String, ReceiverSettings>();
        source.entries("webhooks").forEach(entry -> incoming.put(entry.name(), new WebhookSection(entry).settings()));
        if (source.duration("subscriptions.timeout").toMillis() == 0) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "kontor.subscriptions.timeout is 0; expected one such as 20 seconds");
        }
        return new WebhookSettings(
                Map.copyOf(incoming),
                new SenderSettings(source.list("subscriptions.allow"), source.duration("subscriptions.timeout")));
    }

    private ReceiverSettings settings() {
        var scheme = scheme();
        var format = scheme == Scheme.HMAC ? hmac() : preset(scheme);
        return new ReceiverSettings(
                scheme,
                format,
                new ReloadingSecrets<>(() -> secrets(scheme), System::nanoTime),
                tolerance(format),
                ConfigSource.oneOf(text("same-body"), path + ".same-body", SameBody.class) == SameBody.DUPLICATE,
                entry.flag("empty-answer"));
    }

    private Scheme scheme() {
        var given = text("scheme");
        var plain = given.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
        return plain.equals("standardwebhooks")
                ? Scheme.STANDARD
                : ConfigSource.oneOf(given, path + ".scheme", Scheme.class);
    }

    private HmacFormat preset(Scheme scheme) {
        for (var key : OF_HMAC) {
            if (entry.has(key)) {
                throw refused("." + key, "belongs to scheme = hmac; remove it");
            }
        }
        return HmacFormat.of(scheme);
    }

    private HmacFormat hmac() {
        var header = header("header");
        if (header.isEmpty()) {
            throw refused(".header", "is missing; name the header that has the signature, such as X-Signature");
        }
        var timestamp = header("timestamp-header");
        var id = place("id-header", "id-field");
        var signed =
                entry.has("signed") ? text("signed") : timestamp.isEmpty() ? HmacFormat.BODY : "{timestamp}.{body}";
        if (signed.split(Pattern.quote(HmacFormat.BODY), -1).length != 2) {
            throw refused(".signed", "is '" + signed + "'; expected {body} once, as in \"{timestamp}.{body}\"");
        }
        // An unsigned timestamp could be forged.
        if (signed.contains(HmacFormat.TIMESTAMP) == timestamp.isEmpty()) {
            throw refused(".signed", "is '" + signed + "'; {timestamp} and timestamp-header need each other");
        }
        if (signed.contains(HmacFormat.ID) && id.header().isEmpty()) {
            throw refused(".signed", "has {id}; name its header in id-header");
        }
        var algorithm = ConfigSource.oneOf(text("algorithm").replace("-", ""), path + ".algorithm", Algorithm.class);
        var prefix = entry.text("prefix");
        return new HmacFormat(
                header, prefix, "Hmac" + algorithm, timestamp, signed, id, List.of(place("type-header", "type-field")));
    }

    private Place place(String headerKey, String fieldKey) {
        var header = header(headerKey);
        var field = text(fieldKey);
        if (!header.isEmpty() && !field.isEmpty()) {
            throw refused("", "has " + headerKey + " and " + fieldKey + "; keep one");
        }
        return new Place(header, field.isEmpty() || field.startsWith("/") ? field : "/" + field.replace('.', '/'));
    }

    private String header(String key) {
        var name = text(key);
        if (!HEADER.matcher(name).matches()) {
            throw refused("." + key, "is '" + name + "'; expected the name of a header, such as X-Signature");
        }
        return name;
    }

    private Duration tolerance(HmacFormat format) {
        if (!entry.has("tolerance")) {
            return entry.duration("tolerance");
        }
        if (!format.hasTimestamp()) {
            throw refused(".tolerance", "has no effect, because no time is signed; remove it");
        }
        var given = text("tolerance");
        if (given.matches("[\\d.]+") || !entry.duration("tolerance").isPositive()) {
            throw refused(".tolerance", "is " + given + "; expected a time above 0 with its unit, such as 5 minutes");
        }
        return entry.duration("tolerance");
    }

    private List<String> secrets(Scheme scheme) {
        var text = entry.secretLines("secret-file");
        if (text == null) {
            throw refused("", "has no secret; name a secret-file, or a secret-variable that is set");
        }
        var secrets =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (scheme == Scheme.STANDARD && !secrets.stream().allMatch(StandardSecrets::isValid)) {
            throw refused("", "has a secret that is not whsec_ and Base64; copy it from the provider again");
        }
        return secrets;
    }

    private String text(String key) {
        return entry.text(key).strip();
    }

    private KontorException refused(String key, String problem) {
        return new KontorException(Code.INVALID_CONFIGURATION, path + key + " " + problem);
    }
}
