package kontor.ingress.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetSourceWrapper;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits the reads of an issuer's published keys: a short burst, then one read per pause. A request for a key that
 * may just have been published waits for the next read. Tokens with bogus key ids therefore delay only each other, and
 * a valid token is never mistaken for one of them.
 */
final class IssuerKeys extends JWKSetSourceWrapper<SecurityContext> {
    private static final int BURST = 4;

    private final long pause;
    // The time by which all reads so far would have been made, at one per pause.
    private long due;
    private volatile JWKSet last = new JWKSet();
    private volatile @Nullable Failure failure;

    private record Failure(KeySourceException reason, long until) {}

    IssuerKeys(JWKSetSource<SecurityContext> source, Duration pause) {
        super(source);
        this.pause = pause.toNanos();
        this.due = System.nanoTime() - BURST * this.pause;
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator refresh, long now, SecurityContext context)
            throws KeySourceException {
        var before = failure;
        if (before != null && System.nanoTime() - before.until < 0) {
            throw before.reason;
        }
        await(reserveRead());
        try {
            last = getSource().getJWKSet(refresh, now, context);
            return last;
        } catch (KeySourceException e) {
            failure = new Failure(e, System.nanoTime() + pause);
            throw e;
        }
    }

    /** Reserves the next read, and returns its time. */
    private synchronized long reserveRead() {
        due = Math.max(due, System.nanoTime() - BURST * pause) + pause;
        return due;
    }

    private static void await(long turn) {
        for (long left = turn - System.nanoTime(); left > 0; left = turn - System.nanoTime()) {
            LockSupport.parkNanos(left);
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
        }
    }

    /** Whether a token names an unknown key but is signed with a known one. No new key can make such a token valid. */
    boolean isMisnamed(SignedJWT token) {
        var known = last;
        var name = token.getHeader().getKeyID();
        return name != null
                && known.getKeyByKeyId(name) == null
                && known.getKeys().stream().anyMatch(key -> isSignedWith(token, key));
    }

    private static boolean isSignedWith(SignedJWT token, JWK key) {
        try {
            return key instanceof AsymmetricJWK pair
                    && token.verify(
                            new DefaultJWSVerifierFactory().createJWSVerifier(token.getHeader(), pair.toPublicKey()));
        } catch (JOSEException | IllegalStateException e) {
            // The key is of another type.
            return false;
        }
    }
}
