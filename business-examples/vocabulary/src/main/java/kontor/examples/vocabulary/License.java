package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A buyer's right to use a content item.
 *
 * @param id the purchase's id
 * @param content the content's id
 * @param buyer the buyer's id
 * @param type {@code subscription}; any other type is perpetual
 * @param expiresAt the expiry, null if there is none
 * @param status the status
 * @param payment the payment's id
 */
@Noun
public record License(
        String id,
        @Indexed String content,
        @Indexed String buyer,
        String type,
        @Indexed @Nullable Instant expiresAt,
        @Indexed Status status,
        @Nullable String payment) {
    /** The status of a licence. */
    public enum Status {
        ACTIVE,
        EXPIRED
    }
}
