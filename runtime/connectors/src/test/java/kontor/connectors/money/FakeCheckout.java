package kontor.connectors.money;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** A {@link FakeStripe} with customers and Checkout sessions, whose objects a test edits. */
final class FakeCheckout extends FakeStripe {
    /** The bodies of the requests that have created something, or tried to. */
    final List<String> posted = new ArrayList<>();
    /** What search returns, however the customers have changed since. */
    final List<ObjectNode> indexed = new ArrayList<>();
    /** The answer to the next request with this method and path. */
    final Map<String, Answer> next = new HashMap<>();

    FakeCheckout() {
        super(InstantSource.system());
    }

    static Answer refusal(int status, String code) {
        var error = Json.object().put("type", "invalid_request_error").put("code", code);
        return new Answer(status, Json.object().set("error", error), false);
    }

    synchronized ObjectNode add(String kind, String id) {
        objects.add(Json.object().put("id", id).put("object", kind).put("created", objects.size()));
        return objects.getLast();
    }

    ObjectNode get(String id) {
        return find(id).orElseThrow();
    }

    private synchronized Optional<ObjectNode> find(String id) {
        return objects.stream().filter(one -> has(one, "id", id)).findFirst();
    }

    synchronized List<String> idsWith(String field, String value) {
        return objects.stream()
                .filter(one -> has(one, field, value))
                .map(one -> one.path("id").asText())
                .toList();
    }

    private static boolean has(ObjectNode object, String field, @Nullable String value) {
        return value == null || object.path(field).asText().equals(value);
    }

    @Override
    @Nullable
    Answer answer(String request, Map<String, String> query, String body, @Nullable String key) {
        var path = request.substring(request.indexOf("/v1/") + 4);
        var parts = path.replace("checkout/", "checkout.").split("/", -1);
        var isPost = request.startsWith("POST");
        var fields = isPost ? form(body) : query;
        if (next.containsKey(request)) {
            return next.remove(request);
        } else if (fields.get("customer") instanceof String customer
                && find(customer).isEmpty()) {
            return refusal(400, "resource_missing");
        } else if (path.equals("customers/search")) {
            return page(path, indexed, query);
        } else if (parts.length > 1) {
            return find(parts[1])
                    .map(one -> isPost ? changed(one, fields) : Answer.ok(one))
                    .orElseGet(() -> refusal(404, "resource_missing"));
        } else if (isPost) {
            posted.add(body);
            return super.answer(request, query, body, key);
        }
        var all = objects.reversed().stream()
                .filter(one -> parts[0].equals(one.path("object").asText() + "s"))
                .filter(one -> has(one, "customer", query.get("customer")) && has(one, "email", query.get("email")));
        return page(path, all.toList(), query);
    }

    private static Answer changed(ObjectNode object, Map<String, String> form) {
        if (form.get("invoice_settings[default_payment_method]") instanceof String method) {
            object.putObject("invoice_settings").put("default_payment_method", method);
            return Answer.ok(object);
        }
        return has(object, "status", "open") ? Answer.ok(object.put("status", "expired")) : refusal(400, "");
    }

    @Override
    ObjectNode object(String path, Map<String, String> form) {
        var object = super.object(path.replace('/', '.'), form)
                .put("customer", form.get("customer"))
                .put("email", form.get("email"));
        return form.containsKey("mode")
                ? object.put("status", "open").put("expires_at", Instant.now().getEpochSecond() + 3600)
                : object;
    }
}
