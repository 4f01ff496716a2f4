package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A user of the product.
 *
 * @param id the id
 * @param account their account
 * @param email the mail address; if null, mail goes to the account
 * @param referralCount the number of users they have referred
 */
@Noun
public record User(
        String id,
        @Indexed @Nullable String account,
        @Nullable String email,
        @Nullable Long referralCount) {
    /**
     * One side of a referral.
     *
     * @param id the user
     * @param account the user's account
     */
    public record Side(String id, String account) {}

    /**
     * One user has referred another.
     *
     * @param referrer the referring user
     * @param referred the new user
     */
    @Verb(value = "referred", by = User.class)
    public record Referral(Side referrer, Side referred) {}
}
