package kontor.subscriptions;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.words.Money;

/**
 * A time in which an account had one plan. The periods of a subscription never overlap, and each is billed once. Trials and pauses have none.
 *
 * @param id the subscription's id and a running number
 * @param account the account
 * @param product the name of the {@link Subscriptions}
 * @param plan the plan's name
 * @param seats the number of seats
 * @param from its beginning
 * @param until its end, which a change brings forward
 * @param cycleFrom the billing date on or before its beginning
 * @param cycleUntil the next billing date
 * @param fee its price after proration and discount, without usage
 */
@Noun
public record SubscriptionPeriod(
        String id,
        @Indexed String account,
        String product,
        String plan,
        int seats,
        Instant from,
        Instant until,
        Instant cycleFrom,
        Instant cycleUntil,
        Money fee) {}
