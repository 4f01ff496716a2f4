package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.Disputes;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Payment.DisputeOutcome;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.PaymentDispute.Stage;
import kontor.sdk.builtin.PaymentDispute.Status;
import kontor.sdk.builtin.Webhook;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Turns Stripe's disputes into events. Webhooks and the daily search only name a dispute, and its checks take turns. */
final class DisputeChecks {
    private static final String ID = "/data/object/id";
    // The searches overlap, so that a cancelled run or a paused schedule loses nothing.
    private static final int DAYS = 30;

    private DisputeChecks() {}

    static boolean concernsDispute(Webhook.Received hook) {
        return hook.type() instanceof String type
                && type.startsWith("charge.dispute.")
                && hook.at(ID) instanceof String;
    }

    static void hint(Webhook.Received hook) {
        ask(String.valueOf(hook.at(ID)));
    }

    static void search() {
        var ids = new TreeSet<String>();
        boolean hasStripe =
                StripeReads.list(StripeRecords.DISPUTES, now().minus(days(DAYS)), now(), Disputes.class, page -> {
                    var listed = page.stream().map(PaymentDispute::id).toList();
                    ids.addAll(listed);
                    db.list($.PaymentDispute, where($.PaymentDispute.id.in(listed)))
                            .forEach(known -> ids.remove(known.id()));
                });
        if (hasStripe) {
            db.list($.PaymentDispute, where($.PaymentDispute.status.is(Status.OPEN)))
                    .forEach(open -> ids.add(open.id()));
            ids.forEach(DisputeChecks::ask);
        }
    }

    private static void ask(String id) {
        send($.PaymentDispute.check, new PaymentDispute.Check(id));
    }

    static void check(String id) {
        StripeReads.read(StripeRecords.DISPUTE, id, Disputes.class)
                .map(Disputes::items)
                .orElse(List.of())
                .forEach(DisputeChecks::book);
    }

    private static void book(PaymentDispute seen) {
        var known = db.find($.PaymentDispute, seen.id()).orElse(null);
        var isEscalated = known != null && isEscalated(known, seen);
        var wasOpen = known == null || known.status() == Status.OPEN || isEscalated;
        if (!wasOpen && seen.status() == Status.OPEN) {
            return;
        }
        var row = new PaymentDispute(
                seen.id(),
                known == null ? paymentOf(seen) : known.payment(),
                seen.intent(),
                seen.amount(),
                seen.currency(),
                seen.reason(),
                seen.deadline(),
                seen.status(),
                seen.stage() == null && known != null ? known.stage() : seen.stage());
        db.upsert($.PaymentDispute, row);
        if (known == null) {
            send(
                    $.Payment.disputed,
                    new Payment.Disputed(
                            row.id(),
                            row.payment(),
                            row.intent(),
                            row.amount(),
                            row.currency(),
                            row.reason(),
                            row.deadline(),
                            row.stage()));
        }
        if (isEscalated) {
            send(
                    $.Payment.disputeEscalated,
                    new Payment.DisputeEscalated(
                            row.id(),
                            row.payment(),
                            row.intent(),
                            row.amount(),
                            row.currency(),
                            row.reason(),
                            row.deadline()));
        }
        if (row.status() != Status.OPEN && (wasOpen || known == null || known.status() != row.status())) {
            decided(row, wasOpen);
        }
    }

    private static void decided(PaymentDispute row, boolean wasOpen) {
        if (wasOpen) {
            var outcome = row.status() == Status.WON ? DisputeOutcome.WON : DisputeOutcome.LOST;
            send(
                    $.Payment.disputeClosed,
                    new Payment.DisputeClosed(
                            row.id(),
                            row.payment(),
                            row.intent(),
                            row.amount(),
                            row.currency(),
                            row.reason(),
                            row.deadline(),
                            outcome));
        }
        if (row.intent() instanceof String intent && BALANCES.applies()) {
            scanFor(intent)
                    .filter(payment -> payment.invoice() != null)
                    .ifPresent(payment -> follow(payment, row, wasOpen));
        }
    }

    // The outcome changes what the credit notes owe. A bank may also reverse it after the invoice was collected again.
    private static void follow(Payment payment, PaymentDispute row, boolean wasOpen) {
        if (!PaymentProgress.isReplaced(payment)) {
            send($.Payment.check, new Payment.Check(payment.id()));
        } else if (!wasOpen && row.status() == Status.WON) {
            send(
                    $.Payment.unexpected,
                    new Payment.Unexpected(
                            payment.id(),
                            Objects.requireNonNull(payment.invoice()),
                            payment.account(),
                            row.amount(),
                            payment.currency()));
        }
    }

    // A row of 0.4.0 has no stage, but only an escalation moves the deadline of an open dispute.
    private static boolean isEscalated(PaymentDispute known, PaymentDispute seen) {
        return seen.stage() == Stage.CHARGEBACK
                && (known.stage() == Stage.INQUIRY
                        || (known.stage() == null
                                && known.status() == Status.OPEN
                                && seen.status() == Status.OPEN
                                && !Objects.equals(known.deadline(), seen.deadline())));
    }

    // The metadata may be that of another installation. A link's surplus payment has its intent as its id.
    private static @Nullable String paymentOf(PaymentDispute seen) {
        var intent = seen.intent();
        if (intent == null) {
            return null;
        }
        return Optional.ofNullable(seen.payment())
                .flatMap(id -> db.find($.Payment, id))
                .map(PaymentProgress::current)
                .filter(payment -> intent.equals(payment.intent()) || Charging.isInFlight(payment))
                .or(() -> db.find($.Payment, intent))
                .or(() -> scanFor(intent))
                .map(Payment::id)
                .orElse(null);
    }

    // An imported payment has no metadata. A store that cannot search for it must still report the dispute.
    private static Optional<Payment> scanFor(String intent) {
        try {
            return db.list($.Payment, where($.Payment.intent.is(intent))).stream()
                    .findFirst();
        } catch (KontorException e) {
            if (Code.SCAN_TOO_LARGE.is(e.code())) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
