package kontor.node.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Json;

/** An OpenID Connect provider on loopback, with a login page. It checks the client's secret, the redirect address and PKCE. */
public final class IdentityProvider implements AutoCloseable {
    public static final String CLIENT = "console";
    public static final String SECRET = "the-consoles-secret";

    private final ECKey key = newKey();
    private final HttpServer server;
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();
    private final Map<String, Grant> codes = new ConcurrentHashMap<>();

    private record Account(Map<String, Object> idToken, Map<String, Object> userInfo, ECKey signer) {}

    private record Grant(String user, Map<String, String> request) {}

    public IdentityProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/.well-known/openid-configuration",
                call -> json(
                        call,
                        200,
                        Map.of(
                                "issuer", url(),
                                "authorization_endpoint", url() + "/authorize",
                                "token_endpoint", url() + "/token",
                                "userinfo_endpoint", url() + "/userinfo",
                                "jwks_uri", url() + "/keys")));
        server.createContext("/keys", call -> json(call, 200, new JWKSet(key).toJSONObject(true)));
        server.createContext("/authorize", this::authorize);
        server.createContext("/token", this::token);
        server.createContext("/userinfo", this::userInfo);
        server.start();
    }

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("k1").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds a user with a verified address at example.com; the claims replace the usual ones of the ID token. */
    public void user(String name, Map<String, Object> claims) {
        user(name, claims, key);
    }

    void user(String name, Map<String, Object> claims, ECKey signer) {
        var all = new HashMap<String, Object>(Map.of("email", name + "@example.com", "email_verified", true));
        all.putAll(claims);
        accounts.put(name, new Account(all, Map.of(), signer));
    }

    /** Adds a user whose claims are only at the user info endpoint. */
    void terseUser(String name, Map<String, Object> claims) {
        accounts.put(name, new Account(Map.of(), claims, key));
    }

    /** Adds a user with just these claims in the ID token, and those at the user info endpoint. */
    void splitUser(String name, Map<String, Object> idToken, Map<String, Object> userInfo) {
        accounts.put(name, new Account(idToken, userInfo, key));
    }

    /** The code that a user gets for an authorization request. */
    public String login(String user, String query) {
        var code = UUID.randomUUID().toString();
        codes.put(code, new Grant(user, form(query)));
        return code;
    }

    /** An access token for the node's API. */
    public String jwt(String subject, Map<String, Object> claims) {
        return signed(subject, "kontor", claims, key);
    }

    private void authorize(HttpExchange call) throws IOException {
        var query = call.getRequestURI().getRawQuery();
        if (call.getRequestMethod().equals("GET")) {
            reply(call, 200, "text/html", """
                    <!doctype html><link rel="icon" href="data:,"><form method="post">
                    <label>User <input name="user"></label><button>Log in</button></form>""");
            return;
        }
        var user = posted(call).getOrDefault("user", "");
        var request = form(query);
        var outcome = accounts.containsKey(user) ? "code=" + login(user, query) : "error=access_denied";
        call.getResponseHeaders()
                .set("Location", request.get("redirect_uri") + "?" + outcome + "&state=" + request.get("state"));
        reply(call, 303, "text/plain", "see other");
    }

    private void token(HttpExchange call) throws IOException {
        var basic = Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(StandardCharsets.UTF_8));
        if (!("Basic " + basic).equals(call.getRequestHeaders().getFirst("Authorization"))) {
            json(call, 401, Map.of("error", "invalid_client"));
            return;
        }
        var form = posted(call);
        var grant = codes.remove(form.getOrDefault("code", ""));
        var account = grant == null ? null : accounts.get(grant.user());
        if (grant == null || account == null || !matches(grant.request(), form)) {
            json(call, 400, Map.of("error", "invalid_grant"));
            return;
        }
        var claims = new HashMap<String, Object>(Map.of("nonce", grant.request().getOrDefault("nonce", "")));
        claims.putAll(account.idToken());
        json(
                call,
                200,
                Map.of(
                        "access_token",
                        grant.user(),
                        "id_token",
                        signed(grant.user(), CLIENT, claims, account.signer())));
    }

    private static boolean matches(Map<String, String> request, Map<String, String> form) {
        try {
            var digest = MessageDigest.getInstance("SHA-256")
                    .digest(form.getOrDefault("code_verifier", "").getBytes(StandardCharsets.US_ASCII));
            return "S256".equals(request.get("code_challenge_method"))
                    && Base64.getUrlEncoder()
                            .withoutPadding()
                            .encodeToString(digest)
                            .equals(request.get("code_challenge"))
                    && "authorization_code".equals(form.get("grant_type"))
                    && form.getOrDefault("redirect_uri", "").equals(request.get("redirect_uri"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void userInfo(HttpExchange call) throws IOException {
        var user = call.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length());
        var claims = new HashMap<String, Object>(Map.of("sub", user));
        claims.putAll(accounts.getOrDefault(user, new Account(Map.of(), Map.of(), key))
                .userInfo());
        json(call, 200, claims);
    }

    private String signed(String subject, String audience, Map<String, Object> more, ECKey signer) {
        var claims = new JWTClaimsSet.Builder()
                .issuer(url())
                .audience(audience)
                .subject(subject)
                .claim("exp", Instant.now().plusSeconds(3_600).getEpochSecond());
        more.forEach(claims::claim);
        var jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").build(), claims.build());
        try {
            jwt.sign(new ECDSASigner(signer));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return jwt.serialize();
    }

    private static Map<String, String> posted(HttpExchange call) throws IOException {
        return form(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    }

    private static Map<String, String> form(String text) {
        return Stream.of(text.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }

    private static void json(HttpExchange call, int status, Map<String, ?> body) throws IOException {
        reply(call, status, "application/json", Json.text(Json.of(body)));
    }

    private static void reply(HttpExchange call, int status, String type, String body) throws IOException {
        try (call) {
            var bytes = body.getBytes(StandardCharsets.UTF_8);
            call.getResponseHeaders().set("Content-Type", type);
            call.sendResponseHeaders(status, bytes.length);
            call.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
