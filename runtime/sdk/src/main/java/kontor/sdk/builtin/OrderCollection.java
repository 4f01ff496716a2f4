package kontor.sdk.builtin;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.send;

import java.util.ArrayList;
import java.util.Objects;
import java.util.function.Consumer;
import kontor.sdk.Do;
import kontor.sdk.Unless;
import kontor.sdk.builtin.CheckoutLink.Collected;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.spi.Run;
import kontor.sdk.words.SelectCase;

/** The steps of {@link Request#collect}. */
final class OrderCollection {
    private OrderCollection() {}

    static Collected collect(Request request, Unless cancelled, Consumer<CheckoutLink> ask) {
        if (request.purpose() != CheckoutLink.Purpose.ORDER) {
            throw Do.refuse(
                    "collect(...) was given the link '" + request.id()
                            + "', which is not for an order; use Request.forOrder(...), or send the request and call outcome()");
        }
        if (hasArrived(cancelled)) {
            return new Collected(Status.CANCELLED, null);
        }
        var link = send($.CheckoutLink.request, request.refundingLateMoney());
        Do.undo(() -> withdraw(request.id()));
        if (link.isOpen()) {
            ask.accept(link);
        }
        while (!link.status().isClosed()) {
            if (isCancelledBeforeClosing(link, cancelled)) {
                return withdraw(link.id());
            }
            // The event may belong to an earlier request.
            link = db.get($.CheckoutLink, link.id());
        }
        return link.isPaid() && hasArrived(cancelled)
                ? withdraw(link.id())
                : new Collected(link.status(), link.intent());
    }

    private static boolean hasArrived(Unless cancelled) {
        return !cancelled.cases().isEmpty() && Run.current().takeArrived(cancelled);
    }

    @SuppressWarnings("unchecked") // An array of a generic type.
    private static boolean isCancelledBeforeClosing(CheckoutLink link, Unless cancelled) {
        var cases = new ArrayList<SelectCase<Boolean>>();
        cases.add(Do.upon($.CheckoutLink.closed, about(link.id()), _ -> false));
        cancelled.cases().forEach(one -> cases.add(Do.upon(one.event(), one.condition(), _ -> true)));
        SelectCase<Boolean>[] all = cases.toArray(SelectCase[]::new);
        return Do.select(all);
    }

    private static Collected withdraw(String id) {
        var link = send($.CheckoutLink.cancel, new CheckoutLink.Cancel(id));
        if (link.isPaid() && Objects.requireNonNull(link.amount()).signum() > 0) {
            send($.Refund.process, new Refund.Process(null, id, link.amount()));
        }
        return new Collected(Status.CANCELLED, link.intent());
    }
}
