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
 * Hands a delivery to its channel's server, again and again until it is taken, refused, or given up. Each try is a step
 * of its own: the delivery shows how many there were, and a crash repeats at most the one that was under way.
 *
 * <p>All tries but the first belong to the rule of {@code Delivery.release}, whose runs for one delivery take turns, and
 * a run that finds that another one has tried meanwhile leaves the delivery to it. So it may be released at any time, and
 * is never handed over by two runs at once.
 */
final class Delivering {
    /** How long a delivery is tried: the time that RFC 5321 (4.5.4.1) gives a mail. */
    static final Duration PATIENCE = Duration.ofDays(5);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofHours(1);

    private Delivering() {}

    /** The first try of a delivery that was just made. */
    static void first(Delivery delivery) {
        var handed = handOver(delivery);
        if (note(delivery, handed, stateAfter(handed, now())).state() == State.QUEUED) {
            send($.Delivery.release, new Release(delivery.id()), in(pause(handed, now())));
        }
    }

    /** Delivers what is held, waits for its next try, or has failed; leaves what has arrived. */
    static void again(String id) {
        var began = now();
        var delivery = db.get($.Delivery, id);
        if (delivery.to().equals(Erasure.TEXT)) {
            giveUp(delivery);
            return;
        }
        while (isOpen(delivery)) {
            var handed = handOver(delivery);
            delivery = note(delivery, handed, stateAfter(handed, began));
            if (delivery.state() != State.QUEUED) {
                return;
            }
            sleep(pause(handed, began));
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

    // Without an attempt it is queued while its first one is under way.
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

    private static State stateAfter(Handed handed, Instant began) {
        return switch (handed.outcome()) {
            case SENT -> State.SENT;
            case REFUSED -> State.FAILED;
            case HELD -> State.HELD;
            case LATER -> now().isBefore(began.plus(PATIENCE)) ? State.QUEUED : State.FAILED;
        };
    }

    private static Delivery note(Delivery delivery, Handed handed, State state) {
        Change<Delivery> error =
                handed.detail() == null ? $.Delivery.error.clear() : $.Delivery.error.to(handed.detail());
        var noted = db.update(
                $.Delivery,
                delivery.id(),
                $.Delivery.state.to(state),
                $.Delivery.attempts.plus(handed.outcome() == Handed.Outcome.HELD ? 0 : 1),
                error);
        if (Boolean.TRUE.equals(handed.back())) {
            each(
                    $.Delivery,
                    where($.Delivery.state.is(State.QUEUED), $.Delivery.channel.is(delivery.channel())),
                    waiting -> send($.Delivery.release, new Release(waiting.id())));
        }
        return noted;
    }

    // As long again as it has been tried. A little longer by chance, so that deliveries that failed together do not all
    // come back together.
    private static Duration pause(Handed handed, Instant began) {
        var pause = Duration.between(began, now());
        pause = pause.compareTo(SHORTEST) < 0 ? SHORTEST : pause;
        pause = pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
        if (handed.after() != null && handed.after() > pause.toSeconds()) {
            pause = Duration.ofSeconds(handed.after());
        }
        return pause.plusMillis(Run.current().random().nextLong(pause.toMillis() / 4 + 1));
    }
}
