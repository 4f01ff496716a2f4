package kontor.examples.newsletter;

import static kontor.examples.newsletter.NewsletterBusiness.monthlyPrice;
import static kontor.examples.newsletter.Readers.today;
import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.examples.vocabulary.Person.Subscribed.PAID;
import static kontor.sdk.Do.*;

import java.time.LocalDate;
import java.util.List;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Debt;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;

/** Bills the months of a paid subscription in advance, and decides which edition its reader gets. */
final class Months {
    private Months() {}

    /** Bills the next month when it is due, unless an earlier one is overdue. */
    static void renew(Readership readership) {
        var id = readership.id();
        var reader = db.find($.Person, readership.person()).orElse(null);
        if (reader == null || reader.subscription() == null) {
            return;
        }
        var debts = db.list($.Debt, where($.Debt.account.is(id), $.Debt.status.is(Debt.Status.OVERDUE)));
        var overdue = debts.stream().filter(debt -> isOpen(debt.id())).findFirst();
        give(readership, overdue.isPresent() ? FREE : PAID);
        if (overdue.isPresent()) {
            if (!readership.overdue()) {
                db.update($.Readership, id, $.Readership.overdue.to(true));
                var link = send(
                        $.CheckoutLink.request,
                        CheckoutLink.Request.forInvoice(overdue.get().id()));
                send(
                        $.Email.send,
                        Mail.text(
                                reader.address(),
                                "Your subscription is paused",
                                "You get the free edition until you pay:\n" + link.url()));
            }
        } else if (readership.overdue()) {
            // A late payment buys a whole month.
            beginMonth(id);
        } else if (isOver(readership)) {
            var day = beginMonth(id);
            var month = new Invoice.Item("Newsletter, one month from " + day, monthlyPrice, null);
            var invoice = send($.Invoice.create, new Invoice.Create(id, monthlyPrice, List.of(month), day.toString()));
            send($.Payment.charge, new Payment.Charge(invoice.id()));
        }
    }

    /** Lets a paid month run to its end, and waives an unpaid one. A debit that is with the bank cannot be stopped. */
    static void runOut(Readership readership) {
        var id = readership.id();
        var open = $.Invoice.status.is(Invoice.Status.OPEN);
        var isWaived = false;
        for (var invoice : db.list($.Invoice, where($.Invoice.account.is(id), open))) {
            if (db.find($.Payment, invoice.id())
                    .filter(payment -> payment.status() == Payment.Status.DECLINED)
                    .isPresent()) {
                isWaived |= db.tryUpdate($.Invoice, invoice.id(), where(open), $.Invoice.status.to(Invoice.Status.VOID))
                        .isPresent();
            }
        }
        if (readership.until() == null) {
            return;
        }
        if (isWaived || (isOver(readership) && !readership.overdue())) {
            db.update($.Readership, id, $.Readership.until.clear(), $.Readership.overdue.to(false));
            give(readership, FREE);
            return;
        }
        if (readership.overdue()) {
            beginMonth(id);
        }
        give(readership, PAID);
    }

    private static LocalDate beginMonth(String id) {
        var day = today();
        db.update($.Readership, id, $.Readership.until.to(day.plusMonths(1)), $.Readership.overdue.to(false));
        return day;
    }

    private static boolean isOver(Readership readership) {
        return readership.until() == null || !readership.until().isAfter(today());
    }

    private static boolean isOpen(String invoice) {
        return db.find($.Invoice, invoice)
                .filter(found -> found.status() == Invoice.Status.OPEN)
                .isPresent();
    }

    // The condition keeps a reader who has just unsubscribed from being signed up again.
    private static void give(Readership readership, Person.Subscribed edition) {
        db.tryUpdate(
                $.Person,
                readership.person(),
                where($.Person.subscription.is(edition == PAID ? FREE : PAID)),
                $.Person.subscription.to(edition));
    }
}
