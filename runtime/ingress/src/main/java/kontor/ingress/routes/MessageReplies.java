package kontor.ingress.routes;

import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.Admitted;

/** The replies of the routes that send one verb. */
public final class MessageReplies {
    private MessageReplies() {}

    /** Returns a problem if a rule has refused the message, 200 if its runs are done, and otherwise 202. */
    public static Reply outcome(Admitted admitted) {
        if (admitted.answer() instanceof Outcome.Refused(var code, var detail, var _)) {
            return Problems.ofRefusedVerb(code, detail);
        }
        return admitted.done() ? Reply.json(200, Done.of(admitted)) : Reply.json(202, Accepted.of(admitted));
    }
}
