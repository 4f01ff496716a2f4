package kontor.connectors.fetch;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.connectors.Connections;
import kontor.connectors.OnFirstUse;
import kontor.kernel.port.Connector;
import kontor.kernel.port.FetchFailures;
import kontor.kernel.port.Tracing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import okhttp3.Dns;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * {@code api.fetch}, on OkHttp: the JDK's client resolves names itself and cannot be told to connect to the address that was
 * checked. No proxy is used, because it would resolve the name once more.
 */
public final class FetchConnector implements Connector {
    /** The name by which rules call it. */
    public static final String NAME = "fetch";

    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final Duration timeout;
    private final Map<String, FetchSettings.Credential> credentials = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final SecretMasker secrets;
    private final Rewrites rewrites;
    private final AddressGuard guard;
    private final ResponseReader responses;
    private final Supplier<Clients> clients;

    /** Creates the connector. Fails with KON-1001 if the settings are invalid. */
    public FetchConnector(FetchSettings settings) {
        this(settings, InetAddress::getAllByName);
    }

    FetchConnector(FetchSettings settings, AddressGuard.Resolver resolver) {
        timeout = settings.timeout();
        credentials.putAll(settings.credentials());
        secrets = new SecretMasker(settings.credentials().values());
        rewrites = new Rewrites(settings.rewrite());
        guard = new AddressGuard(settings.allow(), rewrites.targets(), resolver);
        responses = new ResponseReader(settings.maxAnswer());
        clients = OnFirstUse.of(() -> Clients.guardedBy(guard));
    }

    /** Turns a successful response into the step's answer. */
    @FunctionalInterface
    private interface Reader {
        JsonNode read(Response response, String what) throws IOException;
    }

    /** A client that resolves names through the guard, and an unguarded one for addresses that the configuration chose. */
    private record Clients(OkHttpClient guarded, OkHttpClient unguarded) {
        static Clients guardedBy(AddressGuard guard) {
            var guarded = Connections.careful(new OkHttpClient.Builder())
                    .dns(guard)
                    .proxy(Proxy.NO_PROXY)
                    .followRedirects(false)
                    .followSslRedirects(false)
                    .connectTimeout(Duration.ofSeconds(10))
                    .readTimeout(Duration.ZERO)
                    .writeTimeout(Duration.ZERO)
                    .build();
            return new Clients(guarded, guarded.newBuilder().dns(Dns.SYSTEM).build());
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * {@code fetch}: a {@link kontor.sdk.api.FetchRequest} to a {@link kontor.sdk.api.Fetched}; {@code download}: to the id of a file. Refused with KON-4120
     * (status 400 or more), KON-4121 (not a public address), KON-4122 (too large), KON-4123 (no JSON), KON-4124 (too many
     * redirects), KON-4125 (cannot be sent), KON-4002 (another operation).
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws IOException {
        Reader reader = switch (operation) {
            case "fetch" -> responses::read;
            case "download" -> (response, _) -> FileTransfer.store(response, idempotencyKey);
            default -> throw Connector.unknownOperation(NAME, operation, "fetch, download");
        };
        var validated = ValidatedRequest.of(request, timeout);
        try {
            return follow(validated, idempotencyKey, reader);
        } catch (AddressGuard.NotPublic e) {
            throw new KontorException(Code.FETCH_ADDRESS_NOT_PUBLIC, secrets.mask(e.getMessage()));
        } catch (KontorException e) {
            throw new KontorException(e.code(), secrets.mask(e.getMessage()));
        } catch (IOException e) {
            var what = describe(validated.method(), validated.url());
            var reason = secrets.mask(e.getMessage());
            // Without the cause, whose message cannot be cleared of secrets.
            throw new IOException(reason.startsWith(what + " ") ? reason : what + ": " + reason);
        }
    }

    private JsonNode follow(ValidatedRequest validated, String key, Reader reader) throws IOException {
        var url = validated.url();
        var request = request(validated, key);
        var until = System.nanoTime() + validated.timeout().toNanos();
        for (int hops = 0; hops <= MAX_REDIRECTS; hops++) {
            try (var response = send(request, until)) {
                var next = redirect(response, url);
                if (next == null) {
                    return answer(response, describe(request.method(), url), reader);
                }
                request = redirected(request, response.code(), url, next);
                url = next;
            }
        }
        throw new KontorException(
                Code.TOO_MANY_REDIRECTS,
                describe(validated.method(), validated.url()) + " was redirected more than " + MAX_REDIRECTS
                        + " times, finally to " + SecretMasker.withoutQuery(url));
    }

    private static Request request(ValidatedRequest validated, String key) {
        var request = new Request.Builder()
                .url(validated.url())
                .headers(validated.headers())
                .method(validated.method(), validated.body());
        if (validated.headers().get("Accept") == null) {
            request.header("Accept", "application/json, */*;q=0.8");
        }
        if (validated.headers().get("User-Agent") == null) {
            request.header("User-Agent", "Kontor");
        }
        if (validated.isMutating() && validated.headers().get("Idempotency-Key") == null) {
            request.header("Idempotency-Key", key);
        }
        if (validated.headers().get(Tracing.HEADER) == null) {
            Tracing.headers().forEach(request::header);
        }
        return request.build();
    }

    private Response send(Request request, long until) throws IOException {
        var left = until - System.nanoTime();
        if (left <= 0) {
            throw new IOException("timeout");
        }
        var place = rewrites.apply(request.url());
        guard.check(place);
        var sent = request.newBuilder().url(place);
        // Chosen by the host after rewriting, so that the credential reaches no other host.
        var credential = credentials.get(place.host());
        if (credential != null) {
            requireSafe(place);
            sent.header(credential.header(), credential.value());
        }
        var both = clients.get();
        var call = (guard.isRewriteTarget(place) ? both.unguarded() : both.guarded()).newCall(sent.build());
        call.timeout().timeout(left, TimeUnit.NANOSECONDS);
        return call.execute();
    }

    private void requireSafe(HttpUrl place) {
        if (!place.isHttps() && !guard.allows(place)) {
            throw ValidatedRequest.malformed(
                    "there is a credential for " + place.host() + ", but the address is http",
                    "https, or the host in fetch.allow");
        }
    }

    private static @Nullable HttpUrl redirect(Response response, HttpUrl from) {
        var location = response.header("Location");
        return location == null || !REDIRECTS.contains(response.code()) ? null : from.resolve(location);
    }

    // As in browsers: after a 303, and after a 301 or 302 to a POST, the request continues as a GET.
    private static Request redirected(Request request, int status, HttpUrl from, HttpUrl to) {
        var next = request.newBuilder().url(to);
        var method = request.method();
        var asGet = status == 303 && !method.equals("HEAD") || status < 303 && method.equals("POST");
        if (asGet) {
            next.method("GET", (RequestBody) null).removeHeader("Content-Type").removeHeader("Idempotency-Key");
        }
        return Redirects.leavesServer(from, to) ? Redirects.withoutSecrets(next.build()) : next.build();
    }

    private static JsonNode answer(Response response, String what, Reader reader) throws IOException {
        var status = response.code();
        if (!FetchFailures.isFailure(status)) {
            return reader.read(response, what);
        }
        var said = what + " answered " + status + ": " + ResponseReader.excerpt(response);
        throw FetchFailures.refusal(status, said, response.header("Retry-After"));
    }

    private static String describe(String method, HttpUrl url) {
        return method.toUpperCase(Locale.ROOT) + " " + SecretMasker.withoutQuery(Objects.requireNonNull(url));
    }
}
