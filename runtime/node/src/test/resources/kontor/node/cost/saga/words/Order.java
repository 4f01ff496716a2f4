package kontor.bench.words;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * An order that has ended.
 *
 * @param id the id
 * @param product the product, of which it is for one unit
 * @param status how it has ended
 */
@Noun
public record Order(String id, String product, Status status) {
    /** How an order ends. */
    public enum Status {
        SHIPPED,
        CANCELLED
    }

    /**
     * Starts the saga.
     *
     * @param id the order
     * @param product its product
     * @param partner the address of the partner that charges and ships
     */
    @Verb("placed")
    public record Placed(String id, String product, String partner) {}

    /**
     * The partner's confirmation of a charge.
     *
     * @param id the order
     */
    @Verb("paid")
    public record Paid(String id) {}
}
