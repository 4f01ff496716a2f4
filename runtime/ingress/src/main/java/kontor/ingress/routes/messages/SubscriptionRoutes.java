package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.ingress.http.Call;
import kontor.ingress.http.MediaType;
import kontor.ingress.http.Prefer;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.http.UrlPaths;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.messages.SubscriptionBodies.View;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.Shapes;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.webhook.EventPatterns;
import kontor.kernel.webhook.Subscribers;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.Do;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.builtin.WebhookSubscription.Operation;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;

/**
 * {@code /subscriptions}: partners that get events as webhooks. Each change is a command, so the history names its
 * caller.
 */
public final class SubscriptionRoutes {
    private static final String PATH = "/subscriptions";
    private static final String SOURCE = "/http" + PATH;
    private static final String NOUN = $.WebhookSubscription.name();

    /** An event takes three steps of one run for each of its subscriptions. */
    private static final int MAX_SUBSCRIPTIONS = 1_000;

    private static final int MAX_QUEUES = 256;
    private static final int MAX_BODY_BYTES = 16 * 1024;
    private static final int MAX_GROUPS = 10_000;
    private static final Duration MAX_OVERLAP = Duration.ofDays(30);

    private final ApiContext context;
    private final Subscribers subscribers;

    private record Empty() {}

    public SubscriptionRoutes(ApiContext context, Subscribers subscribers) {
        this.context = context;
        this.subscribers = subscribers;
    }

    public List<Route> routes() {
        var one = PATH + "/{id}";
        return List.of(
                Route.get(
                        PATH,
                        "The subscriptions to webhooks",
                        SubscriptionBodies.Views.class,
                        this::list,
                        "limit",
                        "cursor"),
                Route.get(one, "One subscription", View.class, this::one),
                route(
                        "POST",
                        PATH,
                        "Subscribes an address to events; shows the secret",
                        SubscriptionBodies.Create.class,
                        201,
                        Operation.CREATE),
                route("PATCH", one, "Changes a subscription", SubscriptionBodies.Change.class, 200, Operation.CHANGE),
                route("DELETE", one, "Deletes a subscription and skips its deliveries", null, 204, Operation.DELETE),
                route("POST", one + "/pause", "Queues events without sending them", null, 200, Operation.PAUSE),
                route("POST", one + "/resume", "Sends the queued events at once", null, 200, Operation.RESUME),
                route(
                        "POST",
                        one + "/rotate",
                        "Replaces the secret and shows the new one",
                        SubscriptionBodies.Rotate.class,
                        200,
                        Operation.ROTATE),
                route(
                        "POST",
                        one + "/replay",
                        "Sends the events since a time again",
                        SubscriptionBodies.Replay.class,
                        202,
                        Operation.REPLAY),
                route(
                        "POST",
                        one + "/skip",
                        "Skips a retrying delivery",
                        SubscriptionBodies.Skip.class,
                        202,
                        Operation.SKIP));
    }

    private Route route(
            String method, String pattern, String summary, @Nullable Class<?> body, int status, Operation operation) {
        var doc = new Route.Doc(summary, List.of("Idempotency-Key"), body, status, status == 204 ? null : View.class);
        var record = body == null ? Empty.class : body;
        return Route.of(method, pattern, doc, call -> manage(call, operation, body(call, record), status));
    }

    // --- reading

    private Reply list(Call call) {
        var query = call.query();
        var page =
                Futures.await(context.store().rows(NOUN, Filter.EVERY, List.of(), query.limit(), query.text("cursor")));
        var backlog = backlog();
        var views = page.items().stream().map(row -> view(Json.of(row.entity().state()), backlog, null));
        return Reply.json(200, new SubscriptionBodies.Views(views.toList(), page.cursor()));
    }

    private Reply one(Call call) {
        var id = call.variable("id");
        var found = Futures.await(context.store().entity(NOUN, id))
                .filter(entity -> entity.exists())
                .orElseThrow(() -> new KontorException(Code.NOT_FOUND, noSubscription(id)));
        return Reply.json(200, view(Json.of(found.state()), backlog(), null));
    }

    private static String noSubscription(String id) {
        return "there is no subscription '" + id + "'; GET " + PATH + " lists them";
    }

    /** The numbers of unfinished and of retrying deliveries, by subscription. */
    private record Backlog(Map<String, Long> waiting, Map<String, Long> retrying) {}

    private Backlog backlog() {
        return new Backlog(
                bySubscription($.WebhookQueue, $.WebhookQueue.waiting.above(0L), Aggregation.Function.SUM, "waiting"),
                bySubscription(
                        $.WebhookDelivery,
                        $.WebhookDelivery.state.is(WebhookDelivery.State.RETRYING),
                        Aggregation.Function.COUNT,
                        null));
    }

    private <E> Map<String, Long> bySubscription(
            Noun<E> noun, Condition<E> condition, Aggregation.Function function, @Nullable String field) {
        var filter = Filters.of(context.noun(noun.name()), Do.where(condition));
        var aggregation = new Aggregation(function, field, "subscription");
        var totals = new HashMap<String, Long>();
        for (var total : Futures.await(context.store().aggregate(noun.name(), filter, aggregation, MAX_GROUPS))) {
            totals.put(
                    String.valueOf(total.group()),
                    total.value() == null ? 0 : total.value().longValue());
        }
        return totals;
    }

