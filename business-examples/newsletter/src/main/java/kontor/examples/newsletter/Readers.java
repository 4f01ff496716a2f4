package kontor.examples.newsletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.examples.newsletter.NewsletterBusiness.subscriptions;
import static kontor.sdk.Do.*;
import static kontor.subscriptions.When.AT_PERIOD_END;
import static kontor.subscriptions.When.NOW;

import java.util.UUID;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Person.Subscribed;
import kontor.sdk.MailAddress;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import org.jspecify.annotations.Nullable;

/** Finds readers, and begins and ends their subscriptions. */
final class Readers {
    private Readers() {}

    /** Returns the person with an address. A stranger is created without a subscription. */
    static Person at(String email) {
        var address = MailAddress.clean(email);
        if (!MailAddress.isOne(address)) {
            throw refuse("'" + email + "' is not one mail address; expected something like ada@example.com");
        }
        var key = MailAddress.key(address);
        var known = db.list($.Person, where($.Person.email.in(address, key)));
        if (!known.isEmpty()) {
            return known.getFirst();
        }
        db.tryCreate($.Person, $.Person.of(key, $.Person.email.to(address)));
        return db.get($.Person, key);
    }

    /** Returns the account of a person's invoices. It is not their address, under which another business may bill and suspend them. */
    static String account(String person) {
        return "newsletter-" + UUID.nameUUIDFromBytes(person.getBytes(UTF_8));
    }

    // The condition keeps a reader who has just unsubscribed from being signed up again.
    static void move(String person, @Nullable Subscribed from, Subscribed to) {
        db.tryUpdate($.Person, person, where($.Person.subscription.is(from)), $.Person.subscription.to(to));
    }

    static void cancel(Person reader) {
        Upgrade.beforeCancelling(account(reader.id()));
        subscriptions.cancel(account(reader.id()), AT_PERIOD_END);
    }

    /** Waives an unpaid month, and ends its subscription. A debit that is with the bank cannot be stopped. */
    static void waiveUnpaid(String account) {
        for (var payment : db.list(
                $.Payment, where($.Payment.account.is(account), $.Payment.status.is(Payment.Status.DECLINED)))) {
            var open = $.Invoice.status.is(Invoice.Status.OPEN);
            db.tryUpdate(
                            $.Invoice,
                            payment.id(),
                            where(open, $.Invoice.credited.missing()),
                            $.Invoice.status.to(Invoice.Status.VOID))
                    .ifPresent(_ -> subscriptions.cancel(account, NOW));
            // The end of a suspended subscription has credited a part, and such an invoice cannot be voided.
            if (db.count($.Invoice, where(open, $.Invoice.id.is(payment.id()))) > 0) {
                send($.Invoice.credit, new Invoice.Credit(payment.id(), null));
            }
        }
    }
}
