package kontor.examples.shop;

import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Cart;
import kontor.examples.vocabulary.Contact;
import kontor.examples.vocabulary.Order;
import kontor.examples.vocabulary.Product;
import org.jspecify.annotations.Nullable;

/** Checks what a customer's browser has sent. The refusals are written for that customer. */
final class CustomerCarts {
    private static final int MAX_PRODUCTS = 50;
    private static final BigDecimal STRIPE_MINIMUM = money("0.50");

    private CustomerCarts() {}

    /** Returns the cart with the catalogue's prices and weights. */
    static Cart.Checkout priced(Order.Place wish) {
        if (wish.quantities().isEmpty() || wish.quantities().size() > MAX_PRODUCTS) {
            throw refuse("an order has 1 to " + MAX_PRODUCTS + " products, not "
                    + wish.quantities().size());
        }
        var to = wish.shippingAddress();
        if (Stream.of(to.name(), to.street1(), to.city(), to.zip()).anyMatch(String::isBlank)
                || !to.country().matches("[A-Z]{2}")) {
            throw refuse("the address needs a name, a street, a city, a postal code and a country code such as US");
        }
        var items = new ArrayList<Cart.Item>();
        new TreeMap<>(wish.quantities()).forEach((product, quantity) -> items.add(item(product, quantity)));
        var customer = new Contact(wish.customer(), wish.email(), to.name());
        var cart = new Cart.Checkout(wish.cart(), customer, items, wish.expectedTotal(), to);
        if (!cart.addsUp()) {
            throw refuse("the prices have changed, and the total is not " + cart.total() + "; please check your cart");
        }
        if (cart.total().compareTo(STRIPE_MINIMUM) < 0) {
            throw refuse("the smallest order is " + STRIPE_MINIMUM + "; please add something");
        }
        return cart;
    }

    private static Cart.Item item(String id, @Nullable Integer quantity) {
        var product = db.find($.Product, id)
                .filter(found -> found.status() != Product.Status.RETIRED)
                .orElseThrow(() -> refuse("we do not sell " + id));
        if (quantity == null || quantity < 1) {
            throw refuse("order at least 1 of " + id + ", not " + quantity);
        }
        if (quantity > product.inventory()) {
            throw refuse("only " + product.inventory() + " of " + id + " are left");
        }
        return new Cart.Item(id, quantity, product.price(), product.weight(), null);
    }

    /** Returns the order for a cart that is sent again, as by a double click. */
    static Order requireUnchanged(Order order, Order.Place wish) {
        if (!order.quantities().equals(wish.quantities())
                || !order.shippingAddress().equals(wish.shippingAddress())) {
            throw refuse(
                    "this cart was already ordered with other items or another address; see the order " + order.id());
        }
        return order;
    }
}
