package kontor.connectors.stripe;

import com.stripe.exception.CardException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.net.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Doubt;
import kontor.kernel.port.Doubt.Level;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to create a step's object at Stripe (https://docs.stripe.com/error-low-level). Stripe replays its first response to
 * an idempotency key for a day, errors included, and may complete a request long after it has answered with an error of its own.
 * So an attempt looks for the object first, and then repeats the key. The next key follows only a saved refusal, or an operator's
 * retry.
 */
final class IdempotentCreate<T> {
    // Stripe keeps a key for 24 hours; the last one is left for clocks that differ.
    private static final Duration KEY_LIFE = Duration.ofHours(23);
    private static final int MAX_KEYS = 20;

    private final CallAttempt attempt;
    private final Finder<T> finder;
    private boolean searched;

    /** Creates the object under an idempotency key. */
    @FunctionalInterface
    interface Creator<T> {
        T create(RequestOptions key) throws StripeException;
    }

    /** Reads what the request needs. That may be refused, although an earlier attempt has succeeded. */
    @FunctionalInterface
    interface Preparation<T> {
        Creator<T> prepare() throws StripeException;
    }

    /** Finds the object that was created for the step; null if there is none. */
    @FunctionalInterface
    interface Finder<T> {
        @Nullable
        T find() throws StripeException;
    }

    private IdempotentCreate(CallAttempt attempt, Finder<T> finder) {
        this.attempt = attempt;
        this.finder = finder;
    }

    static <T> T create(CallAttempt attempt, Finder<T> finder, Preparation<T> preparation)
            throws StripeException, IOException {
        var once = new IdempotentCreate<>(attempt, finder);
        var made = once.earlier();
        if (made != null) {
            return made;
        }
        once.requireProtection();
        return once.send(once.prepared(preparation));
    }

    // An old run may have sent this request before the store was restored, even if this is its first recorded attempt.
    // A run that the restore has lost may have served the same purpose, under a key that protects nothing now.
    private @Nullable T earlier() throws StripeException {
        if (attempt.purpose() != null
                || attempt.doubt().waived()
                || hasExpired(attempt.times().run())) {
            return search();
        }
        try {
            return attempt.doubt().isOpen() ? search() : null;
        } catch (StripeException _) {
            // The key still protects the step, so trouble with listings need not hold it up.
            return null;
        }
    }

    private @Nullable T search() throws StripeException {
        var found = searched ? null : finder.find();
        searched = true;
        return found;
    }

    private boolean hasExpired(Instant keyUsed) {
        return keyUsed.plus(KEY_LIFE).isBefore(attempt.times().now());
    }

    // A key that Stripe has forgotten is as good as a new one.
    private void requireProtection() throws IOException {
        var doubt = attempt.doubt();
        if (doubt.level() == Level.UNDECIDED && hasExpired(doubt.since())) {
            if (!doubt.waived()) {
                throw new IOException("Stripe shows nothing of the request of " + doubt.since()
                        + ", and its idempotency key has expired");
            }
            attempt.report(doubt.before(doubt.number() + 1));
        }
    }

    private Creator<T> prepared(Preparation<T> preparation) throws StripeException {
        try {
            return preparation.prepare();
        } catch (KontorException e) {
            if (attempt.doubt().waived()) {
                attempt.report(attempt.doubt().settled());
            }
            throw e;
        }
    }

    private T send(Creator<T> creator) throws StripeException {
        for (int keys = 1; ; keys++) {
            var before = attempt.doubt();
            var key = before.number() == 1 ? before.step() : before.step() + "~" + before.number();
            // Holds if the client fails in a way of its own, such as on an answer that it cannot read.
            attempt.report(before.raised(Level.UNANSWERED, attempt.times().now()));
            try {
                return creator.create(
                        RequestOptions.builder().setIdempotencyKey(key).build());
            } catch (StripeException e) {
                attempt.report(after(before, e));
                var isOld = StripeErrors.isReplayed(e) || e instanceof IdempotencyException;
                var made = isOld && !(e instanceof CardException) ? found(e) : null;
                if (made != null) {
                    return made;
                }
                if (keys == MAX_KEYS || !allowsNextKey(before, e)) {
                    throw e;
                }
                attempt.report(before.before(before.number() + 1));
            }
        }
    }

    private Doubt after(Doubt before, StripeException e) {
        var now = attempt.times().now();
        return switch (StripeErrors.effect(e)) {
            case TURNED_AWAY -> before;
            case UNANSWERED -> before.raised(Level.UNANSWERED, now);
            case UNDECIDED -> before.raised(Level.UNDECIDED, now);
            case DECLINED -> before.settled();
            // Stripe checks parameters before it looks at the key, so only a saved refusal speaks for an earlier
            // request.
            case REFUSED ->
                before.level() != Level.UNDECIDED || before.waived() || StripeErrors.isReplayed(e)
                        ? before.settled()
                        : before;
        };
    }

    // A declined card is this step's final answer, however often the request is repeated.
    private static boolean allowsNextKey(Doubt before, StripeException e) {
        return switch (StripeErrors.effect(e)) {
            case DECLINED -> false;
            case REFUSED, TURNED_AWAY -> StripeErrors.isReplayed(e);
            case UNANSWERED, UNDECIDED ->
                before.waived()
                        && (StripeErrors.isReplayed(e)
                                || e instanceof IdempotencyException
                                || (before.level() == Level.UNDECIDED && StripeErrors.isSavedFailure(e)));
        };
    }

    // While it is unknown whether the object exists, it is not created again.
    private @Nullable T found(StripeException answer) throws StripeException {
        try {
            return search();
        } catch (StripeException e) {
            answer.addSuppressed(e);
            throw answer;
        }
    }
}
