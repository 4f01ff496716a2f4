package kontor.ingress.server;

import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.util.regex.Pattern;

/** Finds the address of a caller behind {@code http.proxies} proxies. */
final class ClientAddress {
    /** Some proxies add the caller's port, which differs for each connection. */
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.+)](?::\\d+)?|([\\d.]+):\\d+");

    private ClientAddress() {}

    /** Each proxy appends its own peer to {@code X-Forwarded-For}; anything before those entries is the caller's claim. */
    static String of(String peer, Headers headers, int proxies) {
        if (proxies == 0 || !headers.contains(HeaderNames.X_FORWARDED_FOR)) {
            return peer;
        }
        var chain = String.join(",", headers.get(HeaderNames.X_FORWARDED_FOR).allValues())
                .split(",", -1);
        var address = chain[Math.max(chain.length - proxies, 0)].strip();
        var withPort = WITH_PORT.matcher(address);
        return withPort.matches() ? withPort.group(withPort.group(1) == null ? 2 : 1) : address;
    }
}
