package kontor.examples.vocabulary;

import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * An order to a supplier.
 *
 * @param id the id
 * @param supplier the supplier
 * @param items the ordered products
 * @param status the status
 */
@Noun
public record PurchaseOrder(
        String id,
        Supplier supplier,
        List<Line> items,
        @Indexed Status status) {
    /** The status of a purchase order. */
    public enum Status {
        PENDING,
        RECEIVED
    }

    /** A quantity of a product. */
    public record Line(@Indexed String product, @AtLeast(1) int quantity) {}
}
