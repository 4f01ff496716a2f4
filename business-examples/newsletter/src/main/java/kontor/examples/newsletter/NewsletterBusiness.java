package kontor.examples.newsletter;

import static kontor.examples.vocabulary.Article.Status.DRAFT;
import static kontor.examples.vocabulary.Article.Status.PUBLISHED;
import static kontor.examples.vocabulary.Article.Status.REJECTED;
import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.examples.vocabulary.Person.Subscribed.PAID;
import static kontor.examples.vocabulary.Readership.Status.ACTIVE;
import static kontor.examples.vocabulary.Readership.Status.CANCELLED;
import static kontor.examples.vocabulary.Readership.Status.INVITED;
import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Article;
import kontor.examples.vocabulary.Content;
import kontor.examples.vocabulary.Mailing;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.sdk.Audience;
import kontor.sdk.Business;
import kontor.sdk.MailAddress;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Email.Mail;

/** A newsletter: written by a model, approved by a person, sent to everybody. */
public final class NewsletterBusiness implements Business {
    static final String LIST = "newsletter";
    static final BigDecimal monthlyPrice = money("5.00");

    // Content creation
    final Rule content = every($.Weekly, () -> {
        // AI generates draft
        var draft = ai.maxTokens(2000).generate("Write a newsletter about this week in AI", Draft.class);
        var article = db.create($.Article, new Article(newId(), draft.headline(), draft.text(), DRAFT));

        // Queue for review
        send($.Content.review, new Content.Review(article));
    });

    // Review: a person decides
    final Rule review = on($.Content.review, wanted -> {
        var article = wanted.draft();
        var decision = user.decide(Question.approval("review", article.headline())
                .about($.Article, article.id())
                .to("editor@example.com")
                .showing("text", article.text())
                .remindAfter(days(1))
                .within(days(6)));

        if (decision.approved()) {
            send($.Article.approved, article);
        } else if (db.find($.Mailing, article.id()).isEmpty()) {
            db.upsert($.Article, article.as(REJECTED));
        }
    });

    // Subscriber management: the audiences are queried when a mail is sent
    static final class Subscribers {
        static final Audience<Person> free = Audience.of($.Person, $.Person.email, $.Person.subscription.is(FREE));
        static final Audience<Person> paid = Audience.of($.Person, $.Person.email, $.Person.subscription.is(PAID));

        // A free subscription begins when the owner of the address confirms it
        final Rule confirm = on($.Person.subscribes, wanted -> {
                    var reader = Readers.at(wanted.email());
                    var question = Question.choice("subscription", "Do you want to get our newsletter?", "yes", "no")
                            .about($.Person, reader.id())
                            .to(reader.address())
                            .within(days(3));
                    if (reader.subscription() == null
                            && user.decide(question).outcome().equals("yes")) {
                        Readers.enrol(reader.id());
                    }
                })
                .when(wanted -> wanted.subscription() == FREE);

        final Rule unsubscribe = on($.Email.unsubscribed, reader -> {
                    db.tryUpdate(
                            $.Person,
                            reader.id(),
                            where($.Person.subscription.exists()),
                            $.Person.subscription.clear());
                })
                .when(reader -> reader.list().equals(LIST));
    }

    // Paid subscriptions. The pattern Dunning collects the invoices whose charge fails.
    static final class Billing {
        // Only the owner of the address gets the link, which also replaces a card
        final Rule invite = on($.Person.subscribes, wanted -> {
                    var reader = Readers.at(wanted.email());
                    var id = Readers.account(reader.id());
                    db.tryCreate($.Readership, new Readership(id, reader.id(), INVITED, null, false));
                    Readers.move(id, CANCELLED, INVITED);

                    var terms = "The whole newsletter for " + monthlyPrice
                            + " EUR a month, charged in advance from today until you cancel";
                    var link = send(
                            $.CheckoutLink.request,
                            Request.forPaymentMethod(id, id).describedAs(terms));
                    send($.Email.send, Mail.text(reader.address(), "Your subscription", terms + ":\n" + link.url()));
                })
                .when(wanted -> wanted.subscription() == PAID);

        final Rule start = on($.CheckoutLink.closed, link -> {
                    Readers.move(link.id(), INVITED, ACTIVE)
                            .ifPresent(readership -> Readers.enrol(readership.person()));
                    Readers.review(link.id());
                })
                .when(link -> Readers.isAccount(link.id()) && link.status() == CheckoutLink.Status.SAVED);

        final Rule renew = every(
                $.Daily,
                () -> each(
                        $.Readership,
                        where($.Readership.until.atMost(Readers.today()), $.Readership.overdue.is(false)),
                        due -> Readers.review(due.id())));

        final Rule cancel = on(
                $.Readership.cancel,
                wanted -> Readers.cancel(db.find($.Person, wanted.person())
                        .orElseGet(() -> db.get($.Person, MailAddress.key(wanted.person())))
                        .id()));

        // Nobody pays for mails that they do not get
        final Rule changed = on($.Person.subscription.changes(), reader -> {
            if (reader.subscription() == null) {
                Readers.cancel(reader.id());
            } else {
                Readers.review(Readers.account(reader.id()));
            }
        });

        final Rule deleted = on($.Person.deleted, reader -> Readers.cancel(reader.id()));

        final Rule declined = on($.Payment.failed, payment -> Readers.review(payment.account()))
                .when(payment -> Readers.isAccount(payment.account()));

        final Rule dunned = on($.Debt.status.changes(), debt -> Readers.review(debt.account()))
                .when(debt -> Readers.isAccount(debt.account()));

        // One rule bills and changes the edition, so that all of the above take turns
        final Rule review = on($.Readership.review, wanted -> {
                    var readership = db.get($.Readership, wanted.id());
                    if (readership.status() == ACTIVE) {
                        Months.renew(readership);
                    } else {
                        Months.runOut(readership);
                    }
                })
                .inOrder();
    }

    // Publishing, once per article
    final Rule publish = on($.Article.approved, article -> {
        if (!db.tryCreate($.Mailing, new Mailing(article.id(), now()))) {
            return;
        }
        db.upsert($.Article, article.as(PUBLISHED));

        // Send to paid subscribers
        send(
                $.Email.send,
                Mail.text(Subscribers.paid, article.headline(), article.text()).unsubscribeFrom(LIST));

        // Send preview to free subscribers
        send(
                $.Email.send,
                Mail.text(Subscribers.free, article.headline(), preview(article.text()))
                        .unsubscribeFrom(LIST));
    });

    /** The model's draft. */
    record Draft(String headline, String text) {}

    // Counts code points, so that no character is split.
    static String preview(String text) {
        var end = text.offsetByCodePoints(0, Math.min(500, text.codePointCount(0, text.length())));
        return text.substring(0, end) + "... [Upgrade to read more]";
    }
}
