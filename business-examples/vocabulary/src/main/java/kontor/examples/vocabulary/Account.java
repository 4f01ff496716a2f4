package kontor.examples.vocabulary;

import java.time.Instant;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Do;
import kontor.sdk.Indexed;
import kontor.sdk.MailAddress;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Unique;
import kontor.sdk.Verb;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/**
 * A customer's account.
 *
 * @param id the id: the customer's address in lower case
 * @param email the mail address; if null, mail goes to the id
 * @param customer the customer's id
 * @param plan the plan, null after a cancellation
 * @param planReason the reason for a plan that was not bought
 * @param status the status
 * @param trialEnds the end of the trial, null if there was none
 * @param trialReminded when the trial's reminder was requested, null until then
 * @param upgradeOffered when an upgrade was offered, null until then
 * @param reengaged when the last re-engagement mail was sent, null until then
 * @param credits credits to spend; null means 0
 * @param healthScore the health score from 0 to 100, null if there is none yet
 * @param subscription the id of the latest subscription, null if none is known
 * @param boughtPlan the plan of that subscription, which outlasts a reward
 * @param subscribed since when it has had a subscription without a break
 * @param confirmed when the latest subscription was reported
 * @param cancelled when the last subscription that has ended was cancelled
 * @param overdueSince since when it has had an overdue {@link Debt}, null if it has none
 * @param rebates what it has spent on its invoices, null if nothing
 * @param rebatedMonth the month of the last of those
 * @param endedPlan the plan of the last subscription that has ended
 * @param resubscribed whether it has had more than one subscription
 */
@Noun
public record Account(
        String id,
        @Unique @Nullable String email,
        @Indexed @Nullable String customer,
        @Indexed @Nullable Plan plan,
        @Nullable String planReason,
        @Indexed Status status,
        @Indexed @Nullable Instant trialEnds,
        @Nullable Instant trialReminded,
        @Nullable Instant upgradeOffered,
        @Nullable Instant reengaged,
        @AtLeast(0) @Nullable Long credits,
        @Nullable Integer healthScore,
        @Nullable String subscription,
        @Nullable Plan boughtPlan,
        @Nullable Instant subscribed,
        @Nullable Instant confirmed,
        @Nullable Instant cancelled,
        @Nullable Instant overdueSince,
        @Nullable List<Rebate> rebates,
        @Nullable String rebatedMonth,
        @Nullable Plan endedPlan,
        @Nullable Boolean resubscribed) {
    /** Creates an account without a known subscription or a debt. */
    public Account(
            String id,
            @Nullable String email,
            @Nullable String customer,
            @Nullable Plan plan,
            @Nullable String planReason,
            Status status,
            @Nullable Instant trialEnds,
            @Nullable Instant trialReminded,
            @Nullable Instant upgradeOffered,
            @Nullable Instant reengaged,
            @Nullable Long credits,
            @Nullable Integer healthScore) {
        this(
                id,
                email,
                customer,
                plan,
                planReason,
                status,
                trialEnds,
                trialReminded,
                upgradeOffered,
                reengaged,
                credits,
                healthScore,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** The status of an account. */
    public enum Status {
        TRIAL,
        ACTIVE,
        CANCELLED,
        /** It would be active, but has an overdue {@link Debt}. */
        SUSPENDED
    }

    /**
     * An account has reached a limit of its plan.
     *
     * @param account the account
     * @param feature the limited feature
     * @param usage the amount used
     * @param limit the amount allowed
     */
    @Verb("limitReached")
    public record LimitReached(@Subject String account, String feature, long usage, long limit) {}

    /** Mails an account's owner the link on which they manage their plan and their payment method. */
    @Verb(value = "changeCard", action = true)
    public record ChangeCard(@Subject String account) {}

    /**
     * An account uses a feature. Refused if its plan lacks the feature, or its limit is reached.
     *
     * @param account the account
     * @param feature such as {@code basic-analytics}
     */
    @Verb(value = "use", action = true)
    public record Use(@Subject String account, String feature) {}

    /** Matches an account that a cancellation ends: it names the latest or the only subscription, which was not taken again since. */
    public static Where<Account> endsWith(Subscription.Terms terms, Instant cancelled) {
        var meant = $.Account.subscription.is(terms.id()).or($.Account.resubscribed.is(false));
        var unchanged = meant.and($.Account.confirmed.atMost(cancelled));
        return Do.where($.Account.status.not(Status.CANCELLED), unchanged.or($.Account.subscription.missing()));
    }

    /** Returns a new customer's trial account on the plan {@code starter}. Every spelling of an address gives the same id. */
    public static Account trial(Customer customer, Instant ends) {
        var address = MailAddress.clean(customer.email());
        return of(MailAddress.key(address), address, customer.id(), Plan.STARTER, Status.TRIAL, ends);
    }

    /** Returns an account with these values, no credits, and all other fields null. */
    public static Account of(
            String id,
            @Nullable String email,
            @Nullable String customer,
            @Nullable Plan plan,
            Status status,
            @Nullable Instant trialEnds) {
        return new Account(id, email, customer, plan, null, status, trialEnds, null, null, null, 0L, null);
    }

    /** Returns whether it may use the product. A plan that was a reward outlasts the trial. */
    public boolean isServedAt(Instant time) {
        return overdueSince == null
                && switch (status) {
                    case ACTIVE -> true;
                    case TRIAL -> trialEnds == null || time.isBefore(trialEnds) || planReason != null;
                    case CANCELLED, SUSPENDED -> false;
                };
    }

    /** Returns the address for its mail. */
    public String address() {
        return email == null ? id : email;
    }
}
