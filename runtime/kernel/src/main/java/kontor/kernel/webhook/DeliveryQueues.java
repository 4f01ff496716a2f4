package kontor.kernel.webhook;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import kontor.kernel.message.Ids;
import kontor.kernel.personal.Quotations;
import kontor.kernel.webhook.Outgoing.Attempt;
import kontor.kernel.webhook.Outgoing.EventRef;
import kontor.kernel.webhook.Outgoing.Post;
import kontor.kernel.webhook.Outgoing.Result;
import kontor.kernel.webhook.Outgoing.Target;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookDelivery.State;
import kontor.sdk.builtin.WebhookQueue;
import kontor.sdk.builtin.WebhookQueue.Deliver;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The queues of a subscription. Waiting deliveries are rows, not runs: a partner that is down for days costs no memory,
 * and one attempt an hour for each queue.
 *
 * <p>A queue that is not empty has one {@code deliver} message in flight, unless its subscription is paused. The
 * counter {@code waiting} decides which run sends it: the run that raises the counter to 1, or the run that lowers it
 * and leaves it above 0. Each message leads to one attempt and to the next message. An extra message, such as one from
 * a resume, changes the number of attempts, which ends the other chain.
 */
final class DeliveryQueues {
    /** The time for which a delivery is retried before its subscription is paused. */
    static final Duration RETRY_PERIOD = Duration.ofDays(5);

    /**
     * The time for which a queue waits for an event that cannot be read yet, before the event is considered deleted.
     */
    private static final Duration MISSING_EVENT_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    private static final int GONE = 410;

    private DeliveryQueues() {}

    /** Puts an event at the end of the queue of its subject. */
    static void add(Target target, EventRef event) {
        var subscription = target.subscription();
        var queue = db.upsert(
                $.WebhookQueue,
                subscription + "." + Ids.shard(event.subject(), target.queues()),
                $.WebhookQueue.subscription.to(subscription),
                $.WebhookQueue.added.plus(1L),
                $.WebhookQueue.waiting.plus(1L));
        db.create(
                $.WebhookDelivery,
                new WebhookDelivery(
                        queue.id() + "." + queue.added(),
                        subscription,
                        event.id(),
                        event.source(),
                        event.type(),
                        State.QUEUED,
                        0,
                        null,
                        null,
                        null));
        if (queue.waiting() == 1) {
            beginFirst(queue);
        }
    }

    /** Attempts the first delivery of each queue now. */
    static void wake(WebhookSubscription subscription) {
        for (int i = 0; i < subscription.queues(); i++) {
            send($.WebhookQueue.deliver, new Deliver(subscription.id() + "." + i, null, null, null, false));
        }
    }

    /** Skips a delivery, in its queue's turn. */
    static void skip(WebhookDelivery delivery) {
        int dot = delivery.id().lastIndexOf('.');
        var number = Long.parseLong(delivery.id().substring(dot + 1));
        send($.WebhookQueue.deliver, new Deliver(delivery.id().substring(0, dot), number, null, null, true));
    }

    private static long first(WebhookQueue queue) {
        return queue.added() - queue.waiting() + 1;
    }

    private static void beginFirst(WebhookQueue queue) {
        send($.WebhookQueue.deliver, new Deliver(queue.id(), first(queue), 0, null, false));
    }

    /** Makes one attempt. */
    static void deliver(Deliver request) {
        var queue = db.find($.WebhookQueue, request.id()).orElse(null);
        if (queue == null || queue.waiting() == 0 || (request.number() != null && request.number() != first(queue))) {
            return;
        }
        var since = Objects.requireNonNullElse(request.since(), now());
        var delivery =
                db.find($.WebhookDelivery, queue.id() + "." + first(queue)).orElse(null);
        if (delivery == null) {
            awaitRow(queue, since);
        } else if (request.attempts() == null || request.attempts() == delivery.attempts()) {
            var subscription =
                    db.find($.WebhookSubscription, queue.subscription()).orElse(null);
            if (subscription == null || request.skip()) {
                giveUp(queue, delivery, State.SKIPPED);
            } else if (subscription.state() == WebhookSubscription.State.ACTIVE) {
                attempt(subscription, queue, delivery, since);
            }
        }
    }

