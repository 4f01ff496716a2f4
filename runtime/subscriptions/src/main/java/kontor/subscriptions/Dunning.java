package kontor.subscriptions;

import static kontor.sdk.Do.*;

import java.util.Objects;
import java.util.Set;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.subscriptions.SubscriptionAccount.Changed;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.SubscriptionAccount.Status;
import kontor.subscriptions.SubscriptionAccount.Woken;
import kontor.subscriptions.ledger.Terms;

/** Tells a subscription what becomes of its payments, and the customer what they have to do. */
record Dunning(Product product) {
    static final Set<Kind> MAILED = Set.of(Kind.PAYMENT_FAILED, Kind.SUSPENDED, Kind.RECOVERED);

    void failed(Payment payment) {
        if (db.find($.Invoice, payment.id()).filter(product::isOwed).isPresent()) {
            product.operate(payment.account(), book -> book.paymentFailed(payment.id()));
        }
    }

    // A debt that is added after this read starts the worker itself, which then finds the invoice settled.
    void settled(Invoice invoice) {
        product.find(invoice.account())
                .filter(row -> row.ledger().arrears().has(invoice.id()))
                .ifPresent(row -> send($.SubscriptionAccount.woken, new Woken(row.id(), null)));
    }

    static boolean wasPaid(Invoice invoice) {
        return db.find($.Payment, invoice.id())
                .filter(payment -> payment.status() == Payment.Status.SUCCEEDED)
                .isPresent();
    }

    // The worker notices by itself that a debt has been credited.
    void creditedInFull(Invoice invoice) {
        if (wasPaid(invoice) && product.find(invoice.account()).isPresent()) {
            product.operate(invoice.account(), book -> book.givenBack(invoice.id(), invoice.amount()));
        }
    }

    /** Repeats the refunds that came while the payment was with the bank. If it has taken only the rest, that closes their credit notes. */
    static void paid(Payment payment) {
        for (var note : db.list(
                $.Invoice, where($.Invoice.corrects.is(payment.id()), $.Invoice.status.is(Invoice.Status.OPEN)))) {
            if (db.find($.Refund, note.id()).isPresent()) {
                InvoiceWriter.payBack(note);
            }
        }
    }

    static boolean hasSavedMethod(CheckoutLink link) {
        return link.status() == CheckoutLink.Status.SAVED
                || (link.isPaid() && link.page().saveMethod());
    }

    /** A new payment method pays all debts, and starts the subscription that has waited for it. */
    void linkClosed(CheckoutLink link) {
        var row = product.find(link.account()).orElse(null);
        if (row == null
                || (row.ledger().arrears().debts().isEmpty()
                        && row.ledger().service().wish() == null)) {
            return;
        }
        product.operate(link.account(), book -> {
            if (hasSavedMethod(link)) {
                book.methodSaved();
            }
            if (link.id().equals(CustomerPage.methodLinkOf(row))
                    && book.row().ledger().service().wish() instanceof Terms wish) {
                book.wish(null);
                if (hasSavedMethod(link)) {
                    book.actForCustomer();
                    product.subscribe(book, wish, CustomerPage.timeOf(wish, book));
                }
            }
        });
    }

    void mail(Changed event) {
        var row = product.rowOf(event.account());
        boolean isSubscribed = event.status() != Status.ENDED && event.status() != Status.PAUSED;
        if (event.kind() != Kind.PAYMENT_FAILED && !isSubscribed) {
            return;
        }
        var template = switch (event.kind()) {
            case SUSPENDED -> "subscription-suspended";
            case RECOVERED -> "subscription-restored";
            default -> "subscription-unpaid";
        };
        var mail = Mail.to(product.addressOf(row.account()), template)
                .with("product", product.name)
                .with("plan", product.catalogue.titleOf(Objects.requireNonNullElse(event.plan(), "")))
                .with("url", product.link(row.account()));
        if (event.invoice() instanceof String id) {
            var invoice = db.find($.Invoice, id).filter(product::isOwed).orElse(null);
            if (invoice == null) {
                return;
            }
            mail = mail.with("amount", invoice.amountAfterCredits()).with("currency", row.currency());
        }
        send(row.locale() == null ? mail : mail.forReader(row.locale(), row.zone()));
    }
}
