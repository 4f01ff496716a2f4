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
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
     * @param verified whether the provider vouches for the name: people may enter any mail address
     */
    public record Person(String name, boolean verified, List<String> roles, List<String> groups) {}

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

    // Some providers put nothing but the subject into the ID token.
    private JwtClaims withUserInfo(JwtClaims claims, OidcProvider.Endpoints endpoints, String accessToken) {
        var names = settings.claims();
        var whole = claims.has(names.name()) && (claims.has(names.roles()) || claims.has(names.groups()));
        URI endpoint = endpoints.userInfo();
        if (whole || endpoint == null || !ACCESS_TOKEN.matcher(accessToken).matches()) {
            return claims;
        }
        var answer = provider.call(HttpRequest.newBuilder(endpoint).header("Authorization", "Bearer " + accessToken));
        if (answer.status() != 200 || !answer.body().path("sub").asText().equals(claims.text("sub"))) {
            return claims;
        }
        try {
            var all = new HashMap<>(JSONObjectUtils.parse(Json.text(answer.body())));
            if (claims.has("email") && !answer.body().path("email").asText().equals(claims.text("email"))) {
                all.remove("email_verified");
            }
            all.putAll(claims.values());
            return new JwtClaims(all);
        } catch (ParseException e) {
            throw provider.unusable("its user info is not a JSON object");
        }
    }

    private Person person(JwtClaims claims) {
        var names = settings.claims();
        var name = claims.text(names.name());
        if (name == null || !JwtClaims.isName(name)) {
            throw failed("the provider sends no name in the claim '" + names.name()
                    + "'; ask for it in http.oidc.scopes, or name another in http.oidc.name-claim");
        }
        var byMail = names.name().equals("email");
        if (byMail && "false".equals(claims.text("email_verified"))) {
            throw failed("the provider has not verified the address " + name + "; verify it there first");
        }
        var verified = !byMail || "true".equals(claims.text("email_verified"));
        return new Person(name, verified, claims.words(names.roles()), claims.texts(names.groups()));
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
