package kontor.kernel.builtin;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.every;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import kontor.kernel.webhook.SubscriptionRules;
import kontor.sdk.Audience;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API.KeyIssued;
import kontor.sdk.builtin.ApiKey;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Event;
import kontor.sdk.builtin.Slack.Post;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.Usage;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The business that every node runs, which implements the built-in words. It turns mail and Slack messages into
 * deliveries, stores invoices and payments, generates API keys, and records events and usage.
 */
public final class BuiltIn implements Business {
    @Override
    public String name() {
        return "Kontor";
    }

    /** {@code $.Email}. */
    static final class Mail {
        final Rule send = on($.Email.send, mail -> {
            if (mail.to() != null) {
                queue("email", mail.to(), mail.template(), withUnsubscribeLink(mail));
            } else {
                toEverybody(mail, everybody(mail));
            }
        });

        private static Email.Mail withUnsubscribeLink(Email.Mail mail) {
            if (mail.unsubscribeFrom() instanceof String list
                    && mail.unsubscribe() == null
                    && mail.data() != null
                    && mail.data().get("person") instanceof Map<?, ?> person
                    && person.get("id") instanceof String id) {
                var link = Run.current().call("email", "link", new Email.Unsubscribed(id, list), String.class);
                return link.isEmpty() ? mail : mail.unsubscribe(link);
            }
            return mail;
        }

        private static Audience.Query everybody(Email.Mail mail) {
            if (mail.audience() == null) {
                throw refuse("Email.send has neither an address (to) nor an audience");
            }
            return mail.audience();
        }

        // One child run for each recipient, so that no one is mailed again after a crash.
        private static void toEverybody(Email.Mail mail, Audience.Query audience) {
            Run.current().each(audience.noun(), audience.where(), person -> {
                var address = addressOf(person, audience.address());
                if (address != null) {
                    send($.Email.send, toOne(mail.to(address).with("person", person), person));
                }
            });
        }

        private static Email.Mail toOne(Email.Mail mail, Map<String, Object> person) {
            var unsubscribe = mail.unsubscribe();
            if (unsubscribe == null || !(person.get("id") instanceof String id)) {
                return mail;
            }
            var escaped = URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
            return mail.unsubscribe(unsubscribe.replace("{id}", escaped));
        }

        // If the field is empty, an id that is an address is used instead.
        private static @Nullable String addressOf(Map<String, Object> person, String field) {
            if (person.get(field) instanceof String address && !address.isBlank()) {
                return address;
            }
            return person.get("id") instanceof String id && id.contains("@") ? id : null;
        }
    }

    /** {@code $.Slack}. */
    static final class Slack {
        final Rule post = on($.Slack.post, post -> {
            for (var part : SlackParts.of(post.text())) {
                queue("slack", post.channel(), null, new Post(post.channel(), part));
            }
        });
    }

    private static void queue(String channel, String to, @Nullable String template, Object wanted) {
        var made = Run.current().call(channel, "compose", wanted, Composed.class);
        db.create(
                $.Delivery,
                new Delivery(
                        newId(),
                        channel,
                        to,
                        template,
                        made.subject(),
                        made.body(),
                        made.html(),
                        made.state(),
                        0,
                        null,
                        Run.current().message(),
                        wanted instanceof Email.Mail mail ? mail.unsubscribe() : null,
                        wanted instanceof Email.Mail mail ? mail.attachments() : null));
    }

    /** {@code $.Delivery}. */
    static final class Deliveries {
        final Rule deliver = on($.Delivery.created, delivery -> Delivering.first(delivery))
                .when(delivery -> delivery.state() == Delivery.State.QUEUED);

        final Rule release = on($.Delivery.release, wanted -> {
            if (wanted.id() != null) {
                Delivering.again(wanted.id());
            } else {
                each(
                        $.Delivery,
                        where($.Delivery.state.not(Delivery.State.SENT)),
                        delivery -> send($.Delivery.release, new Delivery.Release(delivery.id())));
            }
        });
    }

    /** {@code $.WebhookSubscription} and {@code $.WebhookQueue}. */
    static final class Webhooks {
        final Rule manage = on($.WebhookSubscription.manage, request -> SubscriptionRules.manage(request))
                .retry(SubscriptionRules.RETRY)
                .inOrder();

        final Rule deliver = on($.WebhookQueue.deliver, request -> SubscriptionRules.deliver(request))
                .retry(SubscriptionRules.RETRY)
                .inOrder();

        final Rule replay = on($.WebhookSubscription.replay, page -> SubscriptionRules.replay(page))
                .retry(SubscriptionRules.RETRY)
                .inOrder();
    }

    /** {@code $.Invoice}, {@code $.Payment} and {@code $.Refund}. */
    static final class Billing {
        final Rule invoice = on($.Invoice.create, wanted -> BillingPeriods.invoice(wanted));

        // The turn is kept while the note waits for its number, because the next note may credit only what this one
        // leaves.
        final Rule credit =
                on($.Invoice.credit, wanted -> Crediting.credit(wanted)).inOrder();

