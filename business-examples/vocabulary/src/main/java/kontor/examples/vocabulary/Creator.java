package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A person who creates content.
 *
 * @param id the mail address
 * @param name the name
 * @param role always {@code creator}
 * @param portfolio their work: a text, or a list of URLs
 * @param status the status
 * @param stripeAccount the Stripe account for their payouts
 */
@Noun
public record Creator(
        String id,
        @Nullable String name,
        @Nullable String role,
        @Nullable Object portfolio,
        @Indexed @Nullable Status status,
        @Nullable String stripeAccount) {
    /** The status of a creator. */
    public enum Status {
        ACTIVE,
        SUSPENDED
    }

    /**
     * An application to become a creator.
     *
     * @param email the mail address
     * @param name the name
     * @param portfolio their work: a text, or a list of URLs
     */
    @Verb("applies")
    public record Application(
            @Subject String email,
            @Nullable String name,
            @Nullable Object portfolio) {}

    /**
     * Requests the payment provider's onboarding page. A creator cannot be paid before completing it.
     *
     * @param id the creator
     * @param page the page to which the provider redirects afterwards
     */
    @Verb(value = "onboard", reply = Onboarding.class)
    public record Onboard(String id, String page) {}

    /**
     * The onboarding page, valid once and for a few minutes.
     *
     * @param url the page's address
     */
    public record Onboarding(String url) {}
}
