package kontor.ingress.routes.messages;

import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import java.util.regex.Pattern;
import kontor.ingress.http.Call;
import kontor.kernel.access.Permission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Message;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Queries;

/** The permission checks on messages that are posted to {@code /events} and {@code /verbs}. */
final class SenderPermissions {
    /** These sources hold other callers' idempotency keys and providers' ids, which a sender could otherwise use up. */
    private static final Pattern RESERVED = Pattern.compile("/events/.*|/(http|api|webhooks|runs|db|schedules)(/.*)?");

    private SenderPermissions() {}

    /** Refuses (KON-1650) a message that the caller may not send. */
    static void check(Call call, Inbound inbound) {
        checkVerb(call, inbound);
        var source = inbound.source();
        if (!call.rights().has(Permission.ADMINISTER)
                && !source.equals(Message.EVENTS)
                && RESERVED.matcher(source).matches()
                && !source.equals(Call.sourceOf(Message.EVENTS, call.by()))) {
            throw call.forbidden("administer for the source " + source + ", which is not its own");
        }
    }

    /** Like {@link #check}, for a message whose source the node has chosen. */
    static void checkVerb(Call call, Inbound inbound) {
        if (call.rights().has(Permission.ADMINISTER)) {
            return;
        }
        call.require(Permission.verb(WRITE, inbound.type()));
        checkAudience(call, inbound);
    }

    /** An email to an audience reads the rows of a noun, and copies them into deliveries. */
    static void checkAudience(Call call, Inbound inbound) {
        if (inbound.type().equals("Email.send") && inbound.data().hasNonNull("audience")) {
            call.require(
                    Permission.noun(READ, inbound.data().at("/audience/noun").asText()));
        }
    }

    /** Removes the result and the errors from the answer to a duplicate of another caller's message. */
    static Admitted redact(Call call, Queries store, Message message, Admitted admitted) {
        if (!admitted.duplicate() || call.rights().hasAll(READ) || wasSentBy(call, store, message)) {
            return admitted;
        }
        var runs = admitted.runs().stream()
                .map(run -> new RunView(run.id(), run.rule(), run.state(), null))
                .toList();
        return new Admitted(admitted.id(), admitted.type(), true, admitted.done(), runs, null, admitted.traceparent());
    }

    private static boolean wasSentBy(Call call, Queries store, Message message) {
        return Futures.await(store.message(message.source(), message.id()))
                .map(first -> first.message().cause())
                .map(cause -> cause.by() != null && cause.by().equals(call.by()))
                .orElse(false);
    }
}
