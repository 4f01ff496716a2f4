package kontor.ingress.mcp;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code Origin} header, as the Model Context Protocol requires for every connection. Pages from the node's
 * own address and from the user's own machine are allowed. Programs send no {@code Origin}.
 */
final class Origins {
    private static final HeaderName FORWARDED_HOST = HeaderNames.create("X-Forwarded-Host");
    private static final Pattern LOCALHOST =
            Pattern.compile("localhost|[a-z0-9-]+\\.localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private Origins() {}

    /** Refuses (KON-1403) a call from a page of another site. */
    static void check(Call call) {
        var origin = call.header(HeaderNames.ORIGIN);
        if (origin == null) {
            return;
        }
        var host = host(origin);
        var own = Stream.of(call.header(HeaderNames.HOST), call.header(FORWARDED_HOST))
                .anyMatch(name -> name != null && host(name).equals(host));
        if (host.isEmpty() || !(own || LOCALHOST.matcher(host).matches())) {
            throw new KontorException(
                    Code.NOT_LOCAL,
                    "the request comes from a page of another site, " + origin
                            + "; only pages of this node's address or of your own machine may call its tools");
        }
    }

    // Returns the host of an origin (https://host:port) or of a Host header (host:port); empty if there is none.
    private static String host(@Nullable String address) {
        try {
            var host = URI.create(String.valueOf(address).contains("://") ? address : "http://" + address)
                    .getHost();
            return host == null ? "" : host.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
