package kontor.node.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import kontor.ingress.CustomerSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads the keys of {@code http} for callers who are not staff. */
final class CustomerSection {
    private CustomerSection() {}

    static CustomerSettings read(ConfigSource source, Environment environment) {
        var url = source.textOrNull("http.public-url");
        return new CustomerSettings(
                url == null ? null : publicUrl(url.strip()),
                source.duration("http.task-links"),
                source.list("http.api.origins").stream()
                        .map(origin -> origin(origin.strip()))
                        .toList(),
                source.list("http.api.public-paths"),
                source.number("http.limits.anonymous-per-minute"),
                source.number("http.proxies"),
                environment == Environment.PRODUCTION);
    }

    private static String publicUrl(String text) {
        var uri = server(text);
        if (uri == null || !List.of("http", "https").contains(uri.getScheme().toLowerCase(Locale.ROOT))) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "http.public-url is '" + text
                            + "'; expected a URL without a query, such as https://kontor.example.com");
        }
        return uri.toASCIIString().replaceFirst("/+$", "");
    }

    // Browsers send an origin in lower case, and without its scheme's usual port.
    private static String origin(String text) {
        if (text.equals("*")) {
            return text;
        }
        var uri = server(text.toLowerCase(Locale.ROOT));
        if (uri == null || uri.getRawPath().length() > 1) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "http.api.origins has '" + text + "'; expected a scheme and a whole host name in ASCII, without a"
                            + " path, such as \"https://shop.example.com\", or \"*\" for all");
        }
        int usual = uri.getScheme().equals("https") ? 443 : 80;
        return uri.getScheme() + "://" + uri.getHost()
                + (uri.getPort() < 0 || uri.getPort() == usual ? "" : ":" + uri.getPort());
    }

    private static @Nullable URI server(String text) {
        try {
            var uri = new URI(text);
            var plain = uri.getRawUserInfo() == null && uri.getRawQuery() == null && uri.getRawFragment() == null;
            return plain && uri.getScheme() != null && uri.getHost() != null ? uri : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }
}
