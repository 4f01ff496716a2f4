package kontor.peer.restate;

import dev.restate.sdk.ObjectContext;
import dev.restate.sdk.annotation.Handler;
import dev.restate.sdk.annotation.VirtualObject;
import dev.restate.sdk.common.StateKey;
import dev.restate.sdk.common.TerminalException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import kontor.peer.Partner;

/**
 * An order and its saga. It is an object and not a workflow, because its state must outlast a workflow's retention, and the partner
 * resolves an awakeable without a further invocation.
 */
@VirtualObject
public class Order {
    private static final StateKey<String> STATUS = StateKey.of("status", String.class);

    public record Placed(String id, String product, String partner) {}

    @Handler
    public String place(ObjectContext context, Placed order) {
        var earlier = context.get(STATUS);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        var compensations = new ArrayDeque<Runnable>();
        var status = "SHIPPED";
        try {
            fulfil(context, order, compensations);
        } catch (TerminalException e) {
            compensations.forEach(Runnable::run);
            status = "CANCELLED";
        }
        context.set(STATUS, status);
        return status;
    }

    private static void fulfil(ObjectContext context, Placed order, Deque<Runnable> compensations) {
        var product = ProductClient.fromContext(context, order.product());
        product.add(-1).await();
        compensations.push(() -> product.add(1).await());
        var paid = context.awakeable(Boolean.class);
        call(context, order, "charge", paid.id());
        compensations.push(() -> call(context, order, "refund", order.id()));
        paid.await(Duration.ofHours(1));
        call(context, order, "ship", order.id());
    }

    private static void call(ObjectContext context, Placed order, String action, String reference) {
        context.run(action, () -> {
            if (!Partner.call(order.partner(), action, order.id(), reference)) {
                throw new TerminalException("the partner refuses to " + action);
            }
        });
    }
}
