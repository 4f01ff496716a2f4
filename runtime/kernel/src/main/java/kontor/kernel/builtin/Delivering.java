package kontor.kernel.builtin;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.where;

import java.time.Duration;
import java.time.Instant;
import kontor.kernel.personal.Erasure;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Delivery.Release;
import kontor.sdk.builtin.Delivery.State;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Change;

/**
 * Hands a delivery to its channel's server, and retries until it is accepted, is refused, or times out. Each attempt is
 * a separate step, so the delivery shows the number of attempts and a crash repeats at most the one in progress.
 *
 * <p>All attempts but the first belong to the rule of {@code Delivery.release}, whose runs for one delivery take turns.
 * A run stops when it finds that another run has made an attempt in the meantime. A delivery can therefore be released
 * at any time, and is never handed over by two runs at once.
 */
final class Delivering {
    /** The time for which a delivery is retried, which RFC 5321 (4.5.4.1) gives for mail. */
    static final Duration PATIENCE = Duration.ofDays(5);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofHours(1);

    private Delivering() {}

    /** Makes the first attempt for a new delivery. */
    static void first(Delivery delivery) {
        var result = handOver(delivery);
        if (note(delivery, result, stateAfter(result, now())).state() == State.QUEUED) {
            send($.Delivery.release, new Release(delivery.id()), in(pause(result, now())));
        }
    }

    /** Sends a delivery that is held, is waiting for a retry, or has failed. Does nothing if it has been sent. */
    static void again(String id) {
        var began = now();
        var delivery = db.get($.Delivery, id);
        if (delivery.to().equals(Erasure.TEXT)) {
            giveUp(delivery);
            return;
        }
        while (isOpen(delivery)) {
            var result = handOver(delivery);
            delivery = note(delivery, result, stateAfter(result, began));
            if (delivery.state() != State.QUEUED) {
                return;
            }
            sleep(pause(result, began));
            var now = db.get($.Delivery, id);
            if (now.attempts() != delivery.attempts()) {
                return;
            }
            delivery = now;
        }
    }

    private static void giveUp(Delivery forgotten) {
        if (forgotten.state() != State.SENT) {
            db.update($.Delivery, forgotten.id(), $.Delivery.state.to(State.FAILED));
        }
    }

    // A queued delivery without attempts has its first attempt in progress.
    private static boolean isOpen(Delivery delivery) {
        return switch (delivery.state()) {
            case HELD, FAILED -> true;
            case QUEUED -> delivery.attempts() > 0;
            case SENT -> false;
        };
    }

    private static Handed handOver(Delivery delivery) {
        return Run.current().call(delivery.channel(), "deliver", delivery, Handed.class);
    }

    private static State stateAfter(Handed result, Instant began) {
        return switch (result.outcome()) {
            case SENT -> State.SENT;
            case REFUSED -> State.FAILED;
            case HELD -> State.HELD;
            case LATER -> now().isBefore(began.plus(PATIENCE)) ? State.QUEUED : State.FAILED;
        };
    }

    private static Delivery note(Delivery delivery, Handed result, State state) {
        Change<Delivery> error =
                result.detail() == null ? $.Delivery.error.clear() : $.Delivery.error.to(result.detail());
        var noted = db.update(
                $.Delivery,
                delivery.id(),
                $.Delivery.state.to(state),
                $.Delivery.attempts.plus(result.outcome() == Handed.Outcome.HELD ? 0 : 1),
                error);
        if (Boolean.TRUE.equals(result.back())) {
            each(
                    $.Delivery,
                    where($.Delivery.state.is(State.QUEUED), $.Delivery.channel.is(delivery.channel())),
                    waiting -> send($.Delivery.release, new Release(waiting.id())));
        }
        return noted;
    }

    // The pause equals the time spent retrying so far, plus jitter so that deliveries that failed together do not retry
    // together.
    private static Duration pause(Handed result, Instant began) {
        var pause = Duration.between(began, now());
        pause = pause.compareTo(SHORTEST) < 0 ? SHORTEST : pause;
        pause = pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
        if (result.after() != null && result.after() > pause.toSeconds()) {
            pause = Duration.ofSeconds(result.after());
        }
        return pause.plusMillis(Run.current().random().nextLong(pause.toMillis() / 4 + 1));
    }
}
