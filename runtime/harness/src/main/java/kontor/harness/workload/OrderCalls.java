package kontor.harness.workload;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import kontor.harness.contender.Shop;
import kontor.harness.contender.Shop.Orders;
import kontor.harness.report.Text;
import org.jspecify.annotations.Nullable;

/** The calls that a partner has served, and what must be stored after them. It keeps a few bytes of each, because there may be millions. */
final class OrderCalls {
    enum Action {
        CHARGE,
        SHIP,
        REFUND
    }

    record Finding(boolean holds, String detail) {}

    private final BitSet charged = new BitSet();
    private final BitSet confirmed = new BitSet();
    private final BitSet askedToShip = new BitSet();
    private final BitSet refunded = new BitSet();
    private final BitSet ports = new BitSet();
    private long[] keyHashes = new long[1024];
    private int keys;
    private long served;
    private long repeated;
    private long early;

    synchronized void add(Action action, int order, @Nullable String key) {
        var orders = switch (action) {
            case CHARGE -> charged;
            case SHIP -> askedToShip;
            case REFUND -> refunded;
        };
        boolean isDue = switch (action) {
            case CHARGE -> true;
            case SHIP -> confirmed.get(order);
            case REFUND -> askedToShip.get(order);
        };
        served++;
        repeated += orders.get(order) ? 1 : 0;
        early += isDue ? 0 : 1;
        orders.set(order);
        if (key != null) {
            keyHashes = keys < keyHashes.length ? keyHashes : Arrays.copyOf(keyHashes, 2 * keys);
            keyHashes[keys++] = hash(key);
        }
    }

    // FNV-1a. With the 32 bits of hashCode, some of a million keys would look the same.
    private static long hash(String key) {
        return key.chars().asLongStream().reduce(0xCBF29CE484222325L, (hash, next) -> (hash ^ next) * 0x100000001B3L);
    }

    synchronized void confirming(int order) {
        confirmed.set(order);
    }

    /** Whether the last call of an order has been made. */
    synchronized boolean hasLastCall(int order) {
        return (Shop.isRefused(order) ? refunded : askedToShip).get(order);
    }

    synchronized void arrivedFrom(int port) {
        ports.set(port);
    }

    /** From how many ports the calls came, which shows whether the client keeps its connections. */
    synchronized int ports() {
        return ports.cardinality();
    }

    /** Judges the calls, and the orders and stock that are stored. Each product has begun with its stock in {@code opening}. */
    synchronized List<Finding> findings(
            Orders stored, Map<String, Long> stock, Map<String, Long> opening, LongUnaryOperator products) {
        var refused = new BitSet();
        charged.stream().filter(Shop::isRefused).forEach(refused::set);
        return List.of(calls(), refunds(refused), orders(stored, refused), stock(stock, opening, products));
    }

    private Finding calls() {
        var sorted = Arrays.stream(keyHashes, 0, keys).sorted().toArray();
        long different = IntStream.range(0, keys)
                .filter(i -> i == 0 || sorted[i] != sorted[i - 1])
                .count();
        return new Finding(
                served > 0 && different == served && repeated == 0 && early == 0 && askedToShip.equals(charged),
                Text.count(charged.cardinality()) + " charged and " + Text.count(askedToShip.cardinality())
                        + " asked to ship; " + Text.count(served, "call") + " with " + Text.count(different, "key")
                        + ", " + Text.count(repeated) + " repeated, " + Text.count(early) + " too early");
    }

    private Finding refunds(BitSet refused) {
        return new Finding(
                refunded.equals(refused),
                Text.count(refunded.cardinality(), "refund") + " for "
                        + Text.count(refused.cardinality(), "refused order"));
    }

    private Finding orders(Orders stored, BitSet refused) {
        return new Finding(
                stored.equals(new Orders(charged.cardinality() - refused.cardinality(), refused.cardinality(), 0)),
                "stored orders: " + Text.count(stored.shipped()) + " shipped, " + Text.count(stored.cancelled())
                        + " cancelled, " + Text.count(stored.other()) + " unfinished");
    }

    private Finding stock(Map<String, Long> stock, Map<String, Long> opening, LongUnaryOperator products) {
        var expected = new HashMap<>(opening);
        charged.stream()
                .filter(order -> !Shop.isRefused(order))
                .forEach(order -> expected.merge(Shop.product(products.applyAsLong(order)), -1L, Long::sum));
        long right =
                expected.entrySet().stream().filter(stock.entrySet()::contains).count();
        return new Finding(
                stock.equals(expected),
                "the stock of " + Text.count(right) + " of " + Text.count(expected.size(), "product")
                        + " lacks exactly the shipped units");
    }
}
