package kontor.peer.restate;

import dev.restate.sdk.ObjectContext;
import dev.restate.sdk.annotation.Handler;
import dev.restate.sdk.annotation.VirtualObject;
import dev.restate.sdk.common.StateKey;
import dev.restate.sdk.common.TerminalException;

/** A product with its stock. */
@VirtualObject
public class Product {
    private static final StateKey<Long> STOCK = StateKey.of("stock", Long.class);

    @Handler
    public void add(ObjectContext context, long units) {
        long stock = context.get(STOCK).orElse(0L) + units;
        if (stock < 0) {
            throw new TerminalException("the product is sold out");
        }
        context.set(STOCK, stock);
    }
}
