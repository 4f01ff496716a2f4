package kontor.examples.shop;

import static kontor.examples.shop.Shop.ADA;
import static kontor.examples.shop.Shop.BOB;
import static kontor.examples.shop.Shop.HOME;
import static kontor.examples.shop.Shop.cart;
import static kontor.examples.shop.Shop.item;
import static kontor.examples.shop.Shop.open;
import static kontor.examples.shop.Shop.product;
import static kontor.examples.vocabulary.Order.Status.SHIPPED;
import static kontor.sdk.Do.money;
import static kontor.testkit.TestPaymentMethod.DECLINED_CARD;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Contact;
import kontor.examples.vocabulary.Order;
import kontor.examples.vocabulary.Product;
import kontor.sdk.api.ShippoApi.Address;
import kontor.testkit.Caller;
import kontor.testkit.Rehearsal;
import kontor.testkit.TestCharge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders that customers place themselves. */
class SelfServiceTest {
    private static Caller signedIn(Contact who) {
        return Caller.inRole("customer").claiming("sub", who.id()).claiming("email", who.email());
    }

    private static Order.Place wish(Contact who, Map<String, Integer> quantities, String total) {
        return new Order.Place(who.id(), who.email(), "cart-1", quantities, money(total), HOME);
    }

    private static Order.Place twoLamps(Contact who) {
        return wish(who, Map.of("lamp", 2), "60");
    }

    private static Rehearsal shop() {
        return open().given(
                        $.Product, new Product("lamp", "Lamp", null, money("30"), 40, null, null, null, money("2.5")))
                .given($.Product, new Product("clip", "Clip", null, money("0.10"), 40, null, null, null))
                .given($.Product, new Product("old", "Old", null, money("30"), 40, null, Product.Status.RETIRED, null));
    }

    @Test
    void aDoubleClickPlacesOneOrderWithTheCataloguesPriceAndWeight() {
        shop().whenAll($.Order.place, Collections.nCopies(3, twoLamps(ADA)))
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.list($.Order)).singleElement().satisfies(order -> {
                        assertThat(order.status()).isEqualTo(SHIPPED);
                        assertThat(order.parcels().getFirst().weight()).isEqualByComparingTo("5");
                    });
                    assertThat(world.charges()).map(TestCharge::amount).containsExactly(money("60.00"));
                });
    }

    @Test
    void aCartThatWasOrderedCannotBeChanged() {
        shop().when($.Order.place, twoLamps(ADA))
                .when($.Order.place, wish(ADA, Map.of("lamp", 1), "30"))
                .thenFails("KON-2500 this cart was already ordered");
    }

    @ParameterizedTest
    @CsvSource({
        "lamp, 2, 1, the prices have changed",
        "lamp, 0, 0, order at least 1",
        "lamp, -1, -30, order at least 1",
        "lamp, 2147483647, 30, only 40 of lamp",
        "old, 1, 30, we do not sell",
        "yacht, 1, 30, we do not sell",
        "clip, 4, 0.40, the smallest order"
    })
    void whatTheCatalogueDoesNotOfferIsRefused(String product, int quantity, String total, String reason) {
        shop().when($.Order.place, wish(ADA, Map.of(product, quantity), total))
                .thenFails("KON-2500 " + reason)
                .thenNothingCreates($.Order);
    }

    @Test
    void anEmptyCartOrAddressIsRefused() {
        var nowhere = new Address("Ada", " ", "London", null, "N1", "GB");
        shop().when($.Order.place, wish(ADA, Map.of(), "0"))
                .when(
                        $.Order.place,
                        new Order.Place(ADA.id(), ADA.email(), "c", Map.of("lamp", 1), money("30"), nowhere))
                .thenFails("KON-2500 an order has 1 to 50")
                .thenFails("KON-2500 the address needs")
                .thenNothingCreates($.Order);
    }

    @Test
    void customersWithTheSameCartIdReachOnlyTheirOwnOrderAndLink() {
        shop().givenPaymentMethod(ADA.id(), DECLINED_CARD)
                .whenAs(signedIn(ADA), $.Order.place, twoLamps(ADA))
                .whenAs(signedIn(BOB), $.Order.place, twoLamps(BOB))
                .thenNothingFails()
                .then(world -> {
                    var ada = world.as(signedIn(ADA));
                    var bob = world.as(signedIn(BOB));
                    var hers = ada.ids($.Order).getFirst();
                    assertThat(world.entity($.Order, hers).paymentUrl()).isNotNull();
                    assertThat(world.charges()).map(TestCharge::customer).containsExactly(BOB.id());
                    assertThat(bob.ids($.Order)).hasSize(1).doesNotContain(hers);
                    assertThat(ada.maySend($.Order.cancel, new Order.Cancel(hers)))
                            .isTrue();
                    assertThat(bob.maySend($.Order.cancel, new Order.Cancel(hers)))
                            .isFalse();
                    assertThat(bob.maySend($.Order.place, twoLamps(new Contact(ADA.id(), BOB.email(), null))))
                            .isFalse();
                    assertThat(bob.maySend($.Order.place, twoLamps(new Contact(BOB.id(), ADA.email(), null))))
                            .isFalse();
                    assertThat(bob.maySend($.Cart.checkout, cart("cheap", "1", item("lamp", 1))))
                            .isFalse();
                });
    }
}
