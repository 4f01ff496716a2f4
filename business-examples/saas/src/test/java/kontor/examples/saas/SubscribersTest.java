package kontor.examples.saas;

import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.CANCELLED;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Plan.ENTERPRISE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.money;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.TestPaymentMethod.CARD;
import static kontor.testkit.TestPaymentMethod.EXPIRED_CARD;
import static kontor.testkit.TestPaymentMethod.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import kontor.examples.patterns.CustomerRetention;
import kontor.examples.patterns.Dunning;
import kontor.examples.patterns.ViralLoop;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Contact;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Plan;
import kontor.examples.vocabulary.Subscription;
import kontor.examples.vocabulary.UsageRecord;
import kontor.examples.vocabulary.User;
import kontor.sdk.builtin.Event;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.Test;

/** Subscribers who are new, leave, return or have earned something. Each story begins on 2 November 2026. */
class SubscribersTest {
    private static final String ADA = "ada@example.com";
    private static final Subscription.Terms FIRST = terms("s-1", ADA, PRO);
    private static final Subscription.Terms SECOND = terms("s-2", ADA, ENTERPRISE);

    static Subscription.Terms terms(String id, String account, Plan plan) {
        return new Subscription.Terms(id, account, new Contact(account, account, null), plan, money("99"));
    }

    static User.Referral referral(String account, int friend) {
        return new User.Referral(new User.Side(account, account), new User.Side("f" + friend, friend + "@example.com"));
    }

    private static Rehearsal signedUp() {
        return rehearse(AcmeAnalytics.class, Dunning.class, ViralLoop.class, CustomerRetention.class)
                .when($.Customer.signup, new Customer("c-1", ADA, null, null));
    }

    private static Rehearsal subscribed() {
        return signedUp().when($.Subscription.created, FIRST);
    }

    private static void hasStatus(Rehearsal story, Account.Status status) {
        story.thenNothingFails()
                .then(world -> assertThat(world.entity($.Account, ADA).status()).isEqualTo(status));
    }

    private static void pays(Rehearsal story, String... amounts) {
        story.thenNothingFails()
                .then(world -> assertThat(world.charges())
                        .extracting(charge -> charge.kept().toPlainString())
                        .containsExactly(amounts));
    }

    @Test
    void aStrangerSavesACardAndLaterReplacesIt() {
        var story = signedUp()
                .givenPaymentMethod(ADA, NONE)
                .when($.Subscription.created, FIRST)
                .whenPays("card:" + ADA, CARD)
                .after(days(30))
                .givenPaymentMethod(ADA, EXPIRED_CARD)
                .when($.Account.changeCard, new Account.ChangeCard(ADA))
                .whenPays("card:" + ADA, CARD)
                .after(days(31));
        pays(story.thenNothingCreates($.Debt), "99.00", "99.00");
    }

    @Test
    void aCustomerWhoReturnsKeepsTheAccount() {
        for (var again : List.of(FIRST, SECOND)) {
            hasStatus(
                    subscribed()
                            .when($.Subscription.cancelled, FIRST)
                            .after(days(1))
                            .when($.Subscription.created, again)
                            .after(days(8)),
                    ACTIVE);
        }
    }

    @Test
    void aSecondCancellationHasItsOwnGracePeriod() {
        var story = subscribed()
                .when($.Subscription.cancelled, FIRST)
                .after(days(3))
                .when($.Subscription.created, FIRST)
                .when($.Subscription.cancelled, FIRST);
        hasStatus(story.after(days(6)), ACTIVE);
        hasStatus(story.after(days(2)), CANCELLED);
    }

    @Test
    void theLateCancellationOfAnOlderSubscriptionChangesNothing() {
        pays(
                subscribed()
                        .when($.Subscription.created, SECOND)
                        .when($.Subscription.cancelled, FIRST)
                        .after(days(61)),
                "499.00",
                "499.00");
    }

