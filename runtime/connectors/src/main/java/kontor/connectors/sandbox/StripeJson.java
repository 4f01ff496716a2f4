package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.kernel.model.Json;

/** What all of Stripe's resources have in common: objects, lists and metadata. */
final class StripeJson {
    private static final int MAX_KEYS = 50;
    private static final int MAX_KEY = 40;
    private static final int MAX_VALUE = 500;

    private StripeJson() {}

    static ObjectNode object(String kind, String id) {
        return Json.object().put("id", id).put("object", kind).put("livemode", false);
    }

    /** Returns the requested page of the objects that pass the request's filters, newest first. */
    static ObjectNode list(SandboxRequest request, Stream<ObjectNode> objects) {
        var query = request.query();
        var after = query.get("starting_after");
        int limit = Math.clamp(Long.parseLong(query.getOrDefault("limit", "10")), 1, 100);
        var found = objects.filter(one -> query.entrySet().stream().allMatch(by -> passes(one, by.getKey(), by.getValue())))
                .sorted(Comparator.comparingLong(one -> -one.path("created").asLong()))
                .dropWhile(one -> after != null && !after.equals(one.path("id").asText()))
                .skip(after == null ? 0 : 1)
                .toList();
        var page = Json.object().put("object", "list").put("url", "/" + request.path()).put("has_more", found.size() > limit);
        found.stream().limit(limit).forEach(page.putArray("data")::add);
        return page;
    }

    private static boolean passes(ObjectNode one, String filter, String value) {
        long created = one.path("created").asLong();
        return switch (filter) {
            case "customer", "status", "payment_intent", "charge", "type" -> one.path(filter).asText().equals(value);
            case "created[gte]" -> created >= Long.parseLong(value);
            case "created[gt]" -> created > Long.parseLong(value);
            case "created[lte]" -> created <= Long.parseLong(value);
            case "created[lt]" -> created < Long.parseLong(value);
            default -> true;
        };
    }

    /** Reads the metadata under a parameter, within Stripe's limits (https://docs.stripe.com/api/metadata). */
    static Map<String, String> metadata(Map<String, String> form, String parameter) {
        var metadata = new TreeMap<String, String>();
        form.forEach((name, value) -> {
            if (name.startsWith(parameter + "[")) {
                var key = name.substring(parameter.length() + 1, name.length() - 1);
                metadata.put(key, value);
                if (metadata.size() > MAX_KEYS || key.length() > MAX_KEY || value.codePoints().count() > MAX_VALUE) {
                    throw StripeRefusal.invalid(parameter, "Metadata can have up to 50 keys of 40 characters, with values of 500 characters.");
                }
            }
        });
        return metadata;
    }
}
