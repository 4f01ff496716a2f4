package kontor.kernel.port;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The possible effect of the earlier attempts of a call that costs money. It is recorded with the step while that has no outcome.
 *
 * @param step the idempotency key of the step that made the first attempt, by which the provider's objects are found
 * @param number the request that is meant: one of the keys derived from the step's, or one of its purchases
 * @param level what is known about that request
 * @param since when it may first have been sent
 * @param cutOff the start of the last attempt that ended without saying what it did, as in a crash
 * @param waived whether an operator has retried the failed run since, which allows one new request
 */
public record Doubt(
        String step,
        int number,
        Level level,
        Instant since,
        @Nullable Instant cutOff,
        boolean waived) {
    /** The degree of doubt about a request. */
    public enum Level {
        /** It was not sent, or the provider has refused it. */
        NONE,
        /** It may have arrived. If it has taken effect, the provider soon shows that. */
        UNANSWERED,
        /** The provider may still carry it out, at any time. */
        UNDECIDED
    }

    /** Returns the state of a step that has sent nothing. */
    public static Doubt none(String step, Instant now) {
        return new Doubt(step, 1, Level.NONE, now, null, false);
    }

    /** Whether a request may have taken effect. */
    public boolean isOpen() {
        return level != Level.NONE;
    }

    /** Returns the state once it is known that the request has had no effect. */
    public Doubt settled() {
        return new Doubt(step, number, Level.NONE, since, null, false);
    }

    /** Returns the state before another request, which has not been sent. */
    public Doubt before(int request) {
        return new Doubt(step, request, Level.NONE, since, null, false);
    }

    /** Returns the state after the request was sent without a result. That uses up a waiver. */
    public Doubt raised(Level to, Instant now) {
        return new Doubt(step, number, level.compareTo(to) < 0 ? to : level, isOpen() ? since : now, null, false);
    }

    /** Returns the state if the attempt that began at this time never ends. */
    public Doubt cutOffAt(Instant start) {
        return new Doubt(step, number, isOpen() ? level : Level.UNANSWERED, isOpen() ? since : start, start, waived);
    }

    /** Returns the state after an operator's retry. */
    public Doubt asWaived() {
        return new Doubt(step, number, level, since, cutOff, isOpen());
    }
}
