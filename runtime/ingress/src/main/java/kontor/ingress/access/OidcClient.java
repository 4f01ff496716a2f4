package kontor.ingress.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.JwtSettings;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The authorization code flow of <a href="https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth">OpenID Connect</a>
 * with PKCE (RFC 7636). The nonce is a hash of the verifier, which ties an ID token to one browser without state in the node.
 */
public final class OidcClient {
    private static final Pattern LOCALHOST =
            Pattern.compile("https?://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?(/[\\w./~%-]*)?");
    private static final Pattern ERROR = Pattern.compile("[a-z_]{1,40}");
    private static final Pattern ACCESS_TOKEN = Pattern.compile("[!-~]+");
    private static final int RANDOM_BYTES = 32;

    private final OidcSettings settings;
    private final OidcProvider provider;
    private final SecureRandom secureRandom = new SecureRandom();

    /** The URL of the provider's sign-in page, and the values that the browser keeps until it returns. */
    public record Start(String url, String state, String verifier, String redirect) {}

    /**
     * A person whom the provider has authenticated.
     *
     * @param name the name in histories
     * @param isNamed whether an entry of a role's {@code people} means this person
     * @param hindrances what may keep the person from a role
     */
    public record Person(
            String name, Predicate<String> isNamed, List<String> roles, List<String> groups, List<String> hindrances) {}

    /** Refused with KON-1660 if the settings are unsafe. */
    public OidcClient(OidcSettings settings, InstantSource clock) {
        if (!JwtSettings.isTrusted(settings.issuer())) {
            throw new KontorException(
                    Code.INVALID_SIGN_IN_SETTINGS,
                    "http.oidc.issuer is " + settings.issuer() + "; expected https, or http on this machine");
        }
        this.settings = settings;
        this.provider = new OidcProvider(settings, clock);
    }

    public Duration session() {
        return settings.session();
    }

    /** Returns the end of the token of a session that begins now. */
    public String stamp() {
        return settings.stamp();
    }

    /** Begins a sign-in for the console at this address. */
    public Start start(String console) {
        var redirect = redirect(console);
        var state = random();
        var verifier = random();
        var endpoint = provider.endpoints().authorization();
        var query = form(Map.of(
                "response_type",
                "code",
                "client_id",
                settings.clientId(),
                "redirect_uri",
                redirect,
                "scope",
                String.join(" ", settings.scopes()),
                "state",
                state,
                "nonce",
                nonce(verifier),
                "code_challenge",
                sha256(verifier),
                "code_challenge_method",
                "S256"));
        return new Start(endpoint + (endpoint.getRawQuery() == null ? "?" : "&") + query, state, verifier, redirect);
    }

    // A caller must not choose where the provider sends a code, except to the person's own machine.
    private String redirect(String console) {
        if (settings.redirectUrl() != null) {
            return settings.redirectUrl().toString();
        }
        if (!LOCALHOST.matcher(console).matches()) {
            throw failed("the console is not opened at localhost, and http.oidc.redirect-url is empty; set it to the"
                    + " console's address");
        }
        return console;
    }

    /**
     * Redeems an authorization code. Refused with KON-1661 if the provider or its ID token does not confirm the
     * sign-in.
     */
    public Person finish(String code, String verifier, String console) {
        var endpoints = provider.endpoints();
        var tokens = redeem(endpoints, code, verifier, redirect(console));
        var verified = endpoints.idTokens().claims(tokens.path("id_token").asText());
        if (verified == null) {
            throw failed("the provider's ID token is missing, expired, for another client, or not signed by it");
        }
        var claims = new JwtClaims(verified.getClaims());
        if (!nonce(verifier).equals(claims.text("nonce"))) {
            throw failed("the ID token belongs to another sign-in; sign in again");
        }
        if (claims.has("azp") && !settings.clientId().equals(claims.text("azp"))) {
            throw failed("the ID token was issued to another client");
        }
        return person(
                withUserInfo(claims, endpoints, tokens.path("access_token").asText()));
    }

