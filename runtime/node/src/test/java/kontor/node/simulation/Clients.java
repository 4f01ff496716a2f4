package kontor.node.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.testkit.virtual.Submission;
import org.jspecify.annotations.Nullable;

/** The callers of a site. They know only the first names of the vocabulary, and send a message until it is answered. */
final class Clients {
    private final Site site;
    private final Map<String, Request> requests = new LinkedHashMap<>();
    private final Map<String, Submission> submissions = new LinkedHashMap<>();
    private int number;

    /** Makes the message of a request in the release that receives it. */
    private interface Request extends Function<Model, Message> {}

    Clients(Site site) {
        this.site = site;
    }

    String nextId() {
        return "m" + number++;
    }

    /** The last submission of each request that no restore has taken back. */
    List<Submission> submissions() {
        return List.copyOf(submissions.values());
    }

    void send(String id, String verb, JsonNode data) {
        var inbound = inbound(id, "Member." + verb, data);
        submit(id, model -> Admission.admit(model, inbound));
    }

    void subscribe(String url, List<String> events, int queues) {
        var data = Json.object()
                .put("id", "sub")
                .put("operation", "create")
                .put("url", url)
                .put("queues", queues);
        data.set("events", Json.of(events));
        manage(data);
    }

    void pauseSubscription(boolean paused) {
        manage(Json.object().put("id", "sub").put("operation", paused ? "pause" : "resume"));
    }

    private void manage(JsonNode data) {
        var inbound = inbound(nextId(), "WebhookSubscription.manage", data);
        submit(inbound.id(), model -> Admission.admitInternal(model, inbound));
    }

    private Admission.Inbound inbound(String id, String type, JsonNode data) {
        return new Admission.Inbound(id, Message.EVENTS, type, null, site.node().now(), data, "", null);
    }

    void create(String member, String name) {
        var asked = asked();
        submit(
                asked.key(),
                model -> HttpWrite.create(noun(model), member, Json.object().put("name", name), asked));
    }

    void rename(String member, String name) {
        var asked = asked();
        submit(
                asked.key(),
                model -> HttpWrite.update(noun(model), member, Json.object().put("name", name), asked));
    }

    /** Creates a member, or renames one, as an import without rules does. */
    void importWithoutRules(String member, String name, boolean exists) {
        var asked = asked();
        var fields = Json.object().put("name", name);
        submit(
                asked.key(),
                model -> HttpWrite.withoutRules(
                        exists
                                ? HttpWrite.update(noun(model), member, fields, asked)
                                : HttpWrite.create(noun(model), member, fields, asked)));
    }

    void createCard(String card, String holder) {
        var asked = asked();
        var fields = Json.object().put("holder", holder);
        fields.putArray("stamps").add(holder);
        submit(asked.key(), model -> HttpWrite.create(card(model), card, fields, asked));
    }

    /** Stamps a card and sets its holder, as an administrator does, or as a caller whose policy covers the cards of {@code caller}. */
    void stamp(String card, String stamp, String holder, @Nullable String caller) {
        var asked = asked();
        var fields = Json.object().put("holder", holder);
        fields.putObject("stamps").put("$append", stamp);
        submit(asked.key(), model -> {
            var write = HttpWrite.update(card(model), card, fields, asked);
            var own = Json.object();
            own.putObject(Objects.requireNonNull(card(model).field("holder")).name())
                    .put("$eq", caller);
            return caller == null ? write : HttpWrite.within(write, own);
        });
    }

    private static NounModel card(Model model) {
        return Objects.requireNonNull(model.noun("Card"));
    }

    void forget(String member) {
        var asked = asked();
        submit(asked.key(), model -> HttpWrite.forget(noun(model), member, false, asked));
    }

    private HttpWrite.Asked asked() {
        return new HttpWrite.Asked(nextId(), site.node().now(), null, null);
    }

    static NounModel noun(Model model) {
        return Objects.requireNonNull(model.noun("Member"));
    }

    private void submit(String id, Request request) {
        requests.put(id, request);
        submissions.put(id, site.node().submit(request.apply(site.model())));
    }

    /** Repeats a request, as a client that has lost the answer does. Returns its id. */
    String repeatOne(RandomGenerator random) {
        var id = Draw.among(random, List.copyOf(requests.keySet()));
        submit(id, Objects.requireNonNull(requests.get(id)));
        return id;
    }

    /** Repeats the requests that a node has taken to its grave. */
    void repeatUnanswered() {
        for (var id : new ArrayList<>(submissions.keySet())) {
            if (submissions.get(id).result() == null) {
                submit(id, Objects.requireNonNull(requests.get(id)));
            }
        }
    }

    /** Returns the ids of the requests that have been answered. */
    List<String> answered() {
        return submissions.keySet().stream()
                .filter(id -> submissions.get(id).result() != null)
                .toList();
    }

    /** Gives up the answered requests that are not among these, because a restore may have taken them back. */
    void keepOnly(List<String> backedUp) {
        answered().stream().filter(id -> !backedUp.contains(id)).forEach(submissions::remove);
    }
}
