package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** A monthly subscription. The payment provider stores it and reports its events. */
@Noun
public interface Subscription {
    /**
     * The terms of a subscription at its creation or cancellation.
     *
     * @param id the id
     * @param account the account it is for
     * @param customer the subscriber
     * @param plan the plan
     * @param amount the monthly price
     */
    @Verb({"created", "cancelled"})
    record Terms(String id, @Subject String account, Contact customer, Plan plan, BigDecimal amount) {}
}
