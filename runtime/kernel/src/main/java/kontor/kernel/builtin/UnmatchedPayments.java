package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.List;
import kontor.kernel.port.StripeRecords;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.UnmatchedPayment;

/** Finds money that came through a checkout link and is not in the books, because a restore has lost the link or its session. */
final class UnmatchedPayments {
    private UnmatchedPayments() {}

    /** Searches one day's sessions. Stripe lists them by their creation, and they can be paid for 24 hours after it. */
    static void search() {
        var until = now().minus(hours(25));
        var undecided = where($.UnmatchedPayment.reported.is(false));
        if (StripeReads.list(
                        StripeRecords.CHECKOUTS,
                        until.minus(days(1)),
                        until,
                        StripeRecords.Checkouts.class,
                        UnmatchedPayments::note)
                && db.count($.UnmatchedPayment, undecided) > 0) {
            each($.UnmatchedPayment, undecided, found -> decide(found));
        }
    }

    private static void note(List<UnmatchedPayment> page) {
        var ids = $.Payment.id.in(page.stream().map(UnmatchedPayment::link).toList());
        var booked = $.Payment.intent.in(page.stream().map(UnmatchedPayment::id).toList());
        // A count keeps the usual page out of the run's record.
        if (db.count($.Payment, where(ids, booked)) < page.size()) {
            var intents = db.list($.Payment, where(ids, booked)).stream()
                    .map(Payment::intent)
                    .toList();
            page.stream()
                    .filter(found -> !intents.contains(found.id()))
                    .forEach(found -> db.tryCreate($.UnmatchedPayment, found));
        }
    }

    private static void decide(UnmatchedPayment found) {
        var word = api.stripe.paymentStatus(found.id()).status();
        // The customer may still send a transfer. If its link is there, that follows it.
        if (word.equals("requires_action")
                && BALANCES.applies()
                && db.find($.CheckoutLink, found.link()).isEmpty()) {
            return;
        }
        var status = PaymentOutcomes.status(word);
        if (status == Payment.Status.DECLINED || isAdopted(found)) {
            db.delete($.UnmatchedPayment, found.id());
        } else if (status == Payment.Status.SUCCEEDED
                && db.tryUpdate(
                                $.UnmatchedPayment,
                                found.id(),
                                where($.UnmatchedPayment.reported.is(false)),
                                $.UnmatchedPayment.reported.to(true))
                        .isPresent()) {
            send(
                    $.Payment.unmatched,
                    new Payment.Unmatched(found.link(), found.id(), found.amount(), found.currency()));
        }
    }

    // A link does not find the session if its id has gone to another customer.
    private static boolean isAdopted(UnmatchedPayment found) {
        if (db.find($.CheckoutLink, found.link()).isPresent()) {
            LinkRequests.advance(found.link(), CheckoutLink.Reason.LOOK);
        }
        return db.count($.Payment, where($.Payment.id.in(found.link(), found.id()), $.Payment.intent.is(found.id())))
                > 0;
    }
}
