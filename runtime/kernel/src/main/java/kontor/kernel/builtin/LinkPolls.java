package kontor.kernel.builtin;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.CheckoutLink.Status;

/** Plans the next look at Stripe, so that a checkout link needs neither a webhook nor a customer who returns. */
final class LinkPolls {
    private LinkPolls() {}

    static void plan(LinkState link) {
        if (link.status.isClosed()
                && link.session == null
                && !link.awaitsBank
                && link.lapsed.isEmpty()
                && (link.isIdle() || link.hasMoney())) {
            link.nextPoll = null;
            return;
        }
        var due = in(pause(link)).truncatedTo(ChronoUnit.SECONDS);
        if (link.status == Status.OPEN && link.expires.isAfter(now()) && link.expires.isBefore(due)) {
            due = link.expires;
        }
        if (link.nextPoll == null || due.isBefore(link.nextPoll) || link.nextPoll.isBefore(now())) {
            var poll = new Advance(link.id, Reason.POLL, null, null, due);
            link.nextPoll = due;
            link.events.add(() -> send($.CheckoutLink.advance, poll, Objects.requireNonNull(poll.due())));
        }
    }

    // Most customers pay within minutes, so the pauses double from the visit on. Without a visit, nobody knows Stripe's
    // page.
    private static Duration pause(LinkState link) {
        var elapsed = Duration.between(Objects.requireNonNullElse(link.visited, link.created), now());
        if (!link.isIdle()) {
            return between(hours(1), elapsed, days(1));
        }
        return link.session != null && link.visited != null && elapsed.compareTo(days(1)) < 0
                ? between(minutes(1), elapsed, hours(1))
                : days(1);
    }

    private static Duration between(Duration least, Duration wanted, Duration most) {
        return Duration.ofSeconds(Math.clamp(wanted.toSeconds(), least.toSeconds(), most.toSeconds()));
    }
}
