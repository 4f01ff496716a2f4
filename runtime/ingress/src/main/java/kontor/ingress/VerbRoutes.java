package kontor.ingress;

import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.access.Permission;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Gateway.Admitted;

/** {@code POST /db/Task/{id}/complete} and the like: a verb of a noun, about one entity. */
final class VerbRoutes {

    private final Node node;

    VerbRoutes(Node node) {
        this.node = node;
    }

    List<Route> routes() {
        var routes = new ArrayList<Route>();
        for (var verb : node.model().verbs()) {
            var parts = verb.name().split("\\.", -1);
            var subject = verb.subject();
            if (subject != null
                    && parts.length == 2
                    && verb.external()
                    && isOneOf(parts[0], subject)
                    && !isTaken(parts[0], parts[1])) {
                routes.add(route("/db/" + parts[0] + "/id/{id}/" + parts[1], verb, subject));
                routes.add(route("/db/" + parts[0] + "/{id}/" + parts[1], verb, subject));
            }
        }
        return routes;
    }

    // The address that forgets a person is the node's own.
    private boolean isTaken(String noun, String verb) {
        return verb.equals("forget") && node.model().personal().persons().contains(noun);
    }

    // Whether the noun has entities, and the subject is the id of one of them.
    private boolean isOneOf(String noun, String subject) {
        var named = Character.toLowerCase(noun.charAt(0)) + noun.substring(1);
        return node.model().noun(noun) != null && (subject.equals("id") || subject.equals(named));
    }

    private Route route(String pattern, VerbModel verb, String subject) {
        var about = new Route.About(
                "Sends " + verb.name() + " about one entity, and waits for what comes of it",
                List.of("Idempotency-Key", "Prefer", "traceparent"),
                "AnyObject",
                200,
                "Done");
        return Route.of("POST", pattern, about, call -> send(call, verb, subject))
                .needs(Need.of(Permission.verb(WRITE, verb.name())));
    }

    private Reply send(Call call, VerbModel verb, String subject) {
        var body = call.json(node.maxBodyBytes());
        if (!(body instanceof ObjectNode object)) {
            throw Refusal.at("KON-1422", "", "expected an object with the fields of " + verb.name());
        }
        var inbound = node.inbound(
                call, "/http/" + verb.name(), verb.name(), object.deepCopy().put(subject, call.variable("id")));
        return answer(node.waiters().submitAsPreferred(call, Admission.admit(node.model(), inbound)));
    }

    private static Reply answer(Admitted admitted) {
        if (admitted.answer() instanceof Outcome.Refused(var code, var detail)) {
            return Problems.ofRefusedVerb(code, detail);
        }
        return admitted.done() ? Reply.json(200, Views.done(admitted)) : Reply.json(202, Views.accepted(admitted));
    }
}
