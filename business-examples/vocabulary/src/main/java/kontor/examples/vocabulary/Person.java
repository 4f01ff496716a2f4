package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A reader or buyer.
 *
 * @param id the id
 * @param email the mail address; if null, mail goes to the id
 * @param name the name
 * @param subscription the newsletter subscription, null if there is none
 * @param leftPromotions when they unsubscribed from the marketplace's promotions, null until then
 */
@Noun
public record Person(
        String id,
        @Indexed @Nullable String email,
        @Nullable String name,
        @Indexed @Nullable Subscribed subscription,
        @Nullable Instant leftPromotions) {
    /** Creates a person who has not left the promotions. */
    public Person(String id, @Nullable String email, @Nullable String name, @Nullable Subscribed subscription) {
        this(id, email, name, subscription, null);
    }

    /** Somebody asks for the newsletter. Nothing begins until the owner of the address agrees. */
    @Verb("subscribes")
    public record Subscribes(@Subject String email, Subscribed subscription) {}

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
