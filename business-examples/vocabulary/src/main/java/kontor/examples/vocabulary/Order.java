package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.api.ShippoApi.Address;
import kontor.sdk.api.ShippoApi.Parcel;
import org.jspecify.annotations.Nullable;

/**
 * A customer's order.
 *
 * @param id the cart's id, so that a cart is sold once; a generated id if the customer has placed it
 * @param cart the cart it was made from
 * @param customer the customer
 * @param items the items
 * @param total the total price
 * @param status the status
 * @param paidAt when it was paid
 * @param shippingAddress the destination
 * @param tracking the carrier's tracking number
 * @param carrier the carrier
 * @param reason the reason, if it was cancelled
 * @param refundable the amount that can still be refunded; null before it is shipped
 * @param buyer the customer's id once more, because only a field of the order itself can have an index
 * @param paymentUrl the link on which the customer pays, while the order waits for them
 */
@Noun
public record Order(
        String id,
        @Indexed @Nullable String cart,
        Contact customer,
        List<Cart.Item> items,
        BigDecimal total,
        @Indexed Status status,
        @Nullable Instant paidAt,
        Address shippingAddress,
        @Indexed @Nullable String tracking,
        @Nullable String carrier,
        @Nullable String reason,
        @AtLeast(0) @Nullable BigDecimal refundable,
        @Indexed @Nullable String buyer,
        @Nullable String paymentUrl) {
    /** Creates an order without a payment link. */
    public Order(
            String id,
            @Nullable String cart,
            Contact customer,
            List<Cart.Item> items,
            BigDecimal total,
            Status status,
            @Nullable Instant paidAt,
            Address shippingAddress,
            @Nullable String tracking,
            @Nullable String carrier,
            @Nullable String reason,
            @Nullable BigDecimal refundable,
            @Nullable String buyer) {
        this(
                id,
                cart,
                customer,
                items,
                total,
                status,
                paidAt,
                shippingAddress,
                tracking,
                carrier,
                reason,
                refundable,
                buyer,
                null);
    }

    /** The status of an order. */
    public enum Status {
        PENDING,
        PAID,
        SHIPPED,
        CANCELLED
    }

    /** Returns the total quantity of each product, in the order of the items. */
    public Map<String, Integer> quantities() {
        var quantities = new LinkedHashMap<String, Integer>();
        items.forEach(item -> quantities.merge(item.product(), item.quantity(), Math::addExact));
        return quantities;
    }

    /** Returns a parcel for each item. The defaults are one kilogram per unit and the standard box. */
    public List<Parcel> parcels() {
        return items.stream()
                .map(item -> new Parcel(
                        item.weight() == null || item.weight().signum() == 0
                                ? BigDecimal.valueOf(item.quantity())
                                : item.weight().multiply(BigDecimal.valueOf(item.quantity())),
                        item.dimensions() == null ? "20x15x10" : item.dimensions()))
                .toList();
    }

    /** Returns a new order for a cart; its total is rounded half up to two digits. */
    public static Order of(Cart.Checkout cart) {
        return of(cart.id(), cart);
    }

    /** Returns a new order whose id is not that of its cart. */
    public static Order of(String id, Cart.Checkout cart) {
        return new Order(
                id,
                cart.id(),
                cart.customer(),
                cart.items(),
                cart.total().setScale(2, RoundingMode.HALF_UP),
                Status.PENDING,
                null,
                cart.shippingAddress(),
                null,
                null,
                null,
                null,
                cart.customer().id());
    }

    /**
     * A customer orders from the catalogue.
     *
     * @param customer the id of the customer, who is signed in
     * @param email their verified mail address
     * @param cart an id of the customer's choice; they get one order for it
     * @param quantities the number of units of each product
     * @param expectedTotal the total that the customer has seen; the order is refused if the catalogue gives another
     * @param shippingAddress the destination
     */
    @Verb(value = "place", reply = Order.class)
    public record Place(
            @Subject String customer,
            String email,
            String cart,
            Map<String, Integer> quantities,
            BigDecimal expectedTotal,
            Address shippingAddress) {}

    /**
     * Cancels a pending order.
     *
     * @param id the order
     */
    @Verb(value = "cancel", reply = Order.class)
    public record Cancel(@Subject String id) {}

    /**
     * Collects the money for a pending order.
     *
     * @param id the order
     * @param returnUrl the page of a customer who has ordered in their browser
     */
    @Verb(value = "pay", action = true)
    public record Pay(@Subject String id, @Nullable String returnUrl) {}

    /**
     * Ships a paid order.
     *
     * @param id the order
     */
    @Verb(value = "fulfill", action = true)
    public record Fulfill(@Subject String id) {}
}
