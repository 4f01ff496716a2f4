package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;

/** A contender's order saga. It reserves stock, has a partner charge, waits for the confirmation, has it ship, and stores the order. */
public interface Shop {
    /** How many stored orders have each status. */
    record Orders(long shipped, long cancelled, long other) {
        /** From the counts by the names of the statuses. */
        static Orders of(Map<String, Long> counts) {
            long shipped = counts.getOrDefault("SHIPPED", 0L);
            long cancelled = counts.getOrDefault("CANCELLED", 0L);
            long all = counts.values().stream().mapToLong(Long::longValue).sum();
            return new Orders(shipped, cancelled, all - shipped - cancelled);
        }
    }

    /** The id of the product with a number. */
    static String product(long number) {
        return "p" + Template.digits(number);
    }

    /** Whether the partner refuses to ship the order with a number. */
    static boolean isRefused(long order) {
        return order % 10 == 9;
    }

    /** The JSON of an order, with slots for its product and its own number. */
    static String order(String partner) {
        return "{\"product\":\"p" + SLOT + "\",\"id\":\"o" + SLOT + "\",\"partner\":\"" + partner + "\"}";
    }

    /** Orders at a route whose path has a slot for their number, and whose response is their last status. */
    static Traffic ordersAt(String path, LongUnaryOperator products, String partner) {
        var request = Template.post(path, order(partner));
        return new Traffic(
                number -> request.with(number, products.applyAsLong(number)),
                200,
                (number, body) -> body.contains(isRefused(number) ? "CANCELLED" : "SHIPPED"));
    }

    /** Creates the products with the numbers below {@code count}, each with this stock. */
    void openProducts(long count, long stock);

    /** Orders of the product that {@code products} gives for the number of a request. Each is answered when it has ended. */
    Traffic orders(LongUnaryOperator products, String partner);

    /** The request with which the partner confirms a charge that had this reference. */
    byte[] confirmation(String reference);

    /** The stored stock of each product. */
    Map<String, Long> stock();

    /** Counts the stored orders. */
    Orders storedOrders();
}
