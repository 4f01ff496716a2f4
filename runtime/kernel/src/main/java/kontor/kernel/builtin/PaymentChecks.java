package kontor.kernel.builtin;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.SeenRefund;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Webhook;

/** Follows money that moves without a request: debits that settle, refunds by staff, and refunds that come back. */
final class PaymentChecks {
    private static final String INTENT = "/data/object/payment_intent";

    /** A refund can fail for 30 days (https://docs.stripe.com/refunds#failed-refunds), and a schedule may be late. */
    private static final int DAYS = 40;

    /** For more values than this, Cassandra scans the table instead of using its index. */
    private static final int LOOKUPS = 16;

    private PaymentChecks() {}

    static void check(String id) {
        var payment = db.find($.Payment, id).map(PaymentProgress::current).orElse(null);
        if (payment != null && payment.status() == Payment.Status.SUCCEEDED) {
            PaymentBalance.current(payment);
        } else if (payment != null && !PaymentOutcomes.poll(payment)) {
            PaymentProgress.lookAgain(() -> PaymentOutcomes.poll(payment));
        }
    }

    static boolean concernsRefund(Webhook.Received hook) {
        return hook.type() instanceof String type
                && (type.startsWith("refund.") || type.startsWith("charge.refund"))
                && hook.at(INTENT) instanceof String;
    }

    // Nothing but the id is taken from a webhook, so its order and its age do not matter.
    static void hint(Webhook.Received hook) {
        checkAll(List.of(String.valueOf(hook.at(INTENT))));
    }

    /** Compares the recent refunds, and polls what is pending. Its own poll may have been cancelled, and an imported row has none. */
    static void search() {
        if (!StripeReads.list(
                StripeRecords.REFUNDS,
                now().minus(days(DAYS)),
                now(),
                StripeRecords.Refunds.class,
                PaymentChecks::compare)) {
            return;
        }
        var debits =
                where($.Payment.status.is(Payment.Status.DUE), $.Payment.intent.exists(), $.Payment.link.missing());
        if (db.count($.Payment, debits) > 0) {
            each($.Payment, debits, debit -> PaymentOutcomes.poll(debit));
        }
        var refunds = where($.Refund.status.is(Refund.Status.DUE), $.Refund.reference.exists());
        if (db.count($.Refund, refunds) > 0) {
            each($.Refund, refunds, refund -> send($.Payment.check, new Payment.Check(refund.order())));
        }
    }

    private static void compare(List<SeenRefund> page) {
        var ids = page.stream()
                .flatMap(seen -> Stream.of(seen.reference(), seen.refund()))
                .filter(Objects::nonNull)
                .toList();
        var rows = db.list($.Refund, where($.Refund.id.in(ids)));
        checkAll(page.stream()
                .filter(seen -> !RefundBookings.isBooked(seen, rows) || mayBeMatched(seen, rows))
                .map(SeenRefund::intent)
                .filter(Objects::nonNull)
                .distinct()
                .toList());
    }

    // The row that staff have stored for a refund has an id of their own.
    private static boolean mayBeMatched(SeenRefund seen, List<Refund> rows) {
        return seen.refund() == null && rows.stream().noneMatch(row -> row.id().equals(seen.reference()));
    }

    private static void checkAll(List<String> intents) {
        for (var some : intents.stream().gather(Gatherers.windowFixed(LOOKUPS)).toList()) {
            db.list($.Payment, where($.Payment.intent.in(some)))
                    .forEach(payment -> send($.Payment.check, new Payment.Check(payment.id())));
        }
    }
}
