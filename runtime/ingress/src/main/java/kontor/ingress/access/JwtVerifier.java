package kontor.ingress.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.URLBasedJWKSetSource;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.proc.SingleKeyJWSKeySelector;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.health.HealthReport;
import com.nimbusds.jose.util.health.HealthStatus;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.MalformedURLException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import kontor.ingress.JwtSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the JSON Web Tokens (RFC 7519) of one issuer: signature, validity period and audience. Unsigned and
 * encrypted tokens are never accepted.
 */
public final class JwtVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(JwtVerifier.class);
    private static final Duration CACHE_TTL = Duration.ofMinutes(5);
    private static final Set<JOSEObjectType> TYPES = Set.of(
            JOSEObjectType.JWT,
            new JOSEObjectType("application/jwt"),
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"));
    /** The time between two reads of the issuer's keys, after an initial burst. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_KEY_SET_BYTES = 256 * 1024;

    private final String accountClaim;
    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final ClaimsVerifier claims;
    private final Duration pause;
    private @Nullable IssuerKeys published;
    private volatile boolean reachable = true;

    public JwtVerifier(JwtSettings settings, InstantSource clock) {
        this(settings, clock, PAUSE);
    }

    /** Creates a verifier with another pause between two reads of the issuer's keys. */
    JwtVerifier(JwtSettings settings, InstantSource clock, Duration pause) {
        this(settings, new ClaimsVerifier(settings, Set.of(settings.audience()), clock), pause);
    }

    /** Returns a verifier that leaves it to the caller to check for whom a token is. */
    static JwtVerifier forAnyAudience(JwtSettings settings, InstantSource clock) {
        return new JwtVerifier(settings, new ClaimsVerifier(settings, null, clock), PAUSE);
    }

    private JwtVerifier(JwtSettings settings, ClaimsVerifier claims, Duration pause) {
        this.accountClaim = settings.accountClaim();
        this.claims = claims;
        this.pause = pause;
        processor.setJWSTypeVerifier((type, _) -> onlyTokens(type));
        processor.setJWSKeySelector(selector(settings.keys()));
        processor.setJWTClaimsSetVerifier(claims);
    }

    // A JWT for another purpose, such as a logout or a proof of possession, has another type (RFC 8725, 3.11).
    private static void onlyTokens(@Nullable JOSEObjectType type) throws BadJOSEException {
        if (type != null && !TYPES.contains(type)) {
            throw new BadJOSEException("the type is " + type);
        }
    }

    /** Verifies claims by the node's clock instead of the system's. */
    private static final class ClaimsVerifier extends DefaultJWTClaimsVerifier<SecurityContext> {
        private final InstantSource clock;

        ClaimsVerifier(JwtSettings settings, @Nullable Set<String> audiences, InstantSource clock) {
            super(
                    audiences,
                    new JWTClaimsSet.Builder().issuer(settings.issuer()).build(),
                    Set.of("exp", settings.accountClaim()),
                    Set.of());
            this.clock = clock;
            setMaxClockSkew((int) settings.clockSkew().toSeconds());
        }

        @Override
        protected Date currentTime() {
            return Date.from(clock.instant());
        }
    }

    private JWSKeySelector<SecurityContext> selector(JwtSettings.Keys keys) {
        return switch (keys) {
            case JwtSettings.Keys.Shared(var secret) ->
                new SingleKeyJWSKeySelector<>(
                        JWSAlgorithm.HS256, new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            case JwtSettings.Keys.Given(var set, var algorithms) -> byId(algorithms, given(set));
            case JwtSettings.Keys.Published(var url, var algorithms) -> byId(algorithms, published(url));
        };
    }

    private static JWSKeySelector<SecurityContext> byId(Set<String> algorithms, JWKSource<SecurityContext> source) {
        var taken = algorithms.stream().map(JWSAlgorithm::parse).collect(Collectors.toSet());
        return new JWSVerificationKeySelector<>(taken, source);
    }

    private static JWKSource<SecurityContext> given(String set) {
        try {
            return new ImmutableJWKSet<>(JWKSet.parse(set));
        } catch (ParseException e) {
            throw new KontorException(
                    Code.INVALID_JWT_SETTINGS, "http.jwt.keys-file is not a JWK set: " + e.getMessage(), e);
        }
    }

    // The key set is read again every five minutes, and when a token names an unknown key. If the issuer is
    // unreachable, the last set stays in use for another fifty minutes.
    private JWKSource<SecurityContext> published(URI url) {
        try {
            var retriever = new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_KEY_SET_BYTES);
            var keys = new IssuerKeys(new URLBasedJWKSetSource<>(url.toURL(), retriever), pause);
            published = keys;
            return JWKSourceBuilder.create(keys)
                    .cache(CACHE_TTL.toMillis(), 2L * TIMEOUT_MILLIS + pause.toMillis())
                    .refreshAheadCache(false)
                    .rateLimited(false)
                    .outageTolerant(true)
                    .healthReporting(this::logHealth)
                    .build();
        } catch (MalformedURLException e) {
            throw new KontorException(Code.INVALID_JWT_SETTINGS, "http.jwt.url is not a URL: " + url, e);
        }
    }

    private void logHealth(HealthReport<?, ?> report) {
        var was = reachable;
        reachable = report.getHealthStatus() == HealthStatus.HEALTHY;
        if (was && !reachable) {
            LOG.warn("the keys of http.jwt.url cannot be read; retrying as tokens arrive", report.getException());
        } else if (reachable && !was) {
            LOG.info("the keys of http.jwt.url can be read again");
        }
    }

    /**
     * Returns a token's account; null if the token is invalid. Refused (KON-1506) while the issuer's keys cannot be
     * read, because the token cannot be verified then.
     */
    @Nullable
    public String account(String token) {
        var verified = claims(token);
        return verified == null ? null : account(verified);
    }

    @Nullable
    String account(JWTClaimsSet verified) {
        if (new JwtClaims(verified.getClaims()).isDisowned(accountClaim)) {
            LOG.debug("a JWT is invalid: its issuer has not verified its {}", accountClaim);
            return null;
        }
        return verified.getClaim(accountClaim) instanceof String account && !account.isBlank() ? account : null;
    }

    /** Returns the claims of a valid token, or null. Refused like {@link #account(String)}. */
    @Nullable
    JWTClaimsSet claims(String token) {
        try {
            return verified(token);
        } catch (ParseException | BadJOSEException | JOSEException e) {
            return invalid(e);
        }
    }

    /** Like {@link #claims}, but throws the reason why a token is invalid. */
    JWTClaimsSet verified(String token) throws ParseException, BadJOSEException, JOSEException {
        var jwt = SignedJWT.parse(token);
        // The claims are checked first: a token that no key could make valid must not cause a request to the issuer.
        claims.verify(jwt.getJWTClaimsSet(), null);
        if (published != null && published.isMisnamed(jwt)) {
            throw new BadJOSEException("it names another key than the one that signed it");
        }
        try {
            return processor.process(jwt, null);
        } catch (KeySourceException e) {
            throw unreachable();
        }
    }

    private static @Nullable JWTClaimsSet invalid(Exception reason) {
        LOG.debug("a JWT is invalid: {}", reason.toString());
        return null;
    }

    private static KontorException unreachable() {
        return new KontorException(
                Code.ISSUER_UNREACHABLE,
                "the keys that tokens are checked with cannot be read just now; try again in a moment");
    }
}
