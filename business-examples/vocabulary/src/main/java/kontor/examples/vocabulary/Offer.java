package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A discount that an account was offered.
 *
 * @param id the id of the occasion, such as the cancelled subscription
 * @param account the eligible account
 * @param discount the discount, 0.5 for half
 * @param duration the duration of the discount
 * @param features the included features
 */
@Noun
public record Offer(
        String id, @Indexed String account, @AtLeast(0) BigDecimal discount, String duration, String features) {}
