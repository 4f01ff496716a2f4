package kontor.examples.vocabulary;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The discount and the credits that an account has spent on one month.
 *
 * @param month the month, such as {@code 2026-11}
 * @param offer the {@link Offer} that gives the discount
 * @param discount the discount on the plan, 0.5 for half
 * @param credits the number of credits, each worth 1.00
 */
public record Rebate(String month, @Nullable String offer, BigDecimal discount, long credits) {}
