package kontor.connectors.fetch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import kontor.connectors.Connections;
import kontor.connectors.OnFirstUse;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/** An HTTP client behind the guard of {@code api.fetch}, for addresses that others choose. It follows no redirect. */
public final class GuardedClient {
    private final AddressGuard guard;
    private final Supplier<OkHttpClient> client;

    /**
     * Creates a client for public addresses. Fails with KON-1001 if a network is malformed.
     *
     * @param allow the hosts and networks that it may also reach
     * @param timeout for a whole exchange
     */
    public GuardedClient(List<String> allow, Duration timeout) {
        this.guard = new AddressGuard(allow, List.of(), InetAddress::getAllByName);
        this.client = OnFirstUse.of(() -> Connections.careful(new OkHttpClient.Builder())
                .dns(guard)
                .proxy(Proxy.NO_PROXY)
                .followRedirects(false)
                .followSslRedirects(false)
                .callTimeout(timeout)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build());
    }

    /** Whether a request failed because its address is inside the network. */
    public static boolean isRefusal(IOException failure) {
        return failure instanceof AddressGuard.NotPublic;
    }

    /**
     * Whether the host is inside the network and not allowed. The host is resolved, but not connected to. False for an unknown
     * host.
     */
    public boolean refuses(HttpUrl url) {
        try {
            guard.lookup(url.host());
            return false;
        } catch (UnknownHostException e) {
            return isRefusal(e);
        }
    }

    /** Whether the configuration names this host, or the network of this address. */
    public boolean isListed(HttpUrl url) {
        return guard.lists(url.host());
    }

    /** Sends a request. The address is checked again for each connection. */
    public Response send(Request request) throws IOException {
        guard.check(request.url());
        return client.get().newCall(request).execute();
    }
}
