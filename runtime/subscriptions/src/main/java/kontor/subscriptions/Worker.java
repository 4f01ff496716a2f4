package kontor.subscriptions;

import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Money;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.SubscriptionAccount.Woken;
import kontor.subscriptions.ledger.Overage;

/** Does what is due for one subscription. Its runs for that subscription take turns, and never call Stripe, so a slow payment delays no event. */
record Worker(Product product) {
    private static final int SECONDS_TO_WAIT = 30;

    void work(Woken woken) {
        var before = db.find($.SubscriptionAccount, woken.id()).orElse(null);
        if (before == null) {
            return;
        }
        var row = advance(before);
        var wakeAt = row.ledger().wakeAt();
        // The message for that time may have come to a node whose clock is behind.
        if (wakeAt != null && (!wakeAt.equals(before.ledger().wakeAt()) || wakeAt.equals(woken.at()))) {
            send($.SubscriptionAccount.woken, new Woken(row.id(), wakeAt), wakeAt);
        }
        var writer = new InvoiceWriter(product, row);
        var invoices =
                row.ledger().invoices().drafts().stream().map(writer::create).toList();
        // A debt is reduced before the business hears of the end, and may waive it. A refund needs Stripe, so it comes
        // last.
        if (row.ledger().arrears().debts().isEmpty()) {
            announce(row, invoices);
            writer.refund();
        } else {
            writer.refund();
            announce(row, invoices);
        }
    }

    private SubscriptionAccount advance(SubscriptionAccount before) {
        var settled = settledDebts(before);
        var minimum = product.minimum(before.currency());
        var preview = product.book(before);
        preview.review(settled);
        var countedAt = now();
        var counts = new LinkedHashMap<Overage.Question, Long>();
        preview.questions().forEach(question -> counts.put(question, count(before.account(), question)));
        var amount = preview.bill(counts, countedAt, minimum);
        if (amount.signum() > 0) {
            product.beforeInvoice.accept(before.account(), new Money(amount, before.currency()));
        }
        return product.write(before.id(), book -> {
            book.review(settled);
            var _ = book.bill(counts, countedAt, minimum);
            book.planWake();
            if (!counts.keySet().containsAll(book.questions())) {
                book.requestWork();
            }
        });
    }

    /** Returns the debts that are not owed any more, with the amount of each that was never paid. */
    private Map<String, BigDecimal> settledDebts(SubscriptionAccount row) {
        var settled = new TreeMap<String, BigDecimal>();
        for (var debt : row.ledger().arrears().debts()) {
            var invoice = db.find($.Invoice, debt.invoice()).orElse(null);
            if (invoice == null) {
                settled.put(
                        debt.invoice(),
                        db.find($.Payment, debt.invoice())
                                .filter(payment -> payment.status() != Payment.Status.SUCCEEDED)
                                .map(Payment::amount)
                                .orElse(BigDecimal.ZERO));
            } else if (!product.isOwed(invoice)) {
                settled.put(debt.invoice(), waived(invoice));
            }
        }
        return settled;
    }

    private static BigDecimal waived(Invoice invoice) {
        if (invoice.status() == Invoice.Status.VOID) {
            return invoice.amountAfterCredits();
        }
        return invoice.amountAfterCredits().signum() == 0 && !Dunning.wasPaid(invoice)
                ? invoice.amount()
                : BigDecimal.ZERO;
    }

    private long count(String account, Overage.Question question) {
        if (product.counters.get(question.meter()) instanceof Subscriptions.Counter own) {
            return own.count(account, question.from(), question.until());
        }
        var used = where(
                $.Usage.account.is(account),
                $.Usage.endpoint.is(product.idOf(question.meter())),
                $.Usage.timestamp.atLeast(question.from()),
                $.Usage.timestamp.below(question.until()));
        return db.sum($.Usage.units, used).longValueExact();
    }

    // The row is written first, so that whatever reacts to these messages finds the work done.
    private void announce(SubscriptionAccount row, List<String> invoices) {
        var ledger = row.ledger();
        if (ledger.events().isEmpty() && ledger.charges().isEmpty() && invoices.isEmpty()) {
            return;
        }
        product.write(row.id(), book -> book.done(ledger));
        ledger.events().forEach(event -> send($.SubscriptionAccount.changed, event));
        invoices.forEach(
                id -> send($.SubscriptionAccount.changed, product.book(row).event(Kind.INVOICED, id)));
        // A command with a time does not wait for its answer.
        Stream.concat(invoices.stream(), ledger.charges().stream())
                .forEach(id -> send($.Payment.charge, new Payment.Charge(id), now()));
    }

    /** Finishes what has been due since before a time, as after an import, a failed run, or a charge that Stripe has refused. */
    void catchUp(Instant time) {
        each(
                $.SubscriptionAccount,
                where($.SubscriptionAccount.due.atMost(time), $.SubscriptionAccount.product.is(product.name)),
                row -> {
                    send($.SubscriptionAccount.woken, new Woken(row.id(), null));
                    for (int i = 0; i < SECONDS_TO_WAIT && isBehind(row.id(), time); i++) {
                        sleep(seconds(1));
                    }
                });
    }

    /** Refused if a subscription of another name is long overdue, as it is after a change of {@code named}. */
    void requireNoOrphans() {
        var forgotten =
                where($.SubscriptionAccount.due.atMost(ago(days(2))), $.SubscriptionAccount.product.not(product.name));
        db.first($.SubscriptionAccount, forgotten, $.SubscriptionAccount.due.ascending())
                .ifPresent(row -> {
                    throw refuse("the subscription " + row.id() + " has been due since " + row.due()
                            + ", and nothing has billed it; expected Subscriptions that are named(\"" + row.product()
                            + "\"). Restore that name, or delete its rows");
                });
    }

    private static boolean isBehind(String id, Instant time) {
        return db.find($.SubscriptionAccount, id)
                .filter(row -> !row.ledger().invoices().drafts().isEmpty()
                        || (row.due() != null && !row.due().isAfter(time)))
                .isPresent();
    }

    /** Charges the open invoices that match, unless a bank has declined them or is deciding. */
    void chargeUntried(Condition<Invoice> age) {
        each(
                $.Invoice,
                where($.Invoice.status.is(Invoice.Status.OPEN), $.Invoice.period.startsWith(product.name + "-"), age),
                invoice -> {
                    if (product.ownsInvoice(invoice.id())
                            && (product.isOwed(invoice) || invoice.amount().signum() == 0)
                            && db.find($.Payment, invoice.id())
                                    .filter(payment ->
                                            payment.status() != Payment.Status.DUE || payment.intent() != null)
                                    .isEmpty()) {
                        send($.Payment.charge, new Payment.Charge(invoice.id()));
                    }
                });
    }
}
