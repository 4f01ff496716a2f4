package kontor.harness.workload;

import static kontor.harness.workload.OrderCalls.Action.CHARGE;
import static kontor.harness.workload.OrderCalls.Action.REFUND;
import static kontor.harness.workload.OrderCalls.Action.SHIP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.harness.contender.Shop;
import kontor.harness.contender.Shop.Orders;
import kontor.harness.workload.OrderCalls.Finding;
import org.junit.jupiter.api.Test;

/** Ten orders alternate between two products, and the partner refuses the last. */
class OrderCallsTest {
    private final OrderCalls calls = new OrderCalls();
    private Orders stored = new Orders(9, 1, 0);
    private Map<String, Long> stock = stock(95, 96);

    private static Map<String, Long> stock(long first, long second) {
        return Map.of(Shop.product(0), first, Shop.product(1), second);
    }

    private void chargeAndShip(int orders) {
        for (int order = 0; order < orders; order++) {
            calls.add(CHARGE, order, "charge-" + order);
            calls.confirming(order);
            calls.add(SHIP, order, "ship-" + order);
        }
    }

    private void makeAllCalls() {
        chargeAndShip(10);
        calls.add(REFUND, 9, "refund-9");
    }

    private List<String> failures() {
        return calls.findings(stored, stock, stock(100, 100), order -> order % 2).stream()
                .filter(finding -> !finding.holds())
                .map(Finding::detail)
                .toList();
    }

    @Test
    void shippedOrdersAndACompensatedOnePass() {
        makeAllCalls();

        assertThat(failures()).isEmpty();
        assertThat(calls.hasLastCall(9)).isTrue();
    }

    @Test
    void aSecondChargeFailsEvenWithANewKey() {
        makeAllCalls();
        calls.add(CHARGE, 3, "another");

        assertThat(failures()).singleElement().asString().contains("1 repeated");
    }

    @Test
    void aKeyThatServesTwoCallsFails() {
        chargeAndShip(10);
        calls.add(REFUND, 9, "charge-9");

        assertThat(failures()).singleElement().asString().contains("21 calls with 20 keys");
    }

    @Test
    void aCallWithoutAKeyFails() {
        chargeAndShip(10);
        calls.add(REFUND, 9, null);

        assertThat(failures()).singleElement().asString().contains("21 calls with 20 keys");
    }

    @Test
    void shippingWithoutWaitingForTheConfirmationFails() {
        chargeAndShip(9);
        calls.add(CHARGE, 9, "charge-9");
        calls.add(SHIP, 9, "ship-9");
        calls.add(REFUND, 9, "refund-9");

        assertThat(failures()).singleElement().asString().contains("1 too early");
    }

    @Test
    void aRefundOfAnotherOrderThanTheRefusedOneFails() {
        chargeAndShip(10);
        calls.add(REFUND, 8, "refund-8");

        assertThat(failures()).containsExactly("1 refund for 1 refused order");
        assertThat(calls.hasLastCall(9)).isFalse();
    }

    @Test
    void aRefusedOrderThatIsNotStoredAsCancelledFails() {
        makeAllCalls();
        stored = new Orders(9, 0, 1);

        assertThat(failures()).singleElement().asString().contains("1 unfinished");
    }

    @Test
    void stockThatReturnsToTheWrongProductFails() {
        makeAllCalls();
        stock = stock(96, 95);

        assertThat(failures()).singleElement().asString().contains("0 of 2 products");
    }
}
