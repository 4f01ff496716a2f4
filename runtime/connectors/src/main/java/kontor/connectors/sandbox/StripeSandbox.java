package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.commons.collections4.map.LRUMap;

/**
 * Imitates the calls of Stripe's API that the connector makes (https://docs.stripe.com/api): their keys, routes and expansions.
 * Requests take turns, so a session is either paid or expired.
 */
final class StripeSandbox {
    private static final Pattern ONE = Pattern.compile(
            "v1/(customer|checkout/session|payment_intent|setup_intent|payment_method|charge|balance_transaction|dispute|refund)s/(?!search$)([^/]+)(.*)");

    private record SavedResponse(String fingerprint, SandboxResponse response) {}

    private final Map<String, SavedResponse> answered = new LRUMap<>(SandboxTable.MAX_ROWS, 16);
    private final Clock clock;
    private final SandboxFolder folder;
    private final StripeEvents events;
    private final Supplier<String> pages;
    private final StripeSessions sessions;
    private final StripeCustomers customers;
    private final StripePayments payments;

    StripeSandbox(Clock clock, SandboxFolder folder, Supplier<String> pages) {
        this.clock = clock;
        this.folder = folder;
        this.pages = pages;
        events = new StripeEvents(folder);
        sessions = new StripeSessions(folder);
        customers = new StripeCustomers(folder, sessions);
        payments = new StripePayments(folder, sessions, events);
    }

    int payments() {
        return folder.exclusively(payments::taken);
    }

    void deliverEvents(Consumer<JsonNode> receiver) {
        events.deliver(now(), receiver);
    }

    SandboxResponse page(SandboxRequest request) {
        return folder.exclusively(() -> new StripePage(sessions, payments, now()).answer(request));
    }

    SandboxResponse answer(SandboxRequest request) {
        try {
            return folder.exclusively(() -> once(request));
        } catch (KontorException e) {
            if (!Code.SANDBOX_UNUSABLE.is(e.code())) {
                throw e;
            }
            // A refusal would pass for a declined payment.
            return StripeRefusal.of(503, e.toString()).with("type", "api_error").response();
        }
    }

    private SandboxResponse once(SandboxRequest request) {
        if (request.authorization() == null) {
            return StripeRefusal.of(401, "You did not provide an API key.").response();
        }
        var key = request.key();
        if (key == null || !request.method().equals("POST")) {
            return respond(request);
        }
        var fingerprint = SandboxResponse.name(request.path(), request.body());
        var before = answered.get(key);
        if (before == null) {
            var response = respond(request);
            answered.put(key, new SavedResponse(fingerprint, response));
            return response;
        }
        return before.fingerprint().equals(fingerprint) ? before.response().replayed() : otherRequest(key);
    }

    private static SandboxResponse otherRequest(String key) {
        var message =
                "Keys for idempotent requests can only be used with the same parameters they were first used with. Try using"
                        + " a key other than '" + key + "' if you meant to execute a different request.";
        return StripeRefusal.of(400, message).with("type", "idempotency_error").response();
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }

    private SandboxResponse respond(SandboxRequest request) {
        long now = now();
        var parameters =
                request.method().equals("GET") || request.path().startsWith("v2/") ? request.query() : request.form();
        try {
            customers.requireKnown(parameters);
            var one = ONE.matcher(request.path());
            var answer = one.matches()
                    ? member(request, one.group(1).replace('/', '.'), one.group(2), one.group(3), now)
                    : collection(request, now);
            parameters.forEach((name, path) -> {
                if (name.startsWith("expand[")) {
                    expand(answer, List.of(path.split("\\.", -1)), now);
                }
            });
            return SandboxResponse.json(200, answer);
        } catch (StripeRefusal refusal) {
            return refusal.response();
        }
    }

