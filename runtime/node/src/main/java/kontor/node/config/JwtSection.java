package kontor.node.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Set;
import kontor.ingress.JwtSettings;
import kontor.ingress.JwtSettings.Keys;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads {@code http.jwt}: the JWTs that {@code /api} accepts. */
final class JwtSection {
    private JwtSection() {}

    static @Nullable JwtSettings read(ConfigSource source) {
        var issuer = source.text("http.jwt.issuer").strip();
        var keys = keys(source);
        if (keys == null) {
            if (!issuer.isEmpty()) {
                throw new KontorException(
                        Code.INVALID_JWT_SETTINGS,
                        "http.jwt has an issuer but no keys; give one of http.jwt.keys-file, url and secret-file");
            }
            return null;
        }
        return new JwtSettings(
                issuer,
                source.text("http.jwt.audience").strip(),
                keys,
                source.text("http.jwt.account-claim").strip(),
                source.duration("http.jwt.clock-skew"));
    }

    private static @Nullable Keys keys(ConfigSource source) {
        var algorithms = Set.copyOf(source.list("http.jwt.algorithms"));
        var given = new ArrayList<Keys>();
        var file = ConfigSource.pathOrNull(source.text("http.jwt.keys-file"), "http.jwt.keys-file");
        if (file != null) {
            given.add(new Keys.Given(ConfigSource.content(file), algorithms));
        }
        var url = source.textOrNull("http.jwt.url");
        if (url != null) {
            given.add(new Keys.Published(uri(url), algorithms));
        }
        var secret = source.secretLines("http.jwt.secret-file");
        if (secret != null) {
            given.add(new Keys.Shared(secret));
        }
        if (given.size() > 1) {
            throw new KontorException(
                    Code.INVALID_JWT_SETTINGS,
                    "http.jwt names keys in " + given.size()
                            + " ways; expected one of keys-file, url and secret-file (KONTOR_JWT_KEYS_FILE, _URL,"
                            + " _SECRET_FILE, _SECRET)");
        }
        return given.isEmpty() ? null : given.getFirst();
    }

    private static URI uri(String text) {
        try {
            return new URI(text.strip());
        } catch (URISyntaxException e) {
            throw new KontorException(Code.INVALID_JWT_SETTINGS, "http.jwt.url is not a URL: " + e.getMessage(), e);
        }
    }
}
