package kontor.connectors.money;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Stripe as https://docs.stripe.com/error-low-level describes it: saved answers, keys that expire, late completions. */
class FakeStripe extends Vendor {
    /** The fate of a request that Stripe begins to carry out. */
    enum Fate {
        DONE,
        /** The answer is 500, and {@link #reconcile} may complete the request. */
        FAILS,
        /** The answer is 424. */
        DEPENDENCY_FAILS,
        REFUSED
    }

    private static final String SECOND = "core/accounts";

    private record Saved(String body, Answer answer, Instant at) {}

    final List<ObjectNode> objects = new ArrayList<>();
    final Deque<Fate> fates = new ArrayDeque<>();
    /** The key of each request that was carried out, and not replayed. */
    final List<String> begun = new ArrayList<>();

    /** Such a platform creates accounts only through v2; any other has only v1. */
    volatile boolean isNewPlatform;

    volatile boolean allowsFirstVersion;
    volatile boolean answersAreLost;
    volatile boolean listingsFail;
    volatile boolean keyIsRevoked;
    volatile boolean customerIsDeleted;
    volatile @Nullable String card = "pm_1";
    /** The charge of every payment; reading it fails while this is null. */
    volatile @Nullable String charge;

    private final InstantSource clock;
    private final Map<String, Saved> saved = new HashMap<>();
    private final List<ObjectNode> undecided = new ArrayList<>();

    FakeStripe(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns how many objects Kontor has caused. */
    synchronized long made() {
        return objects.stream()
                .filter(one -> one.path("metadata").has("kontor_step"))
                .count();
    }

    synchronized void reconcile() {
        objects.addAll(undecided);
        undecided.clear();
    }

    /** Adds newer objects of the last one's kind that are somebody else's. */
    synchronized void bury(int count) {
        var last = objects.getLast();
        for (int i = 0; i < count; i++) {
            objects.add(last.deepCopy().put("id", "other_" + i).set("metadata", Json.object()));
        }
    }

    @Override
    @Nullable
    Answer answer(String request, Map<String, String> query, String body, @Nullable String key) {
        var path = request.substring(request.indexOf("/v") + 4);
        if (keyIsRevoked) {
            return error(401, "invalid_request_error");
        } else if (path.equals(SECOND) && !isNewPlatform) {
            return error(400, "invalid_request_error", "Accounts v2 is not enabled for your platform.");
        } else if (request.equals("POST /v1/accounts") && isNewPlatform && !allowsFirstVersion) {
            return error(
                    400,
                    "invalid_request_error",
                    "Stripe no longer recommends Accounts v1 for new Connect integrations.");
        } else if (path.equals("account")) {
            return Answer.ok(Json.object().put("object", "account").put("country", "DE"));
        } else if (request.startsWith("POST")) {
            var answer = path.equals(SECOND)
                    ? onceInSecond(body, String.valueOf(key))
                    : once(path, body, String.valueOf(key));
            return answersAreLost ? null : answer;
        } else if (path.startsWith("customers/")) {
            var customer = Json.object().put("id", "cus_1").put("deleted", customerIsDeleted);
            return Answer.ok(customer.put("default_source", card));
        } else if (path.startsWith("payment_intents/")) {
            return Answer.ok(Json.object().put("currency", "eur").put("latest_charge", "ch_1"));
        } else if (path.startsWith("charges/")) {
            return charge instanceof String json ? Answer.ok(Json.parse(json)) : error(503, "api_error");
        }
        return listingsFail ? error(503, "api_error") : list(path, query);
    }

    private Answer once(String path, String body, String key) {
        saved.values().removeIf(one -> one.at().plus(Duration.ofHours(24)).isBefore(clock.instant()));
        var before = saved.get(key);
        if (before != null) {
            return before.body().equals(body)
                    ? new Answer(before.answer().status(), before.answer().body(), true)
                    : error(400, "idempotency_error");
        }
        begun.add(key);
        var answer = carryOut(object(path, form(body)));
        saved.put(key, new Saved(body, answer, clock.instant()));
        return answer;
    }

    // https://docs.stripe.com/api-v2-overview#idempotency: no answer is saved, and a request that has failed is carried
    // out again.
    private Answer onceInSecond(String body, String key) {
        var done = objects.stream()
                .filter(one -> one.path("id").asText().equals("acct_" + key))
                .findFirst();
        if (done.isPresent()) {
            return Answer.ok(done.get());
        }
        begun.add(key);
        undecided.removeIf(one -> one.path("id").asText().equals("acct_" + key));
        return carryOut(Json.object()
                .put("id", "acct_" + key)
                .put("object", "v2.core.account")
                .put("created", clock.instant().toString())
                .set("metadata", Json.parse(body).get("metadata")));
    }

    private Answer listOfSecond(Map<String, String> query) {
        var all = objects.reversed().stream()
                .filter(one -> one.path("object").asText().equals("v2.core.account"))
                .toList();
        int from = Integer.parseInt(query.getOrDefault("page", "0"));
        int until = Math.min(all.size(), from + 20);
        var page = Json.object().put("next_page_url", until < all.size() ? "/v2/core/accounts?page=" + until : null);
        return Answer.ok(page.set("data", Json.of(all.subList(from, until))));
    }

    private Answer carryOut(ObjectNode object) {
        var fate = fates.isEmpty() ? Fate.DONE : fates.remove();
        if (fate != Fate.REFUSED) {
            (fate == Fate.DONE ? objects : undecided).add(object);
        }
        return switch (fate) {
            case DONE -> Answer.ok(object.deepCopy());
            case FAILS -> error(500, "api_error");
            case DEPENDENCY_FAILS -> error(424, "api_error");
            case REFUSED -> error(400, "invalid_request_error");
        };
    }

    ObjectNode object(String path, Map<String, String> form) {
        var object = Json.object()
                .put("id", "id_" + begun.size())
                .put("object", path.substring(0, path.length() - 1))
                .put("created", clock.instant().getEpochSecond())
                .put("amount", Long.parseLong(form.getOrDefault("amount", "0")))
                .put("currency", form.getOrDefault("currency", "eur"))
                .put("status", "succeeded");
        var metadata = object.putObject("metadata");
        form.forEach((name, value) -> {
            if (name.startsWith("metadata[")) {
                metadata.put(name.substring("metadata[".length(), name.length() - 1), value);
            }
        });
        return object;
    }

    private Answer list(String path, Map<String, String> query) {
        if (path.equals(SECOND)) {
            return listOfSecond(query);
        }
        var all = objects.reversed().stream()
                .filter(one -> path.equals(one.path("object").asText() + "s"))
                .toList();
        return page(path, all, query);
    }

    static Answer page(String path, List<ObjectNode> all, Map<String, String> query) {
        int from = all.stream()
                        .map(one -> one.path("id").asText())
                        .toList()
                        .indexOf(query.getOrDefault("starting_after", ""))
                + 1;
        int until = Math.min(all.size(), from + Integer.parseInt(query.getOrDefault("limit", "10")));
        var page = Json.object().put("object", "list").put("url", "/v1/" + path);
        return Answer.ok(page.put("has_more", until < all.size()).set("data", Json.of(all.subList(from, until))));
    }

    private static Answer error(int status, String type) {
        return error(status, type, "no");
    }

    private static Answer error(int status, String type, String message) {
        return new Answer(
                status,
                Json.object().set("error", Json.object().put("type", type).put("message", message)),
                false);
    }
}
