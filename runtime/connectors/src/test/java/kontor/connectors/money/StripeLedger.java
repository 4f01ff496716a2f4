package kontor.connectors.money;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** A Stripe account with one customer, which keeps track of its money in virtual time, and may fail at any request. */
final class StripeLedger extends Vendor {
    static final String CUSTOMER = "cus_ada";

    private static final long DAY = Duration.ofDays(1).toSeconds();

    enum Fault {
        NONE,
        TOO_MANY_REQUESTS,
        UNAVAILABLE,
        /** The request is carried out, and a gateway answers 503. */
        ANSWER_LOST
    }

    enum Method {
        CARD,
        DECLINED,
        DEBIT,
        FAILING_DEBIT,
        /** The customer is told an account number, and may never send the money. */
        TRANSFER
    }

    private record Saved(Answer answer, long at) {}

    volatile Method savedMethod = Method.CARD;

    private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
    private final Map<String, Saved> saved = new HashMap<>();
    private final InstantSource clock;
    private final Supplier<Fault> faults;
    private final Consumer<ObjectNode> moved;

    /** Tells {@code moved} of each new payment intent and refund. */
    StripeLedger(InstantSource clock, Supplier<Fault> faults, Consumer<ObjectNode> moved) {
        this.clock = clock;
        this.faults = faults;
        this.moved = moved;
    }

    static boolean has(JsonNode object, String field, String value) {
        return object.path(field).asText().matches(value);
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }

    /** Returns the objects of a kind as they are by now, newest first. */
    synchronized List<ObjectNode> all(String kind) {
        for (var one : objects.values()) {
            if (one.has("until") && one.path("until").asLong() <= now()) {
                one.put("status", one.remove("then").asText()).remove("until");
            }
        }
        return List.copyOf(objects.values()).reversed().stream()
                .filter(one -> has(one, "object", kind))
                .toList();
    }

    /** Returns the cents of a payment's refunds or disputes that have a status. */
    long sum(String kind, JsonNode intent, String status) {
        return all(kind).stream()
                .filter(one -> one.path("payment_intent").equals(intent.path("id")) && has(one, "status", status))
                .mapToLong(one -> one.path("amount").asLong())
                .sum();
    }

    long kept(JsonNode intent) {
        return intent.path("amount").asLong()
                - sum("refund", intent, "succeeded|pending")
                - sum("dispute", intent, "lost");
    }

    private ObjectNode add(String prefix, String kind, long amount, String status, JsonNode metadata) {
        var id = prefix + "_" + objects.size();
        var one = Json.object()
                .put("id", id)
                .put("object", kind)
                .put("created", now())
                .put("status", status);
        objects.put(id, one.put("amount", amount).put("currency", "eur").set("metadata", metadata));
        return one;
    }

    private void later(ObjectNode object, int days, String status) {
        object.put("until", now() + days * DAY).put("then", status);
    }

    // --- what customers, banks and staff do

    synchronized ObjectNode pay(long amount, Method method, JsonNode metadata) {
        var status = switch (method) {
            case CARD -> "succeeded";
            case DECLINED -> "requires_payment_method";
            case DEBIT, FAILING_DEBIT -> "processing";
            case TRANSFER -> "requires_action";
        };
        var intent = add("pi", "payment_intent", amount, status, metadata).put("customer", CUSTOMER);
        intent.put("latest_charge", intent.path("id").asText().replace("pi_", "ch_"));
        if (method == Method.DEBIT || method == Method.FAILING_DEBIT) {
            later(intent, 3, method == Method.DEBIT ? "succeeded" : "requires_payment_method");
        }
        if (method == Method.DECLINED || method == Method.FAILING_DEBIT) {
            intent.putObject("last_payment_error").put("code", "card_declined");
        }
        intent.putObject("next_action")
                .putObject("display_bank_transfer_instructions")
                .put("hosted_instructions_url", "https://stripe.invalid/iban");
        moved.accept(intent);
        return intent;
    }

    synchronized void complete(ObjectNode session, Method method) {
        var intent = pay(session.path("amount_total").asLong(), method, session.path("metadata"));
        session.put("status", "complete")
                .put("payment_intent", intent.path("id").asText())
                .remove("until");
    }

    synchronized ObjectNode refund(ObjectNode intent, long amount, JsonNode metadata) {
        var isDebit = objects.size() % 3 == 0;
        var refund = add("re", "refund", amount, isDebit ? "pending" : "succeeded", metadata);
        if (isDebit) {
            later(refund, 2, "succeeded");
        }
        moved.accept(refund.set("payment_intent", intent.path("id")));
        return refund;
    }

    synchronized ObjectNode dispute(ObjectNode intent, String status) {
        var dispute = add("du", "dispute", kept(intent), status, Json.object()).put("reason", "fraudulent");
        return dispute.set("payment_intent", intent.path("id"));
    }

