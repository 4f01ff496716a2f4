package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.api.ShippoApi.Address;
import org.jspecify.annotations.Nullable;

/** A shopping cart. */
@Noun
public interface Cart {
    /**
     * One line of a cart.
     *
     * @param product the product
     * @param quantity the number of units
     * @param price the unit price, if the cart has one
     * @param weight the unit weight in kilograms
     * @param dimensions length x width x height in centimetres, such as {@code 10x10x5}
     */
    record Item(
            String product,
            @AtLeast(1) int quantity,
            @AtLeast(0) @Nullable BigDecimal price,
            @AtLeast(0) @Nullable BigDecimal weight,
            @Nullable String dimensions) {}

    /**
     * A customer checks out a cart.
     *
     * @param id the cart's id
     * @param customer the customer
     * @param items the items
     * @param total the total price
     * @param shippingAddress the destination
     */
    @Verb("checkout")
    record Checkout(
            @Subject String id,
            Contact customer,
            List<Item> items,
            @AtLeast(0) BigDecimal total,
            Address shippingAddress) {
        /** Returns whether the prices add up to the total, to the cent. If an item has no price, the total is trusted. */
        public boolean addsUp() {
            var sum = BigDecimal.ZERO;
            for (var item : items) {
                if (item.price() == null) {
                    return true;
                }
                sum = sum.add(item.price().multiply(BigDecimal.valueOf(item.quantity())));
            }
            return !items.isEmpty() && cents(sum).compareTo(cents(total)) == 0;
        }

        private static BigDecimal cents(BigDecimal amount) {
            return amount.setScale(2, RoundingMode.HALF_UP);
        }
    }
}
