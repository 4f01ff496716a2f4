package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Currency;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A dispute as the node has last read it from Stripe. {@link Payment.Disputed} describes the other components.
 *
 * @param id Stripe's id of the dispute
 * @param status the status of the dispute
 */
@Noun
public record PaymentDispute(
        String id,
        @Indexed @Nullable String payment,
        @Nullable String intent,
        BigDecimal amount,
        Currency currency,
        String reason,
        @Nullable Instant deadline,
        @Indexed Status status,
        @Nullable Stage stage) {

    /** Creates one whose stage is not known. */
    public PaymentDispute(
            String id,
            @Nullable String payment,
            @Nullable String intent,
            BigDecimal amount,
            Currency currency,
            String reason,
            @Nullable Instant deadline,
            Status status) {
        this(id, payment, intent, amount, currency, reason, deadline, status, null);
    }

    /** How far a dispute has gone. */
    public enum Stage {
        /** The bank asks for an explanation, and has taken no money. */
        INQUIRY,
        /** The bank has taken the money until it decides. */
        CHARGEBACK
    }
    /** The status of a dispute, for the business. */
    public enum Status {
        OPEN,
        WON,
        LOST
    }

    /** Reads a dispute from Stripe, and sends the events that have not been sent for it. An id that Stripe does not know is ignored. */
    @Verb(value = "check", action = true)
    public record Check(@Subject String id) {}
}
