package kontor.bench;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.undo;

import java.util.Map;
import kontor.bench.words.$;
import kontor.bench.words.Order;
import kontor.bench.words.Order.Status;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.api.FetchRequest;

/** An order as a saga. The jar does not list it, so that the other workloads run on builds without editions too. */
@KontorEdition(2)
public final class SagaBusiness implements Business {
    final Rule order = on($.Order.placed, order -> {
        undo(() -> store(order, Status.CANCELLED));
        db.update($.Product, order.product(), $.Product.stock.minus(1L));
        undo(() -> db.update($.Product, order.product(), $.Product.stock.plus(1L)));
        call(order, "charge");
        undo(() -> call(order, "refund"));
        if (next($.Order.paid, about(order.id()), hours(1)).isEmpty()) {
            throw refuse("the charge was not confirmed");
        }
        try {
            call(order, "ship");
        } catch (KontorException refused) {
            throw refuse("the partner does not ship it: " + refused.code());
        }
        store(order, Status.SHIPPED);
    });

    private static void store(Order.Placed order, Status status) {
        db.create($.Order, new Order(order.id(), order.product(), status));
    }

    // The node sends the step's key as the Idempotency-Key.
    private static void call(Order.Placed order, String action) {
        api.fetch(
                FetchRequest.post(order.partner() + "/" + action + "/" + order.id(), Map.of("reference", order.id())));
    }
}
