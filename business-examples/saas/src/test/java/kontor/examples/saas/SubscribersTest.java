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
import java.util.Map;
import java.util.Objects;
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
import kontor.sdk.pages.PageRequest;
import kontor.sdk.pages.Pages;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.Test;

/** Subscribers who are new, leave, return or have earned something. Each story begins on 2 November 2026. */
class SubscribersTest {
    private static final String ADA = "ada@example.com";
    private static final String DEBT = ADA + ":subscription-2026-11-02-1";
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
        var story = visits(
                        signedUp()
                                .givenPaymentMethod(ADA, NONE)
                                .when($.Account.changeCard, new Account.ChangeCard(ADA)),
                        choice("pro"))
                .whenPays("method:subscription:" + ADA, CARD)
                .after(days(20))
                .givenPaymentMethod(ADA, EXPIRED_CARD);
        visits(story, Map.of("action", "method"))
                .whenPays("method:subscription:" + ADA, CARD)
                .after(days(20));
        pays(story.thenNothingSends($.Payment.failed), "99.00", "99.00");
        hasStatus(story, ACTIVE);
    }

    private static Map<String, String> choice(String plan) {
        return Map.of("action", "choose", "plan", plan, "interval", "month", "dueNow", "499", "price", "499");
    }

    private static Rehearsal visits(Rehearsal story, Map<String, String> form) {
        return story.whenSeeing(
                Pages.verb("subscription"),
                world -> new PageRequest(
                        Objects.requireNonNull(
                                world.entity(kontor.subscriptions.$.SubscriptionAccount, "subscription:" + ADA)
                                        .token()),
                        true,
                        form,
                        null));
    }

    @Test
    void aCustomerUpgradesAndCancelsOnHerPageAndThePatternsHearOfIt() {
        var story = visits(subscribed().after(days(15)), choice("enterprise"));
        story.then(world -> assertThat(world.entity($.Account, ADA).plan()).isEqualTo(ENTERPRISE));
        hasStatus(visits(story, Map.of("action", "cancel")).after(days(21)), ACTIVE);
        hasStatus(story.after(days(2)), CANCELLED);
        pays(story.after(days(30)).thenCreates($.Offer, offer -> offer.account().equals(ADA)), "99.00", "200.00");
    }

    @Test
    void aMonthOnEnterpriseWithItsLastHourOnStarterCostsNearlyAMonthOfEnterprise() {
        var story = signedUp()
                .when($.Subscription.created, SECOND)
                .after(days(30).minusHours(1))
                .when($.Subscription.created, terms("s-3", ADA, Plan.STARTER));
        pays(story.after(days(1)), "499.00", "28.35");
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
                        .after(days(35)),
                "99.00",
                "400.00",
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
    void aCancelledTrialCostsNothingAndAChangeToTheFreePlanCostsItsDays() {
        pays(signedUp().when($.Subscription.cancelled, FIRST).after(days(35)));
        pays(
                subscribed()
                        .after(days(10))
                        .when($.Subscription.created, terms("s-3", ADA, FREE))
                        .after(days(65)),
                "33.00");
    }

    @Test
    void theDaysAfterTheGracePeriodAreRefundedAndNothingIsRenewedInIt() {
        pays(subscribed().after(days(3)).when($.Subscription.cancelled, FIRST).after(days(70)), "33.00");
        pays(subscribed().after(days(28)).when($.Subscription.cancelled, FIRST).after(days(70)), "99.00");
    }

    @Test
    void theCallsOfAGracePeriodAreBilledButRefusedOnesAreNot() {
        var story = subscribed()
                .after(days(23))
                .when($.Subscription.cancelled, FIRST)
                .after(days(5));
        var time = Instant.parse("2026-11-28T00:00:00Z");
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
        pays(story.when($.Subscription.created, FIRST).after(days(65)), "98.00", "99.00");
    }

    @Test
    void theWinBackOfferHalvesSixInvoicesAfterTheReturn() {
        var story = subscribed()
                .after(days(29))
                .when($.Subscription.cancelled, FIRST)
                .after(days(35));
        pays(
                story.when($.Subscription.created, FIRST).after(days(190)),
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
                        .after(days(95)),
                "79.20",
                "79.20",
                "79.20",
                "99.00");
    }

    private static Rehearsal leftInDebt() {
        return signedUp()
                .givenPaymentMethod(ADA, EXPIRED_CARD)
                .when($.Subscription.created, FIRST)
                .when($.Subscription.cancelled, FIRST)
                .after(days(65));
    }

    private static Rehearsal paysHerDebt(Rehearsal story) {
        return visits(story, Map.of("action", "pay", "invoice", DEBT)).whenPays(DEBT, CARD);
    }

    @Test
    void payingADebtDoesNotUndoACancellation() {
        hasStatus(paysHerDebt(leftInDebt()), CANCELLED);
    }

    @Test
    void subscribingAgainDoesNotEndADebtAndASuspendedMonthIsFree() {
        var story = leftInDebt().when($.Subscription.created, SECOND).after(days(31));
        hasStatus(story, SUSPENDED);
        hasStatus(paysHerDebt(story), ACTIVE);
        // She has had seven days, and gets the offer to come back.
        pays(story, "23.10", "249.50");
    }
}