    private static View view(JsonNode state, Backlog backlog, @Nullable String secret) {
        var one = Objects.requireNonNull(Json.as(state, WebhookSubscription.class));
        return new View(
                one.id(),
                one.url(),
                one.events(),
                one.description(),
                one.queues(),
                one.state(),
                one.reason(),
                one.replays() > 0,
                backlog.waiting().getOrDefault(one.id(), 0L),
                backlog.retrying().getOrDefault(one.id(), 0L),
                secret);
    }

    // --- changing

    private Reply manage(Call call, Operation operation, ObjectNode data, int status) {
        var key = call.idempotencyKey();
        var id = operation == Operation.CREATE ? newId(call.source(SOURCE), key) : call.variable("id");
        data.put("id", id).put("operation", Json.wireName(operation));
        var inbound = context.inbound(call, SOURCE, $.WebhookSubscription.manage.name(), data);
        var admitted = context.submitter().submitAndWait(call, Admission.admitInternal(context.model(), inbound));
        return switch (admitted.answer()) {
            case Outcome.Done(var state) -> done(call, operation, state, status);
            case Outcome.Refused(var code, var detail, var _) -> Problems.ofRefusedVerb(code, detail);
            case null ->
                Problems.of(
                        Code.ANSWER_TOO_LATE,
                        "the change is stored, but was not carried out within " + Prefer.MAX_WAIT.toSeconds()
                                + " seconds; see GET " + PATH + "/" + UrlPaths.encode(id));
        };
    }

    private String newId(String source, @Nullable String key) {
        var id = context.ids().forEntity(source, key);
        // A retry is not refused: it may have created the last subscription itself.
        if (Futures.await(context.store().count(NOUN, Filter.EVERY)) >= MAX_SUBSCRIPTIONS
                && Futures.await(context.store().entity(NOUN, id)).isEmpty()) {
            throw new KontorException(
                    Code.TOO_MANY_SUBSCRIPTIONS,
                    "there are " + MAX_SUBSCRIPTIONS + " subscriptions already; delete one first");
        }
        return id;
    }

    private Reply done(Call call, Operation operation, JsonNode state, int status) {
        if (operation == Operation.DELETE) {
            return Reply.empty(status);
        }
        var id = state.path("id").asText();
        var secret = operation == Operation.CREATE || operation == Operation.ROTATE ? subscribers.secret(id) : null;
        var reply = Reply.json(status, view(state, backlog(), secret)).with(HeaderNames.CACHE_CONTROL, "no-store");
        return operation == Operation.CREATE
                ? reply.with(HeaderNames.LOCATION, call.prefix() + PATH + "/" + UrlPaths.encode(id))
                : reply;
    }

    private ObjectNode body(Call call, Class<?> record) {
        var bytes = call.body(MAX_BODY_BYTES);
        var media = MediaType.of(call);
        if (bytes.length > 0) {
            media.requireJson();
        }
        var given = bytes.length == 0 ? Json.object() : Json.parseWhole(media.utf8(bytes));
        var fit = Fit.whole(given, Shapes.struct(record), "");
        if (!fit.fits()) {
            throw Refusal.misfit(Code.BODY_MISFIT, "the body", fit.problems());
        }
        var data = (ObjectNode) fit.value();
        if (data.hasNonNull("events")) {
            data.set("events", events(data.get("events")));
        }
        if (data.path("queues").asInt() > MAX_QUEUES) {
            throw Refusal.at(
                    Code.BODY_MISFIT, "/queues", "expected 1 to " + MAX_QUEUES + ", got " + data.get("queues"));
        }
        if (data.hasNonNull("overlap")) {
            checkOverlap(Duration.parse(data.get("overlap").asText()));
        }
        if (data.hasNonNull("url")) {
            data.put("url", url(data.get("url").asText().strip()));
        }
        return data;
    }

    private String url(String url) {
        try {
            subscribers.check(url);
            return url;
        } catch (KontorException e) {
            throw Refusal.at(e.code(), "/url", String.valueOf(e.getMessage()));
        }
    }

    private JsonNode events(JsonNode given) {
        if (given.isEmpty()) {
            throw Refusal.at(
                    Code.UNKNOWN_SUBSCRIBED_EVENT,
                    "/events",
                    "expected at least one, as [\"Order.created\"] or [\"*\"]");
        }
        var events = Json.list();
        for (var one : given) {
            var pattern = one.asText().strip();
            if (!pattern.equals("*")
                    && EventPatterns.types(context.model(), List.of(pattern)).isEmpty()) {
                var hint = Nearest.hint(
                        pattern, EventPatterns.offered(context.model()), "expected one as Order.created, Order.* or *");
                throw Refusal.at(
                        Code.UNKNOWN_SUBSCRIBED_EVENT,
                        "/events/" + events.size(),
                        "'" + pattern + "' names no event; " + hint);
            }
            events.add(pattern);
        }
        return events;
    }

    private static void checkOverlap(Duration overlap) {
        if (overlap.isNegative() || overlap.compareTo(MAX_OVERLAP) > 0) {
            throw Refusal.at(Code.BODY_MISFIT, "/overlap", "expected PT0S to P30D, got " + overlap);
        }
    }
}