        final Rule issue = on(
                        $.Invoice.issue, wanted -> Numbering.issue(wanted.series(), wanted.draft(), wanted.format()))
                .inOrder();

        final Rule charge = on($.Payment.charge, wanted -> Charging.charge(wanted.invoice()));

        final Rule payment = on($.Payment.process, wanted -> Charging.process(wanted));

        final Rule refund = on($.Refund.process, wanted -> Refunding.process(wanted));

        final Rule pendingPayment =
                on($.Payment.pending, payment -> PaymentProgress.lookAgain(() -> PaymentOutcomes.look(payment)));

        final Rule pendingRefund =
                on($.Refund.pending, refund -> PaymentProgress.lookAgain(() -> Refunding.look(refund)));

        final Rule check =
                on($.Payment.check, wanted -> PaymentChecks.check(wanted.id())).retry(StripeReads.RETRY);

        final Rule webhook = on($.Webhook.received, hook -> PaymentChecks.hint(hook))
                .when(hook -> PaymentChecks.concernsRefund(hook));
    }

    /** {@code $.CheckoutLink}. */
    static final class Checkout {
        final Rule request = on($.CheckoutLink.request, wanted -> LinkRequests.request(wanted));

        final Rule cancel =
                on($.CheckoutLink.cancel, wanted -> LinkRequests.advance(wanted.id(), CheckoutLink.Reason.CANCEL));

        final Rule advance = on($.CheckoutLink.advance, step -> LinkAdvance.advance(step))
                .retry(LinkAdvance.RETRY)
                .inOrder();

        final Rule webhook =
                on($.Webhook.received, hook -> LinkRequests.hint(hook)).when(hook -> LinkRequests.concernsLink(hook));
    }

    /** Compares the books with Stripe. A node has only those of these rules that its businesses need. */
    static final class Reconciliation {
        final Rule check = on($.PaymentDispute.check, wanted -> DisputeChecks.check(wanted.id()))
                .retry(StripeReads.RETRY)
                .inOrder();

        final Rule webhook = on($.Webhook.received, hook -> DisputeChecks.hint(hook))
                .when(hook -> DisputeChecks.concernsDispute(hook));

        final Rule disputes = every("17 4 * * *", () -> DisputeChecks.search())
                .missed(Missed.ALL)
                .retry(StripeReads.RETRY);

        final Rule payments = every("32 4 * * *", () -> PaymentChecks.search()).retry(StripeReads.RETRY);

        final Rule checkouts = every("47 4 * * *", () -> UnmatchedPayments.search())
                .missed(Missed.ALL)
                .retry(StripeReads.RETRY);
    }

    /** {@code $.API}. */
    static final class Keys {
        final Rule generateKey = on($.API.generateKey, wanted -> {
            var id = newId();
            var made = Run.current().call("keys", "generate", new KeyWanted(id), KeyMade.class);
            db.create($.ApiKey, new ApiKey(id, wanted.account(), made.hash()));
            return new KeyIssued(id, made.key());
        });
    }

    /** {@code $.Task}: a task is answered once, however many answers arrive. */
    static final class Tasks {
        final Rule complete = on($.Task.complete, answer -> {
            var task = db.get($.Task, answer.id());
            if (task.state() != Task.State.OPEN) {
                throw refuse("the task " + task.id() + " is "
                        + (task.state() == Task.State.EXPIRED
                                ? "expired"
                                : "completed already, with the outcome '" + task.outcome() + "'"));
            }
            var expired = answer.outcome().equals(Task.EXPIRED);
            if (!expired && task.outcomes() != null && !task.outcomes().contains(answer.outcome())) {
                throw refuse("the outcome '" + answer.outcome() + "' is none of the task's: "
                        + String.join(", ", task.outcomes()));
            }
            var done = db.update(
                    $.Task,
                    task.id(),
                    $.Task.state.to(expired ? Task.State.EXPIRED : Task.State.COMPLETED),
                    $.Task.outcome.to(answer.outcome()),
                    answer.reason() == null ? $.Task.reason.clear() : $.Task.reason.to(answer.reason()));
            send($.Task.completed, new Task.Completed(task.id(), answer.outcome(), answer.reason()));
            return done;
        });

        final Rule reassign = on($.Task.assignee.changes(), task -> TaskChanges.reassigned(task.id()))
                .when(task -> task.state() == Task.State.OPEN && task.assignee() != null);

        final Rule reschedule = on($.Task.due.changes(), task -> TaskChanges.rescheduled(task))
                .when(task -> task.state() == Task.State.OPEN && task.due() != null);

        final Rule remove = on($.Task.deleted, task -> TaskChanges.deleted(task.id()))
                .when(task -> task.state() == Task.State.OPEN);
    }

    /** {@code $.Analytics} and {@code $.Usage}. */
    static final class Notes {
        final Rule event = on(
                $.Analytics.track,
                seen -> db.create($.Event, new Event(newId(), seen.event(), seen.account(), now(), seen.data())));

        final Rule usage = on($.Usage.track, used -> {
            var at = used.timestamp() == null ? now() : used.timestamp();
            db.create($.Usage, new Usage(newId(), used.account(), used.endpoint(), at, 1));
        });
    }
}