    @Test
    void anOnlySubscriptionEndsUnderAnyIdAndStaffHearOfOneThatDoesNot() {
        hasStatus(subscribed().when($.Subscription.cancelled, SECOND).after(days(8)), CANCELLED);
        subscribed()
                .when($.Subscription.created, SECOND)
                .after(days(1))
                .when($.Subscription.cancelled, FIRST)
                .after(days(8))
                .thenCreates($.Delivery, note -> note.to().equals("billing"));
    }

    @Test
    void aCancelledTrialCostsNothingAndAChangeToTheFreePlanCostsItsMonth() {
        pays(signedUp().when($.Subscription.cancelled, FIRST).after(days(35)));
        pays(subscribed().when($.Subscription.created, terms("s-3", ADA, FREE)).after(days(65)), "99.00");
    }

    @Test
    void theLastMonthIsBilledOnceOnEitherSideOfTheFirst() {
        for (var time : List.of("2026-11-10T00:00:00Z", "2026-11-24T00:00:00Z", "2026-11-28T00:00:00Z")) {
            pays(
                    subscribed()
                            .until(Instant.parse(time))
                            .when($.Subscription.cancelled, FIRST)
                            .after(days(70)),
                    "99.00");
        }
    }

    @Test
    void theCallsOfAGracePeriodAreBilledButRefusedOnesAreNot() {
        var story = subscribed()
                .after(days(26))
                .when($.Subscription.cancelled, FIRST)
                .after(days(20));
        var time = Instant.parse("2026-12-02T00:00:00Z");
        for (int call = 0; call < 10_101; call++) {
            story.given($.UsageRecord, new UsageRecord("u-" + call, ADA, null, time, 1));
        }
        pays(
                story.given($.Event, new Event("e", "call_refused", ADA, time, null))
                        .after(days(15)),
                "99.00",
                "1.00");
    }

    @Test
    void aPlanIsBilledAfterARewardAndCreditsAreSpentOnce() {
        var story = signedUp();
        for (int friend = 0; friend < 10; friend++) {
            story.when($.User.referred.by($.User), referral(ADA, friend));
        }
        pays(story.when($.Subscription.created, FIRST).after(days(92)), "98.00", "99.00");
    }

    @Test
    void theWinBackOfferHalvesSixInvoicesAfterTheReturn() {
        var story = subscribed()
                .after(days(29))
                .when($.Subscription.cancelled, FIRST)
                .after(days(35));
        pays(
                story.when($.Subscription.created, FIRST).after(days(210)),
                "99.00",
                "99.00",
                "49.50",
                "49.50",
                "49.50",
                "49.50",
                "49.50",
                "49.50",
                "99.00");
    }

    @Test
    void theUpgradeOfferReducesThreeInvoices() {
        var offered = new Account(ADA, ADA, null, FREE, null, ACTIVE, null, null, Rehearsal.START, null, 0L, null);
        pays(
                rehearse(AcmeAnalytics.class)
                        .given($.Account, offered)
                        .when($.Subscription.created, FIRST)
                        .after(days(120)),
                "79.20",
                "79.20",
                "79.20",
                "99.00");
    }

    private static Rehearsal leftInDebt() {
        return subscribed()
                .givenPaymentMethod(ADA, EXPIRED_CARD)
                .when($.Subscription.cancelled, FIRST)
                .after(days(65));
    }

    @Test
    void payingADebtDoesNotUndoACancellation() {
        hasStatus(leftInDebt().whenPays(ADA + ":2026-11", CARD), CANCELLED);
    }

    @Test
    void subscribingAgainDoesNotEndADebtAndASuspendedMonthIsFree() {
        var story = leftInDebt().when($.Subscription.created, SECOND).after(days(31));
        hasStatus(story, SUSPENDED);
        hasStatus(story.whenPays(ADA + ":2026-11", CARD), ACTIVE);
        story.then(world -> assertThat(world.list($.Invoice)).hasSize(1));
    }
}
