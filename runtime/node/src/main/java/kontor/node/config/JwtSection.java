package kontor.node.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kontor.ingress.JwtSettings;
import kontor.ingress.JwtSettings.Keys;
import kontor.ingress.access.AccessSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads the settings of an issuer of JWTs: {@code http.jwt}, or an entry of {@code http.issuers}. */
final class JwtSection {
    private final ConfigSource source;

    /** The section's name in errors. */
    private final String name;

    /** What comes before each key in the source. */
    private final String prefix;

    private JwtSection(ConfigSource source, String name, String prefix) {
        this.source = source;
        this.name = name;
        this.prefix = prefix;
    }

    static @Nullable JwtSettings read(ConfigSource source) {
        return new JwtSection(source, "http.jwt", "http.jwt.").settings();
    }

    /** Reads the issuers of customers' tokens. Refused with KON-1203 if one is incomplete or unsafe. */
    static List<AccessSettings.Issuer> issuers(ConfigSource source) {
        return source.entries("http.issuers").stream().map(JwtSection::issuer).toList();
    }

    private static AccessSettings.Issuer issuer(ConfigSource entry) {
        var name = "http.issuers." + entry.name();
        var settings = new JwtSection(entry, name, "").settings();
        var role = entry.text("role").strip();
        if (settings == null || role.isEmpty() || !entry.name().matches("[\\w-]+")) {
            throw new KontorException(
                    Code.INVALID_JWT_SETTINGS,
                    name
                            + " needs issuer, audience, role and one of url, keys-file and secret-file, and a name of letters, digits, - and _");
        }
        return new AccessSettings.Issuer(entry.name(), settings, role);
    }

    private @Nullable JwtSettings settings() {
        var issuer = source.text(prefix + "issuer").strip();
        var keys = keys();
        if (keys == null) {
            if (!issuer.isEmpty()) {
                throw new KontorException(
                        Code.INVALID_JWT_SETTINGS,
                        name + " has an issuer but no keys; give one of " + name + ".keys-file, url and secret-file");
            }
            return null;
        }
        return new JwtSettings(
                issuer,
                source.text(prefix + "audience").strip(),
                keys,
                source.text(prefix + "account-claim").strip(),
                source.duration(prefix + "clock-skew"));
    }

    private @Nullable Keys keys() {
        var algorithms = Set.copyOf(source.list(prefix + "algorithms"));
        var given = new ArrayList<Keys>();
        var file = ConfigSource.pathOrNull(source.text(prefix + "keys-file"), name + ".keys-file");
        if (file != null) {
            given.add(new Keys.Given(ConfigSource.content(file), algorithms));
        }
        var url = source.textOrNull(prefix + "url");
        if (url != null) {
            given.add(new Keys.Published(uri(url), algorithms));
        }
        var secret = source.secretLines(prefix + "secret-file");
        if (secret != null) {
            given.add(new Keys.Shared(secret));
        }
        if (given.size() > 1) {
            throw new KontorException(
                    Code.INVALID_JWT_SETTINGS,
                    name + " names keys in " + given.size() + " ways; expected one of keys-file, url and secret-file"
                            + (prefix.isEmpty() ? "" : " (KONTOR_JWT_KEYS_FILE, _URL, _SECRET_FILE, _SECRET)"));
        }
        return given.isEmpty() ? null : given.getFirst();
    }

    private URI uri(String text) {
        try {
            return new URI(text.strip());
        } catch (URISyntaxException e) {
            throw new KontorException(Code.INVALID_JWT_SETTINGS, name + ".url is not a URL: " + e.getMessage(), e);
        }
    }
}
