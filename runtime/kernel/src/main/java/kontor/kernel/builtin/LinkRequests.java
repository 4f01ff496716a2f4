package kontor.kernel.builtin;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.send;

import kontor.kernel.port.StripeCheckout;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Presence;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Webhook;

/** Turns requests and Stripe's webhooks into changes of a checkout link. */
final class LinkRequests {
    private static final String LINK = "/data/object/metadata/" + StripeCheckout.LINK;

    private LinkRequests() {}

    // The charge is a step of this run, because an unknown outcome ends a run until an operator retries it.
    static CheckoutLink request(Request request) {
        return request(request, true);
    }

    private static CheckoutLink request(Request request, boolean isFirst) {
        var answer = send($.CheckoutLink.advance, new Advance(request.id(), Reason.REQUEST, request, null, null));
        if (!answer.mayCharge()) {
            return answer.link();
        }
        var outcome = Charging.attempt(
                answer.payment(), answer.link().page().description(), request.trySavedMethod() == Presence.PRESENT);
        var link =
                send($.CheckoutLink.advance, Advance.of(outcome, Reason.TRIED)).link();
        // Stripe had refused the key, and the link has waited until it accepted one.
        var isUntried = outcome.status() == Payment.Status.DUE && outcome.intent() == null && !outcome.isRefused();
        return isFirst && isUntried && link.isOpen() ? request(request, false) : link;
    }

    static CheckoutLink advance(String id, Reason reason) {
        return send($.CheckoutLink.advance, Advance.of(id, reason)).link();
    }

    static boolean concernsLink(Webhook.Received hook) {
        return hook.at(LINK) instanceof String;
    }

    // Nothing but the id is taken from a webhook, so its order and its age do not matter.
    static void hint(Webhook.Received hook) {
        db.find($.CheckoutLink, String.valueOf(hook.at(LINK))).ifPresent(link -> advance(link.id(), Reason.LOOK));
    }
}