    // The counter is raised before the row is written. The row never appears if the run was cancelled in between.
    private static void awaitRow(WebhookQueue queue, Instant since) {
        if (now().isBefore(since.plus(RETRY_PERIOD))) {
            send($.WebhookQueue.deliver, new Deliver(queue.id(), first(queue), 0, since, false), in(pause(since)));
        } else {
            finish(queue);
        }
    }

    private static void attempt(
            WebhookSubscription subscription, WebhookQueue queue, WebhookDelivery delivery, Instant since) {
        var post = new Post(subscription.id(), subscription.url(), delivery.source(), delivery.event());
        var attempt = Run.current().call(Outgoing.CONNECTOR, Outgoing.POST, post, Attempt.class);
        if (attempt.result() == Result.SENT) {
            recordAttempt(delivery, attempt, State.SENT, null);
            finish(queue);
            return;
        }
        // The pause counts from the end of the attempt.
        Run.current().readClock();
        if (attempt.result() == Result.MISSING
                && now().isAfter(db.createdAt($.WebhookDelivery, delivery.id()).plus(MISSING_EVENT_TIMEOUT))) {
            giveUp(queue, delivery, State.EXPIRED);
        } else if (Objects.equals(attempt.status(), GONE)) {
            recordAttempt(delivery, attempt, State.RETRYING, null);
            pauseSubscription(subscription, "the partner answered 410 Gone");
        } else if (!now().isBefore(since.plus(RETRY_PERIOD))) {
            recordAttempt(delivery, attempt, State.RETRYING, null);
            var error = Quotations.omittedFrom(String.valueOf(attempt.error()));
            pauseSubscription(subscription, "a delivery has failed for five days: " + error);
        } else {
            var at = in(longer(
                    pause(since), shorter(Objects.requireNonNullElse(attempt.retryAfter(), MIN_PAUSE), MAX_PAUSE)));
            recordAttempt(delivery, attempt, State.RETRYING, at);
            send(
                    $.WebhookQueue.deliver,
                    new Deliver(queue.id(), first(queue), delivery.attempts() + 1, since, false),
                    at);
        }
    }

    private static void recordAttempt(WebhookDelivery delivery, Attempt attempt, State state, @Nullable Instant next) {
        db.upsert(
                $.WebhookDelivery,
                new WebhookDelivery(
                        delivery.id(),
                        delivery.subscription(),
                        delivery.event(),
                        delivery.source(),
                        delivery.type(),
                        state,
                        delivery.attempts() + 1,
                        attempt.status(),
                        attempt.error(),
                        next));
    }

    private static void giveUp(WebhookQueue queue, WebhookDelivery delivery, State state) {
        db.update(
                $.WebhookDelivery,
                delivery.id(),
                $.WebhookDelivery.state.to(state),
                $.WebhookDelivery.nextAttempt.clear());
        finish(queue);
    }

    private static void finish(WebhookQueue queue) {
        var left = db.update($.WebhookQueue, queue.id(), $.WebhookQueue.waiting.minus(1L));
        if (left.waiting() > 0) {
            beginFirst(left);
        }
    }

    private static void pauseSubscription(WebhookSubscription subscription, String reason) {
        db.update(
                $.WebhookSubscription,
                subscription.id(),
                $.WebhookSubscription.state.to(WebhookSubscription.State.PAUSED),
                $.WebhookSubscription.reason.to(reason));
        var warning = Code.SUBSCRIPTION_PAUSED + " the subscription " + subscription.id() + " is paused: " + reason
                + "; fix the cause, then POST /subscriptions/" + subscription.id() + "/resume";
        Run.current().call(Outgoing.CONNECTOR, Outgoing.WARN, warning, Void.class);
    }

    // The pause equals the time spent retrying so far, plus jitter so that the queues do not all retry together.
    private static Duration pause(Instant since) {
        var pause = shorter(longer(Duration.between(since, now()), MIN_PAUSE), MAX_PAUSE);
        return pause.plusMillis(Run.current().random().nextLong(pause.toMillis() / 4 + 1));
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) <= 0 ? a : b;
    }
}
