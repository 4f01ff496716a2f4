package kontor.examples.shop;

import static kontor.examples.shop.Shop.HOME;
import static kontor.examples.shop.Shop.cart;
import static kontor.examples.shop.Shop.item;
import static kontor.examples.shop.Shop.open;
import static kontor.examples.shop.Shop.product;
import static kontor.examples.vocabulary.Order.Status.CANCELLED;
import static kontor.examples.vocabulary.Order.Status.SHIPPED;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.where;
import static kontor.testkit.TestPaymentMethod.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Cart;
import kontor.examples.vocabulary.Contact;
import kontor.examples.vocabulary.Order;
import kontor.examples.vocabulary.Return;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestCharge;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Tag;

/** A year of customers who hesitate, repeat themselves and disappear, on a node that crashes. */
@Tag("slow")
class YearTest {
    private static final List<TestPaymentMethod> METHODS = List.of(TestPaymentMethod.values());
    private static final int VISITS = 72;
    private static final int STOCK = 1_000;

    @SeededTest(1)
    void theMoneyAtStripeEqualsTheBooksAndPaysForWhatWasShipped(long seed) {
        var random = new Random(seed);
        var shop = open().withRandomCrashes(seed).given($.Product, product("lamp", STOCK));
        for (int i = 0; i < VISITS; i++) {
            order(shop, random, "cart-" + i);
            behave(shop, random, "cart-" + i);
            shop.after(days(5));
        }
        shop.after(days(8)).then(world -> {
            var orders = world.list($.Order);
            assertThat(orders).hasSize(VISITS).allSatisfy(order -> isSettled(world, order));
            assertThat(world.charges())
                    .map(TestCharge::purpose)
                    .doesNotHaveDuplicates()
                    .isSubsetOf(orders.stream().map(Order::id).toList());
            assertThat(STOCK - world.entity($.Product, "lamp").inventory())
                    .isEqualTo(orders.stream()
                            .filter(order -> order.status() == SHIPPED)
                            .count());
            assertThat(world.deliveries()).noneMatch(mail -> mail.body().contains("KON-"));
            assertThat(world.runs())
                    .filteredOn(run -> run.error() != null)
                    .allSatisfy(run -> assertThat(String.valueOf(run.error()))
                            .containsAnyOf("are left", "already paid", "not SHIPPED"));
            if (Seeds.areFixed()) {
                assertThat(world.sent($.Payment.unexpected)).isNotEmpty();
                assertThat(world.list($.Return)).isNotEmpty();
                assertThat(world.list($.CheckoutLink))
                        .map(link -> link.status().name())
                        .contains("PAID", "FAILED", "EXPIRED", "CANCELLED");
            }
        });
    }

    private static void order(Rehearsal shop, Random random, String cart) {
        var id = "c-" + random.nextInt(25);
        var who = new Contact(id, id + "@example.com", null);
        var saved = random.nextBoolean() ? NONE : method(random);
        if (random.nextInt(6) > 0) {
            shop.whenCustomers(people -> people.setPaymentMethod(id, saved));
        }
        var clicks = random.nextInt(1, 3);
        if (random.nextBoolean()) {
            var wish = new Order.Place(id, who.email(), cart, Map.of("lamp", 1), money("29.90"), HOME);
            shop.whenAll($.Order.place, Collections.nCopies(clicks, wish));
        } else {
            var items = List.of(item("lamp", random.nextInt(5) == 0 ? STOCK + 1 : 1));
            var total = BigDecimal.valueOf(random.nextInt(1_000, 9_000), 2);
            shop.whenAll(
                    $.Cart.checkout, Collections.nCopies(clicks, new Cart.Checkout(cart, who, items, total, HOME)));
        }
    }

    private static void behave(Rehearsal shop, Random random, String cart) {
        shop.whenCustomers(people -> people.open(idOf(people.world(), cart)));
        for (int left = random.nextInt(6); left > 0; left--) {
            var typed = method(random);
            switch (random.nextInt(7)) {
                case 0, 1 -> shop.whenCustomers(people -> people.pay(idOf(people.world(), cart), typed));
                case 2, 3 -> shop.whenCustomers(people -> people.submit(idOf(people.world(), cart), typed));
                case 4 -> shop.whenSeeing($.Order.cancel, world -> new Order.Cancel(idOf(world, cart)));
                case 5 ->
                    shop.whenSeeing($.Return.requested, world -> Shop.back("r-" + cart, idOf(world, cart), "5"))
                            .when($.Return.received, new Return.Received("r-" + cart));
                default -> shop.after(hours(random.nextInt(1, 30)));
            }
        }
    }

    private static void isSettled(Rehearsed world, Order order) {
        var id = order.id();
        var kept = sum(world.charges().stream()
                .filter(charge -> id.equals(charge.purpose()))
                .map(TestCharge::kept));
        var paid = sum(world.find($.Payment, id).stream()
                .filter(payment -> payment.status() == Payment.Status.SUCCEEDED)
                .map(Payment::amount));
        var refunded = sum(world.list($.Refund).stream()
                .filter(refund -> refund.order().equals(id) && refund.status() == Refund.Status.SUCCEEDED)
                .map(Refund::amount));
        assertThat(order.status()).isIn(SHIPPED, CANCELLED);
        assertThat(kept).isEqualByComparingTo(paid.subtract(refunded));
        assertThat(kept).isEqualByComparingTo(order.status() == SHIPPED ? order.refundable() : BigDecimal.ZERO);
    }

    private static TestPaymentMethod method(Random random) {
        return METHODS.get(random.nextInt(METHODS.size()));
    }

    private static String idOf(Rehearsed world, String cart) {
        return world.list($.Order, where($.Order.cart.is(cart))).getFirst().id();
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return amounts.reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
