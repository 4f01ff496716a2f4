package kontor.examples.patterns;

import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Debt.Status.DUE;
import static kontor.examples.vocabulary.Debt.Status.OVERDUE;
import static kontor.examples.vocabulary.Debt.Status.SETTLED;
import static kontor.sdk.Do.*;

import java.util.List;
import java.util.Objects;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Debt;
import kontor.examples.vocabulary.Person;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.subscriptions.Subscriptions;

/** Dunning: collects an invoice whose payment has failed, unless it belongs to a subscription, and suspends its account while it is overdue. */
public final class Dunning implements Business {
    // Ask the customer after each failure. The link stays the same.
    final Rule remind = on($.Payment.failed, payment -> {
                if (isOwed(payment.id())) {
                    db.tryCreate($.Debt, new Debt(payment.id(), payment.account(), DUE));
                    askToPay(payment.id(), "invoice-unpaid");
                }
            })
            .when(payment -> payment.invoice() != null && !Subscriptions.isInvoice(payment.id()));

    // Charge again after 3, 7 and 14 days
    final Rule retry = on($.Debt.created, debt -> {
        for (var pause : List.of(3, 4, 7)) {
            if (isOwed(debt.id())) {
                sleep(days(pause));
                charge(debt);
            }
        }
        // A bank takes days to decide on a debit.
        for (int day = 0; day < 30 && isPending(debt); day++) {
            sleep(days(1));
        }
        if (isOwed(debt.id())) {
            db.tryUpdate($.Debt, debt.id(), where($.Debt.status.is(DUE)), $.Debt.status.to(OVERDUE));
        }
        send($.Debt.review, new Debt.Review(debt.account()));
    });

    // A new payment method pays the debts
    final Rule newMethod = on(
                    $.CheckoutLink.closed, link -> debtsOf(link.account()).forEach(debt -> charge(debt)))
            .when(link -> link.status() == CheckoutLink.Status.SAVED
                    || (link.isPaid() && link.page().saveMethod()));

    final Rule settled =
            on($.Invoice.updated, invoice -> reviewIfInDebt(invoice.account())).when(invoice -> !isOwed(invoice));

    final Rule deleted = on($.Invoice.deleted, invoice -> reviewIfInDebt(invoice.account()));

    // Subscribing again does not end a debt
    final Rule returned = on($.Account.status.becomes(ACTIVE), account -> reviewIfInDebt(account.id()));

    // One rule suspends and restores, so that an account's invoices take turns.
    final Rule review = on($.Debt.review, wanted -> {
                for (var debt : debtsOf(wanted.account())) {
                    if (!isOwed(debt.id())) {
                        db.update($.Debt, debt.id(), $.Debt.status.to(SETTLED));
                    }
                }
                var overdue = db.list($.Debt, where($.Debt.account.is(wanted.account()), $.Debt.status.is(OVERDUE)));
                if (overdue.isEmpty()) {
                    restore(wanted.account());
                } else {
                    suspend(wanted.account(), overdue);
                }
            })
            .inOrder();

    // Nobody can pay what is not owed
    final Rule withdraw = on($.Debt.status.becomes(SETTLED), debt -> {
        if (db.find($.CheckoutLink, debt.id()).filter(CheckoutLink::isOpen).isPresent()) {
            send($.CheckoutLink.cancel, new CheckoutLink.Cancel(debt.id()));
        }
    });

    /** Money that needs attention. */
    static final class Incidents {
        // A business that takes orders refunds those itself, if it still knows the order.
        final Rule unexpected = on($.Payment.unexpected, paid -> {
            if (db.get($.Payment, paid.link()).invoice() != null) {
                send($.Refund.process, paid.refund());
            }
            sleep(days(1));
            if (db.find($.Refund, paid.payment())
                    .filter(refund -> refund.status() != Refund.Status.REFUSED)
                    .isEmpty()) {
                api.slack.send("billing", "The payment " + paid.payment() + " was not owed, and has not been refunded");
            }
        });

        final Rule disputed = on(
                $.Payment.disputed,
                dispute -> api.slack.send(
                        "billing",
                        "Answer the dispute %s at Stripe: %s %s, %s"
                                .formatted(dispute.dispute(), dispute.amount(), dispute.currency(), dispute.reason())));

        final Rule unmatched = on(
                $.Payment.unmatched,
                paid -> api.slack.send(
                        "billing",
                        "Stripe has collected %s %s (%s) for %s, which is not in our books"
                                .formatted(paid.amount(), paid.currency(), paid.intent(), paid.link())));
    }

    private static void suspend(String account, List<Debt> overdue) {
        db.tryUpdate($.Account, account, where($.Account.overdueSince.missing()), $.Account.overdueSince.to(now()));
        if (move(account, ACTIVE, SUSPENDED)) {
            overdue.forEach(debt -> askToPay(debt.id(), "account-suspended"));
        }
    }

    // An account that was cancelled, or suspended by staff, stays so.
    private static void restore(String account) {
        var cleared = db.tryUpdate(
                $.Account, account, where($.Account.overdueSince.exists()), $.Account.overdueSince.clear());
        if (cleared.isPresent() && move(account, SUSPENDED, ACTIVE)) {
            send(Mail.to(cleared.get().address(), "account-restored"));
        }
    }

    private static void askToPay(String invoice, String template) {
        var owed = db.get($.Invoice, invoice);
        var title = owed.items().isEmpty() || owed.period() == null
                ? ""
                : owed.items().getFirst().description() + ", invoice for " + owed.period();
        var link = send(
                $.CheckoutLink.request,
                Request.forInvoice(invoice).describedAs(title).savingMethod().until(in(months(36))));
        if (link.isOpen()) {
            send(Mail.to(addressOf(link.account()), template)
                    .with("invoice", link.page().description())
                    .with("amount", link.amount() + " " + Objects.toString(link.currency(), "EUR"))
                    .with("url", Objects.requireNonNull(link.url())));
        }
    }

    private static void charge(Debt debt) {
        if (isOwed(debt.id())) {
            send($.Payment.charge, new Payment.Charge(debt.id()));
        }
    }

    private static void reviewIfInDebt(String account) {
        if (!debtsOf(account).isEmpty()) {
            send($.Debt.review, new Debt.Review(account));
        }
    }

    private static boolean move(String account, Account.Status from, Account.Status to) {
        return db.tryUpdate($.Account, account, where($.Account.status.is(from)), $.Account.status.to(to))
                .isPresent();
    }

    private static List<Debt> debtsOf(String account) {
        return db.list($.Debt, where($.Debt.account.is(account), $.Debt.status.not(SETTLED)));
    }

    private static boolean isPending(Debt debt) {
        return db.get($.Payment, debt.id()).status() == Payment.Status.DUE;
    }

    private static boolean isOwed(String invoice) {
        return db.find($.Invoice, invoice).filter(found -> isOwed(found)).isPresent();
    }

    // Stripe refuses less than 0.50, so the customer could not pay it.
    private static boolean isOwed(Invoice invoice) {
        return invoice.status() == Invoice.Status.OPEN
                && invoice.amountAfterCredits().compareTo(money("0.50")) >= 0;
    }

    private static String addressOf(String account) {
        return db.find($.Account, account)
                .map(Account::address)
                .or(() -> db.find($.Readership, account)
                        .flatMap(found -> db.find($.Person, found.person()))
                        .map(Person::address))
                .orElse(account);
    }
}
