package kontor.ingress;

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
 * An issuer's published keys, read a few times at once and then at most once a pause. Whoever asks for a key that may have
 * been published just now waits for the next read: tokens with made-up keys slow down only each other, and none that is valid
 * is taken for one of theirs.
 */
final class IssuerKeys extends JWKSetSourceWrapper<SecurityContext> {
    private static final int BURST = 4;

    private final long pause;
    // The time at which all reads so far would have been due, one a pause.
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

    /** Takes the next turn; returns when it is. */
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

    /** Whether a token names a key that is not known, and was signed with one that is: no other key will make it valid. */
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
            // Another kind of key.
            return false;
        }
    }
}