    private JsonNode redeem(OidcProvider.Endpoints endpoints, String code, String verifier, String redirect) {
        var fields = new HashMap<>(Map.of(
                "grant_type", "authorization_code", "code", code, "code_verifier", verifier, "redirect_uri", redirect));
        var request =
                HttpRequest.newBuilder(endpoints.token()).header("Content-Type", "application/x-www-form-urlencoded");
        var secret = settings.clientSecret();
        if (secret != null && !endpoints.secretInBody()) {
            var pair = (encode(settings.clientId()) + ":" + encode(secret)).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
        } else {
            fields.put("client_id", settings.clientId());
            if (secret != null) {
                fields.put("client_secret", secret);
            }
        }
        var answer = provider.call(request.POST(HttpRequest.BodyPublishers.ofString(form(fields))));
        if (answer.status() == 200) {
            return answer.body();
        }
        var error = answer.body().path("error").asText();
        if (answer.status() >= 500 || !ERROR.matcher(error).matches()) {
            throw provider.unusable("its token endpoint answers with the status " + answer.status());
        }
        throw failed("the provider refused the code with " + error + "; "
                + (error.equals("invalid_grant") ? "sign in again" : "check the client's id and secret in http.oidc"));
    }

    // Providers leave claims out of the ID token: Okta whether the address is verified, others everything but the
    // subject.
    private JwtClaims withUserInfo(JwtClaims claims, OidcProvider.Endpoints endpoints, String accessToken) {
        var names = settings.claims();
        var whole = Stream.of(names.name(), names.roles(), names.groups(), Identity.VERIFIED)
                .allMatch(name -> name.isEmpty() || claims.has(name));
        URI endpoint = endpoints.userInfo();
        if (whole || endpoint == null || !ACCESS_TOKEN.matcher(accessToken).matches()) {
            return claims;
        }
        try {
            return merged(claims, userInfo(endpoint, accessToken));
        } catch (KontorException e) {
            // With a name and a source of roles, the ID token will do.
            if (claims.has(names.name()) && (claims.has(names.roles()) || claims.has(names.groups()))) {
                return claims;
            }
            throw e;
        }
    }

    private JwtClaims userInfo(URI endpoint, String accessToken) {
        var answer = provider.call(HttpRequest.newBuilder(endpoint).header("Authorization", "Bearer " + accessToken));
        try {
            return new JwtClaims(
                    answer.status() == 200 && answer.body().isObject()
                            ? JSONObjectUtils.parse(Json.text(answer.body()))
                            : Map.of());
        } catch (ParseException e) {
            throw provider.unusable("its user info is not a JSON object");
        }
    }

    // A verification speaks only for the address that it comes with.
    private static JwtClaims merged(JwtClaims token, JwtClaims info) {
        if (!Objects.equals(info.text("sub"), token.text("sub"))) {
            return token;
        }
        var all = new HashMap<>(info.values());
        var fromToken = new HashMap<>(token.values());
        fromToken.values().removeIf(Objects::isNull);
        if (!token.has(Identity.EMAIL)) {
            fromToken.remove(Identity.VERIFIED);
        } else if (!Objects.equals(info.text(Identity.EMAIL), token.text(Identity.EMAIL))) {
            all.remove(Identity.VERIFIED);
        }
        all.putAll(fromToken);
        return new JwtClaims(all);
    }

    private Person person(JwtClaims claims) {
        var names = settings.claims();
        var name = claims.text(names.name());
        if (name == null || !JwtClaims.isName(name)) {
            throw failed("the provider sends no name in the claim '" + names.name()
                    + "'; ask for it in http.oidc.scopes, or name another in http.oidc.name-claim");
        }
        if (!JwtClaims.isName(Objects.requireNonNullElse(claims.text("sub"), ""))) {
            throw failed("the provider's ID token has no usable subject");
        }
        if (names.name().equals(Identity.EMAIL) && claims.isDisowned(Identity.EMAIL)) {
            throw failed("the provider has not verified the address " + name + "; verify it there first");
        }
        var identity = new Identity(names, claims);
        return new Person(
                identity.name(),
                identity::is,
                claims.words(names.roles()),
                claims.texts(names.groups()),
                identity.hindrances());
    }

    private static KontorException failed(String reason) {
        return new KontorException(Code.SIGN_IN_NOT_CONFIRMED, "the sign-in failed: " + reason);
    }

    private String random() {
        var bytes = new byte[RANDOM_BYTES];
        secureRandom.nextBytes(bytes);
        return Base64URL.encode(bytes).toString();
    }

    private static String nonce(String verifier) {
        return sha256("nonce " + verifier);
    }

    private static String sha256(String text) {
        return Base64URL.encode(HexFormat.of().parseHex(Keys.hash(text))).toString();
    }

    private static String form(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> field.getKey() + "=" + encode(field.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
