package kontor.kernel.webhook;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import kontor.kernel.Names;
import kontor.kernel.webhook.Outgoing.NewSecret;
import kontor.kernel.webhook.Outgoing.Page;
import kontor.kernel.webhook.Outgoing.Scan;
import kontor.kernel.webhook.Outgoing.Target;
import kontor.sdk.Retry;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookQueue.Deliver;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.builtin.WebhookSubscription.Replay;
import kontor.sdk.builtin.WebhookSubscription.Request;
import kontor.sdk.builtin.WebhookSubscription.State;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** The bodies of the built-in rules of subscriptions. */
public final class SubscriptionRules {
    /** The prefix of the names of these rules. */
    public static final String PREFIX = Names.SUBSCRIPTION_RULES;

    /**
     * Retries for about a week. Only store failures make these rules fail, and a run that stopped retrying would stall
     * its queue.
     */
    public static final Retry RETRY = new Retry(10_000, Duration.ofSeconds(1), Duration.ofMinutes(1));

    private static final int DEFAULT_QUEUES = 16;
    private static final Duration DEFAULT_OVERLAP = Duration.ofHours(24);

    private SubscriptionRules() {}

    /** Carries out a request to {@code /subscriptions}, and returns the subscription's new state. */
    public static WebhookSubscription manage(Request request) {
        return switch (request.operation()) {
            case CREATE -> create(request);
            case CHANGE -> change(request);
            case PAUSE -> db.update($.WebhookSubscription, request.id(), $.WebhookSubscription.state.to(State.PAUSED));
            case RESUME -> resume(request.id());
            case ROTATE -> rotate(request);
            case REPLAY -> beginReplay(request);
            case SKIP -> skip(request);
            case DELETE -> delete(request.id());
        };
    }

    /** Makes one attempt in a queue. */
    public static void deliver(Deliver request) {
        DeliveryQueues.deliver(request);
    }

    /** Queues one page of a replay. */
    public static void replay(Replay replay) {
        var subscription = db.find($.WebhookSubscription, replay.id()).orElse(null);
        if (subscription == null) {
            return;
        }
        var scan = new Scan(subscription.events(), replay.since(), replay.after(), replay.end());
        var page = Run.current().call(Outgoing.CONNECTOR, Outgoing.SCAN, scan, Page.class);
        var target = new Target(subscription.id(), subscription.queues());
        page.events().forEach(event -> DeliveryQueues.add(target, event));
        if (page.after() < page.end()) {
            send($.WebhookSubscription.replay, new Replay(replay.id(), replay.since(), page.after(), page.end()));
        } else {
            db.update($.WebhookSubscription, replay.id(), $.WebhookSubscription.replays.minus(1));
        }
    }

    // The secret is created first, so that no event finds the subscription without one.
    private static WebhookSubscription create(Request request) {
        var wanted = new WebhookSubscription(
                request.id(),
                required(request.url(), "url"),
                required(request.events(), "events"),
                request.description(),
                Objects.requireNonNullElse(request.queues(), DEFAULT_QUEUES),
                State.ACTIVE,
                null,
                0,
                null);
        if (db.find($.WebhookSubscription, request.id()).isPresent()) {
            throw refuse("the subscription '" + request.id() + "' exists already");
        }
        call(Outgoing.NEW_SECRET, new NewSecret(request.id(), Duration.ZERO));
        var made = db.create($.WebhookSubscription, wanted);
        call(Outgoing.ANNOUNCE, made.id());
        return made;
    }

    private static WebhookSubscription change(Request request) {
        var changes = new ArrayList<Change<WebhookSubscription>>();
        if (request.url() != null) {
            changes.add($.WebhookSubscription.url.to(request.url()));
        }
        if (request.events() != null) {
            changes.add($.WebhookSubscription.events.to(request.events()));
        }
        if (request.description() != null) {
            changes.add($.WebhookSubscription.description.to(request.description()));
        }
        var changed = Run.current().update($.WebhookSubscription, request.id(), changes);
        if (request.events() != null) {
            call(Outgoing.ANNOUNCE, changed.id());
        }
        if (request.url() != null) {
            DeliveryQueues.wake(changed);
        }
        return changed;
    }

    private static WebhookSubscription resume(String id) {
        var resumed = db.update(
                $.WebhookSubscription,
                id,
                $.WebhookSubscription.state.to(State.ACTIVE),
                $.WebhookSubscription.reason.clear());
        DeliveryQueues.wake(resumed);
        return resumed;
    }

    private static WebhookSubscription rotate(Request request) {
        var rotated = db.update($.WebhookSubscription, request.id(), $.WebhookSubscription.rotatedAt.to(now()));
        call(
                Outgoing.NEW_SECRET,
                new NewSecret(request.id(), Objects.requireNonNullElse(request.overlap(), DEFAULT_OVERLAP)));
        return rotated;
    }

    private static WebhookSubscription beginReplay(Request request) {
        var replay = new Replay(request.id(), required(request.since(), "since"), null, null);
        var replaying = db.update($.WebhookSubscription, request.id(), $.WebhookSubscription.replays.plus(1));
        send($.WebhookSubscription.replay, replay);
        return replaying;
    }

    private static WebhookSubscription skip(Request request) {
        var subscription = db.get($.WebhookSubscription, request.id());
        var delivery = db.get($.WebhookDelivery, required(request.delivery(), "delivery"));
        if (!delivery.subscription().equals(subscription.id()) || delivery.state() != WebhookDelivery.State.RETRYING) {
            throw refuse("the delivery '" + delivery.id() + "' is not a retrying one of this subscription; only those"
                    + " can be skipped");
        }
        DeliveryQueues.skip(delivery);
        return subscription;
    }

    // The queues skip their remaining deliveries.
    private static WebhookSubscription delete(String id) {
        var subscription = db.get($.WebhookSubscription, id);
        db.delete($.WebhookSubscription, id);
        DeliveryQueues.wake(subscription);
        call(Outgoing.DELETE_SECRETS, id);
        call(Outgoing.ANNOUNCE, id);
        return subscription;
    }

    private static void call(String operation, Object request) {
        Run.current().call(Outgoing.CONNECTOR, operation, request, Void.class);
    }

    private static <T> T required(@Nullable T value, String name) {
        if (value == null) {
            throw refuse("the request has no " + name);
        }
        return value;
    }
}
