package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.AtLeast;
import kontor.sdk.Do;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A discount that an account was offered.
 *
 * @param id the id of the occasion, such as the cancelled subscription
 * @param account the eligible account
 * @param discount the discount, 0.5 for half
 * @param duration the duration of the discount, such as {@code 6 months}
 * @param features the included features
 */
@Noun
public record Offer(
        String id, @Indexed String account, @AtLeast(0) BigDecimal discount, String duration, String features) {
    /** Returns the offer that an account has from {@link Account#upgradeOffered} on. */
    public static Offer upgrade(String account) {
        return new Offer("upgrade:" + account, account, new BigDecimal("0.2"), "3 months", "any plan");
    }

    /** Returns the number of invoices to which it applies. */
    public int months() {
        if (!duration.matches("\\d{1,4} months?")) {
            throw Do.refuse("the offer " + id + " lasts '" + duration + "'; change that to a text like '6 months'");
        }
        return Integer.parseInt(duration.substring(0, duration.indexOf(' ')));
    }

    /** Returns its discount in percent. */
    public BigDecimal percent() {
        return discount.min(BigDecimal.ONE).movePointRight(2);
    }
}
