package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * The discount and the credits that an account has spent on one month.
 *
 * @param id the id, {@code <account>:<month>}
 * @param offer the {@link Offer} that gives the discount
 * @param discount the discount on the plan, 0.5 for half
 * @param credits the number of credits, each worth 1.00
 */
@Noun
public record Rebate(String id, @Indexed @Nullable String offer, BigDecimal discount, long credits) {}
