package kontor.ingress;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import kontor.ingress.access.AccessSettings;
import kontor.ingress.routes.messages.HeaderFilter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node's HTTP server.
 *
 * @param host the address to listen on, such as {@code 127.0.0.1} or {@code 0.0.0.0}
 * @param port the port; 0 for any free one
 * @param keys the bearer keys by their holders' names; without any, a loopback address is open to this machine
 * @param limits the limits on requests
 * @param jwt the JWTs that identify an account at {@code /api}; null for none
 * @param madeUp the services that a development node simulates, such as {@code payments}; every response lists them
 * @param access the roles, and the identity providers that assign them
 * @param customers the origins, public paths and links for callers who are not staff
 */
public record IngressSettings(
        String host,
        int port,
        Map<String, String> keys,
        Limits limits,
        @Nullable JwtSettings jwt,
        List<String> madeUp,
        AccessSettings access,
        CustomerSettings customers) {
    /** The minimum length of a key, in characters. */
    public static final int SHORTEST_KEY = 16;

    public IngressSettings {
        keys = Map.copyOf(keys);
        madeUp = List.copyOf(madeUp);
    }

    /** Creates settings without origins, public paths and links. */
    public IngressSettings(
            String host,
            int port,
            Map<String, String> keys,
            Limits limits,
            @Nullable JwtSettings jwt,
            List<String> madeUp,
            AccessSettings access) {
        this(host, port, keys, limits, jwt, madeUp, access, CustomerSettings.NONE);
    }

    /** Creates settings with the built-in roles only. */
    public IngressSettings(
            String host,
            int port,
            Map<String, String> keys,
            Limits limits,
            @Nullable JwtSettings jwt,
            List<String> madeUp) {
        this(host, port, keys, limits, jwt, madeUp, AccessSettings.USUAL);
    }

    /** Creates settings without simulated services. */
    public IngressSettings(String host, int port, Map<String, String> keys, Limits limits, @Nullable JwtSettings jwt) {
        this(host, port, keys, limits, jwt, List.of());
    }

    /** Creates settings without JWTs. */
    public IngressSettings(String host, int port, Map<String, String> keys, Limits limits) {
        this(host, port, keys, limits, null);
    }

    /** Returns a copy with another port. */
    public IngressSettings withPort(int other) {
        return new IngressSettings(host, other, keys, limits, jwt, madeUp, access, customers);
    }

    /** Returns settings that are open to this machine only, with the default limits. */
    public static IngressSettings loopback(int port) {
        return new IngressSettings("127.0.0.1", port, Map.of(), Limits.DEFAULT);
    }

    /**
     * The limits on requests.
     *
     * @param envelope the bytes that a request body may have in addition to one event's data
     * @param batchBytes the maximum size of a batch, in bytes
     * @param batchEvents the maximum number of events in a batch
     * @param headerBytes the maximum size of a request's headers, and of its request line, in bytes
     * @param connections the maximum number of open connections; further ones wait until one closes
     * @param apiHeaders the headers of a request to {@code /api} that are stored in its message; {@code *} for all
     *     except credentials
     * @param waiters the maximum number of requests that wait for runs at a time
     * @param streams the maximum number of open event streams
     * @param perSecond the requests per second that one caller may send; 0 for no limit
     * @param liveQueries the maximum number of open live queries
     * @param liveQueriesPerCaller the maximum for one caller that may not read everything
     */
    public record Limits(
            int envelope,
            int batchBytes,
            int batchEvents,
            int headerBytes,
            int connections,
            List<String> apiHeaders,
            int waiters,
            int streams,
            int perSecond,
            int liveQueries,
            int liveQueriesPerCaller) {
        private static final int DEFAULT_CONNECTIONS = 10_000;
        private static final int DEFAULT_LIVE_QUERIES = 5_000;
        private static final int DEFAULT_LIVE_QUERIES_PER_CALLER = 500;

        public Limits {
            apiHeaders = List.copyOf(apiHeaders);
        }

        /** Creates limits with the default numbers of live queries. */
        public Limits(
                int envelope,
                int batchBytes,
                int batchEvents,
                int headerBytes,
                int connections,
                List<String> apiHeaders,
                int waiters,
                int streams,
                int perSecond) {
            this(
                    envelope,
                    batchBytes,
                    batchEvents,
                    headerBytes,
                    connections,
                    apiHeaders,
                    waiters,
                    streams,
                    perSecond,
                    DEFAULT_LIVE_QUERIES,
                    DEFAULT_LIVE_QUERIES_PER_CALLER);
        }

        /**
         * Creates limits with the default number of connections, and all headers at {@code /api} except credentials.
         */
        public Limits(
                int envelope,
                int batchBytes,
                int batchEvents,
                int headerBytes,
                int waiters,
                int streams,
                int perSecond) {
            this(
                    envelope,
                    batchBytes,
                    batchEvents,
                    headerBytes,
                    DEFAULT_CONNECTIONS,
                    List.of(HeaderFilter.ANY),
                    waiters,
                    streams,
                    perSecond);
        }

        /** The default limits, without a rate limit. */
        public static final Limits DEFAULT = new Limits(64 * 1024, 4 * 1024 * 1024, 1_000, 32 * 1024, 10_000, 256, 0);
    }

    /**
     * Whether any caller on this machine may do everything, provided that the store has never had an administrator's
     * key.
     */
    public boolean open() {
        return keys.isEmpty() && !access.hasProvider();
    }

    /**
     * Refuses a node that would be open to other machines or has guessable keys (KON-1201), and unsafe JWT settings
     * (KON-1203).
     *
     * @param closed whether the store has ever had an administrator's key
     */
    void check(boolean closed) {
        if (jwt != null) {
            jwt.check();
        }
        access.issuers().forEach(IngressSettings::check);
        if (open() && !closed && !isLoopback()) {
            throw new KontorException(
                    Code.UNSAFE_ADDRESS,
                    "the node would listen on " + host + ", which other machines reach, but no key is"
                            + " configured; configure a key (KONTOR_HTTP_KEYS or http.keys-file), make one with"
                            + " ./kontor keys add NAME --role admin --data FOLDER, or listen on 127.0.0.1");
        }
        keys.forEach((name, key) -> {
            if (key.length() < SHORTEST_KEY) {
                throw new KontorException(
                        Code.UNSAFE_ADDRESS,
                        "the key of '" + name + "' has " + key.length() + " characters; at least " + SHORTEST_KEY
                                + " are needed, as from: openssl rand -hex 32");
            }
        });
    }

    private static void check(AccessSettings.Issuer issuer) {
        try {
            issuer.tokens().check();
        } catch (KontorException e) {
            throw new KontorException(
                    Code.INVALID_JWT_SETTINGS,
                    String.valueOf(e.getMessage()).replace("http.jwt", "http.issuers." + issuer.name()),
                    e);
        }
    }

    boolean isLoopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new KontorException(
                    Code.UNSAFE_ADDRESS, "the address to listen on, '" + host + "', cannot be resolved", e);
        }
    }
}
