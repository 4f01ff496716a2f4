package kontor.peer.temporal;

import io.temporal.activity.ActivityInterface;

/** The effects of an order. Temporal may repeat an activity, so each is idempotent. */
@ActivityInterface
public interface OrderActivities {
    void reserve(Order.Placed order);

    void call(Order.Placed order, String action);

    void complete(Order.Placed order);

    /** Also returns the stock. */
    void cancel(Order.Placed order);
}
