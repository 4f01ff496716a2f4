package kontor.ingress.routes.operations;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;

/** {@code GET /shards}: what a client needs to send each message to the node that owns it. It names no other node. */
public record ShardsRoute(ApiContext context) {
    @Schema(name = "Shards", required = true)
    record Shards(
            @Schema("The number of shards in the cluster") int count,

            @Schema("The shards of the node that answers, numbered from 0")
            List<Integer> owned,

            @Schema("By verb, the field of its payload that holds the subject")
            Map<String, String> subjects) {}

    public Route route() {
        return Route.get("/shards", "The shards of this node, and the subjects of verbs", Shards.class, this::answer)
                .needs((rights, noun) -> RequiredAccess.READ_NODE.isMetBy(rights, noun)
                        ? null
                        : RequiredAccess.SEND_SOME_VERB.missing(rights, noun));
    }

    private Reply answer(Call call) {
        var subjects = new TreeMap<String, String>();
        for (var verb : context.model().verbs()) {
            if (verb.external()
                    && verb.subject() instanceof String field
                    && call.rights().maySend(verb.name())) {
                subjects.put(verb.name(), field);
            }
        }
        var own = context.gateway().ownShards();
        return Reply.json(
                200,
                new Shards(
                        own.size(),
                        IntStream.range(0, own.size()).filter(own::get).boxed().toList(),
                        subjects));
    }
}
