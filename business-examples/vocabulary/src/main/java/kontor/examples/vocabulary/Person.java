package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A reader or buyer.
 *
 * @param id the id
 * @param email the mail address; if null, mail goes to the id
 * @param name the name
 * @param subscription the newsletter subscription, null if there is none
 */
@Noun
public record Person(
        String id,
        @Indexed @Nullable String email,
        @Nullable String name,
        @Indexed @Nullable Subscribed subscription) {
    /** The kind of newsletter subscription. */
    public enum Subscribed {
        FREE,
        PAID
    }

    /** Returns the address for their mail. */
    public String address() {
        return email == null ? id : email;
    }
}
