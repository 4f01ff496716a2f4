package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.math.RoundingMode;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A return of goods.
 *
 * @param id the id
 * @param order the order it was part of
 * @param amount the amount to refund
 * @param status the status
 * @param label the tracking number of the label that was sent
 */
@Noun
public record Return(
        String id,
        @Indexed String order,
        BigDecimal amount,
        @Indexed Status status,
        @Nullable String label) {
    /** The status of a return. */
    public enum Status {
        REQUESTED,
        RECEIVED,
        REFUNDED
    }

    /** Creates the return for a request; its amount is rounded half up to two digits. */
    public static Return of(Requested wanted) {
        var amount = wanted.amount().setScale(2, RoundingMode.HALF_UP);
        return new Return(wanted.id(), wanted.order(), amount, Status.REQUESTED, null);
    }

    /**
     * A customer requests a return.
     *
     * @param id the return's id
     * @param order the order it was part of
     * @param amount the price of the returned goods
     * @param reason the customer's reason
     */
    @Verb("requested")
    public record Requested(
            @Subject String id,
            String order,
            @AtLeast(0) BigDecimal amount,
            @Nullable String reason) {}

    /**
     * Starts the one return of an order that support may grant, and answers with it.
     *
     * @param order the order
     * @param amount the price of the returned goods
     * @param reason the customer's reason
     */
    @Verb(value = "start", reply = Return.class)
    public record Start(@Subject String order, @AtLeast(0) BigDecimal amount, String reason) {}

    /**
     * The returned parcel has arrived.
     *
     * @param id the return's id
     */
    @Verb("received")
    public record Received(@Subject String id) {}
}