    // --- the API

    @Override
    Answer answer(String request, Map<String, String> query, String body, @Nullable String key) {
        var fault = faults.get();
        if (fault == Fault.TOO_MANY_REQUESTS || fault == Fault.UNAVAILABLE) {
            return FakeCheckout.refusal(fault == Fault.UNAVAILABLE ? 503 : 429, "rate_limit");
        }
        var path = request.substring(request.indexOf("/v1/") + 4).replace("checkout/", "checkout.");
        var answer = request.startsWith("POST") ? once(path, form(body), String.valueOf(key)) : read(path, query);
        return fault == Fault.ANSWER_LOST ? FakeCheckout.refusal(503, "") : answer;
    }

    private Answer once(String path, Map<String, String> form, String key) {
        if (saved.get(key) instanceof Saved before && before.at() + DAY > now()) {
            return new Answer(before.answer().status(), before.answer().body(), true);
        }
        var answer = write(path, form);
        saved.put(key, new Saved(new Answer(answer.status(), answer.body().deepCopy(), false), now()));
        return answer;
    }

    private Answer write(String path, Map<String, String> form) {
        var metadata = Json.object();
        form.forEach((name, value) -> {
            if (name.startsWith("metadata[")) {
                metadata.put(name.substring("metadata[".length(), name.length() - 1), value);
            }
        });
        long amount = Long.parseLong(
                form.getOrDefault("amount", form.getOrDefault("line_items[0][price_data][unit_amount]", "0")));
        return switch (path) {
            case "payment_intents" -> Answer.ok(pay(amount, savedMethod, metadata));
            case "refunds" -> {
                var intent = get(String.valueOf(form.get("payment_intent")));
                yield amount > kept(intent) || sum("dispute", intent, "needs_response") > 0
                        ? FakeCheckout.refusal(400, "charge_disputed")
                        : Answer.ok(refund(intent, amount, metadata));
            }
            case "checkout.sessions" -> {
                var session = add("cs", "checkout.session", 0, "open", metadata).put("customer", CUSTOMER);
                later(session, 1, "expired");
                session.put("success_url", form.get("success_url")).put("url", "https://stripe.invalid/page");
                yield Answer.ok(session.put("amount_total", amount).put("expires_at", now() + DAY));
            }
            default -> {
                var session = get(path.split("/", -1)[1]);
                yield has(session, "status", "open")
                        ? Answer.ok(session.put("status", "expired"))
                        : FakeCheckout.refusal(400, "");
            }
        };
    }

    ObjectNode get(String id) {
        if (id.startsWith("ch_")) {
            var intent = get(id.replace("ch_", "pi_"));
            var isRefunded = sum("refund", intent, "succeeded|pending")
                    == intent.path("amount").asLong();
            return Json.object().put("id", id).put("object", "charge").put("refunded", isRefunded);
        }
        return all(".*").stream().filter(one -> has(one, "id", id)).findFirst().orElseThrow();
    }

    private Answer read(String path, Map<String, String> query) {
        var parts = path.split("/", -1);
        if (parts[0].equals("customers")) {
            return Answer.ok(Json.object().put("id", CUSTOMER).put("default_source", "pm_1"));
        }
        if (parts[0].equals("payment_methods")) {
            return Answer.ok(Json.object().put("id", "pm_1").put("type", "card"));
        }
        var answer = parts.length > 1
                ? get(parts[1]).deepCopy()
                : FakeStripe.page(
                                path,
                                listed(path, query).map(ObjectNode::deepCopy).toList(),
                                query)
                        .body();
        if (query.get("expand[0]") instanceof String expanded) {
            expand(answer, List.of(expanded.split("\\.", -1)));
        }
        return Answer.ok(answer);
    }

    private Stream<ObjectNode> listed(String path, Map<String, String> query) {
        return all(path.substring(0, path.length() - 1)).stream()
                .filter(one -> Stream.of("payment_intent", "status")
                        .allMatch(by -> has(one, by, query.getOrDefault(by, ".*"))))
                .filter(one -> one.path("created").asLong() >= Long.parseLong(query.getOrDefault("created[gte]", "0")))
                .filter(one ->
                        one.path("created").asLong() < Long.parseLong(query.getOrDefault("created[lt]", "9999999999")));
    }

    private void expand(JsonNode node, List<String> path) {
        if (node.isArray()) {
            node.forEach(one -> expand(one, path));
        } else if (node instanceof ObjectNode parent && !path.isEmpty()) {
            if (parent.path(path.getFirst()).isTextual()) {
                parent.set(
                        path.getFirst(),
                        get(parent.path(path.getFirst()).asText()).deepCopy());
            }
            expand(parent.path(path.getFirst()), path.subList(1, path.size()));
        }
    }
}