    private ObjectNode collection(SandboxRequest request, long now) {
        var query = request.query();
        return switch (request.method() + " " + request.path()) {
            case "POST v1/payment_intents" -> payments.pay(request.form(), request.key(), now);
            case "POST v1/refunds" -> payments.refund(request.form(), request.key(), now);
            case "POST v1/transfers" -> StripeAccounts.transfer(request, payments, now);
            case "POST v1/customers" -> customers.create(request, now);
            case "POST v1/checkout/sessions" ->
                sessions.create(StripeSessionTerms.of(request.form(), now), request.key())
                        .json(pages, now);
            case "GET v1/checkout/sessions" ->
                StripeJson.list(request, sessions.of(query.get("customer")).map(one -> one.json(pages, now)));
            case "GET v1/customers" -> StripeJson.list(request, customers.named(query.getOrDefault("email", "")));
            case "GET v1/customers/search" ->
                StripeJson.list(request, customers.search(query.getOrDefault("query", "")))
                        .put("object", "search_result");
            case "GET v1/payment_methods" ->
                StripeJson.list(request, customers.methods(query.getOrDefault("customer", "")));
            case "GET v1/disputes" ->
                StripeJson.list(
                        request,
                        sessions.of(null)
                                .flatMap(one -> Stream.ofNullable(one.attempt()))
                                .filter(StripeAttempt::disputed)
                                .map(StripeAttempt::dispute));
            case "GET v1/payment_intents" ->
                StripeJson.list(
                        request,
                        Stream.concat(
                                payments.intents(query.get("customer"), now),
                                sessions.of(query.get("customer"))
                                        .filter(one -> one.terms().amount() > 0)
                                        .flatMap(one -> one.intent(now).stream())));
            case "GET v1/refunds" -> StripeJson.list(request, payments.refunds(query.get("payment_intent")));
            // Ids are derived from keys: repeating a request finds its object, as it does for a charge.
            case "GET v1/transfers", "GET v1/accounts", "GET v2/core/accounts" ->
                StripeJson.list(request, Stream.empty());
            default -> StripeAccounts.answer(request);
        };
    }

    private ObjectNode member(SandboxRequest request, String kind, String id, String rest, long now) {
        if (request.method().equals("GET") && rest.isEmpty()) {
            return find(kind, id, now).orElseThrow(() -> StripeRefusal.missing(kind, id));
        }
        return switch (request.method() + " " + kind + rest) {
            case "POST customer" -> customers.update(id, request.form());
            case "GET customer/payment_methods" -> StripeJson.list(request, customers.methods(id));
            case "POST checkout.session/expire" -> sessions.expire(id, now).json(pages, now);
            default -> throw StripeRefusal.unrecognized(request);
        };
    }

    private Optional<ObjectNode> find(String kind, String id, long now) {
        var session = sessions.owning(id);
        Optional<ObjectNode> found = switch (kind) {
            case "customer" -> customers.find(id);
            case "checkout.session" -> session.map(one -> one.json(pages, now));
            case "payment_intent", "setup_intent" ->
                session.flatMap(one -> one.intent(now))
                        .or(() -> payments.find(id).map(one -> one.intent(now)));
            case "payment_method", "default_payment_method" ->
                session.flatMap(StripeSession::method)
                        .or(() -> StripeMethod.of(id).map(one -> one.json(id, null, 0)));
            case "charge", "latest_charge" -> payments.charge(id, now);
            case "balance_transaction" -> payments.find(id).map(StripeAttempt::balanceTransaction);
            case "dispute" -> payments.find(id).filter(StripeAttempt::disputed).map(StripeAttempt::dispute);
            case "refund" -> Optional.of(payments.findRefund(id));
            default -> throw StripeRefusal.of(400, "This property cannot be expanded (" + kind + ").");
        };
        return found.filter(one -> one.path("id").asText().equals(id));
    }

    private void expand(JsonNode node, List<String> path, long now) {
        if (node.isArray()) {
            node.forEach(one -> expand(one, path, now));
        } else if (node instanceof ObjectNode parent && !path.isEmpty()) {
            var field = path.getFirst();
            if (parent.path(field).isTextual()) {
                find(field, parent.path(field).asText(), now).ifPresent(found -> parent.set(field, found));
            }
            expand(parent.path(field), path.subList(1, path.size()), now);
        }
    }
}
