package kontor.examples.newsletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.sdk.Do.*;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.examples.vocabulary.Readership.Status;
import kontor.sdk.MailAddress;
import kontor.sdk.builtin.CheckoutLink;

/** Finds readers, and begins and ends their subscriptions. */
final class Readers {
    private static final String ACCOUNTS = "newsletter-";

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
        db.tryCreate($.Person, new Person(key, address, null, null));
        return db.get($.Person, key);
    }

    /** Returns the account of a person's invoices. It is not their address, under which another business may bill and suspend them. */
    static String account(String person) {
        return ACCOUNTS + UUID.nameUUIDFromBytes(person.getBytes(UTF_8));
    }

    static boolean isAccount(String id) {
        return id.startsWith(ACCOUNTS);
    }

    static void enrol(String person) {
        db.tryUpdate($.Person, person, where($.Person.subscription.missing()), $.Person.subscription.to(FREE));
    }

    static Optional<Readership> move(String id, Status from, Status to) {
        return db.tryUpdate($.Readership, id, where($.Readership.status.is(from)), $.Readership.status.to(to));
    }

    static void cancel(String person) {
        var id = account(person);
        db.tryUpdate(
                $.Readership,
                id,
                where($.Readership.status.not(Status.CANCELLED)),
                $.Readership.status.to(Status.CANCELLED));
        review(id);
        db.find($.CheckoutLink, id).ifPresent(link -> send($.CheckoutLink.cancel, new CheckoutLink.Cancel(link.id())));
    }

    static void review(String id) {
        db.find($.Readership, id).ifPresent(found -> send($.Readership.review, new Readership.Review(found.id())));
    }

    static LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }
}
