package kontor.ingress.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kontor.ingress.JwtSettings;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to an OpenID Connect provider: its discovery document, and bounded calls to its endpoints. */
final class OidcProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OidcProvider.class);
    private static final Duration CACHE_TTL = Duration.ofHours(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SKEW = Duration.ofSeconds(60);
    private static final int MAX_RESPONSE_BYTES = 256 * 1024;
    private static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");

    /** Anyone can begin a sign-in, so the number of concurrent calls to the provider is limited. */
    private static final int MAX_CALLS = 32;

    private final OidcSettings settings;
    private final InstantSource clock;
    private final Semaphore free = new Semaphore(MAX_CALLS);
    private volatile @Nullable Endpoints endpoints;

    /**
     * The content of the discovery document.
     *
     * @param idTokens verifies the provider's ID tokens for this client
     * @param accessTokens verifies its access tokens, if they are JWTs
     * @param secretInBody whether the provider accepts the client secret only in the form body
     */
    record Endpoints(
            URI authorization,
            URI token,
            @Nullable URI userInfo,
            JwtVerifier idTokens,
            JwtVerifier accessTokens,
            boolean secretInBody,
            Instant until) {}

    /** A JSON response. */
    record Response(int status, JsonNode body) {}

    OidcProvider(OidcSettings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Returns the endpoints. They are discovered at the first sign-in, so that a node can start while its provider is
     * down. Refused with KON-1663.
     */
    Endpoints endpoints() {
        var known = endpoints;
        if (known == null || clock.instant().isAfter(known.until())) {
            known = discover();
            endpoints = known;
        }
        return known;
    }

    private Endpoints discover() {
        var issuer = withoutSlash(settings.issuer().toString());
        var answer = call(HttpRequest.newBuilder(URI.create(issuer + "/.well-known/openid-configuration")));
        var document = answer.body();
        if (answer.status() != 200) {
            throw unusable("the request for its discovery document returned the status " + answer.status());
        }
        var named = document.path("issuer").asText();
        if (!withoutSlash(named).equals(issuer)) {
            throw unusable("its discovery document names the issuer " + document.get("issuer")
                    + ", and http.oidc.issuer must be that address"
                    + (named.contains("{tenantid}") ? ", with the id of your tenant" : ""));
        }
        var keys = new JwtSettings.Keys.Published(address(document, "jwks_uri"), ALGORITHMS);
        var methods = document.path("token_endpoint_auth_methods_supported")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        var tokens = new JwtSettings(named, settings.clientId(), keys, "sub", SKEW);
        return new Endpoints(
                address(document, "authorization_endpoint"),
                address(document, "token_endpoint"),
                document.hasNonNull("userinfo_endpoint") ? address(document, "userinfo_endpoint") : null,
                new JwtVerifier(tokens, clock),
                JwtVerifier.forAnyAudience(tokens, clock),
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic"),
                clock.instant().plus(CACHE_TTL));
    }

    private static String withoutSlash(String url) {
        return url.replaceFirst("/$", "");
    }

    private URI address(JsonNode document, String member) {
        try {
            var url = new URI(document.path(member).asText());
            if (JwtSettings.isTrusted(url)) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw unusable("its " + member + " is " + document.get(member) + ", not an https address");
    }

    /** Calls an endpoint. Redirects are not followed: the request may carry the client's secret. */
    Response call(HttpRequest.Builder request) {
        if (!free.tryAcquire()) {
            throw new KontorException(
                    Code.IDENTITY_PROVIDER_UNREACHABLE, "too many sign-ins are in progress; try again in a moment");
        }
        var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            var response = http.sendAsync(
                            request.header("Accept", "application/json").build(),
                            BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return new Response(response.statusCode(), json(response.body()));
        } catch (ExecutionException e) {
            throw unusable("it cannot be reached (" + e.getCause() + ")");
        } catch (TimeoutException e) {
            throw unusable("it did not answer within " + TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unusable("the node is stopping");
        } finally {
            http.shutdownNow();
            free.release();
        }
    }

    private static JsonNode json(byte[] bytes) {
        try {
            return Json.parseWhole(bytes);
        } catch (KontorException e) {
            return Json.object();
        }
    }

    KontorException unusable(String reason) {
        LOG.warn("the identity provider {} cannot be used: {}", settings.issuer(), reason);
        return new KontorException(
                Code.IDENTITY_PROVIDER_UNREACHABLE,
                "the identity provider " + settings.issuer() + " cannot be used: " + reason
                        + "; try again, or check http.oidc");
    }
}
