package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Searchable;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Something that is sold.
 *
 * @param id the stock keeping unit
 * @param name the name
 * @param description the description
 * @param price the unit price
 * @param inventory the units in stock; never below zero, even under concurrent orders
 * @param supplier the supplier
 * @param status whether it is sold
 * @param alerted the time of the last low-stock alert
 * @param weight the unit weight in kilograms
 */
@Noun(verbs = "lowStock")
public record Product(
        String id,
        @Searchable String name,
        @Searchable @Nullable String description,
        @AtLeast(0) BigDecimal price,
        @Indexed @AtLeast(0) long inventory,
        @Nullable Supplier supplier,
        @Indexed @Nullable Status status,
        @Nullable Instant alerted,
        @AtLeast(0) @Nullable BigDecimal weight) {
    /** Creates a product whose weight is unknown. */
    public Product(
            String id,
            String name,
            @Nullable String description,
            BigDecimal price,
            long inventory,
            @Nullable Supplier supplier,
            @Nullable Status status,
            @Nullable Instant alerted) {
        this(id, name, description, price, inventory, supplier, status, alerted, null);
    }

    /** Whether a product is sold. */
    public enum Status {
        ACTIVE,
        RETIRED
    }

    /** Returns whether the description has at least 50 characters. */
    public boolean hasDescription() {
        return description != null && description.strip().length() >= 50;
    }

    /** Returns the product for a supplier's offer; its price is rounded half up to two digits. */
    public static Product of(Offer offer) {
        return new Product(
                offer.sku(),
                offer.name(),
                offer.description(),
                offer.price().setScale(2, RoundingMode.HALF_UP),
                offer.stock(),
                offer.supplier(),
                Status.ACTIVE,
                null);
    }

    /**
     * A supplier offers a product.
     *
     * @param sku the supplier's stock keeping unit, which is the product's id here
     * @param name the name
     * @param description the description
     * @param price the unit price
     * @param stock the units in stock
     * @param supplier the supplier
     */
    @Verb("offered")
    public record Offer(
            @Subject String sku,
            String name,
            @Nullable String description,
            @AtLeast(0) BigDecimal price,
            @AtLeast(0) long stock,
            Supplier supplier) {}
}
