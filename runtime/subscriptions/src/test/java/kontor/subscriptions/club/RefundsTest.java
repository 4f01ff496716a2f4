package kontor.subscriptions.club;

import static kontor.sdk.Do.*;
import static kontor.subscriptions.When.AT_PERIOD_END;
import static kontor.subscriptions.When.NOW;
import static kontor.subscriptions.club.Club.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import kontor.sdk.builtin.Invoice;
import kontor.subscriptions.Choice;
import kontor.subscriptions.Subscriptions;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Test;

/** Whoever leaves pays for the time that they were served, once, and nothing stays open. */
class RefundsTest {
    private static final Invoice.Credit ALL_OF_APRIL = new Invoice.Credit(ADA + ":subscription-2030-04-01-1", null);

    private static Rehearsal subscribed(TestPaymentMethod method, Choice choice) {
        return story().givenPaymentMethod(ADA, method)
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, choice, NOW)));
    }

    private static Rehearsal on(String day, Rehearsal story, Consumer<Subscriptions> call) {
        return story.until(at("2030-" + day)).when($.Desk.call, doing(call));
    }

    private static Rehearsal cancelled(String day, Rehearsal story) {
        return on(day, story, billing -> billing.cancel(ADA, NOW));
    }

    private static Rehearsal withCard(Rehearsal story) {
        return story.whenCustomers(customers -> customers.setPaymentMethod(ADA, TestPaymentMethod.CARD));
    }

    private static Consumer<Rehearsed> isSettledWith(String amount) {
        return world -> {
            assertThat(kept(world)).isEqualTo(amount);
            assertThat(row(world, ADA).balance()).isZero();
            assertThat(invoices(world)).allMatch(invoice -> invoice.status() == Invoice.Status.PAID);
        };
    }

    @Test
    void aDebitThatIsWithTheBankIsRefundedWhenItArrives() {
        cancelled("04-04", subscribed(TestPaymentMethod.DEBIT, Choice.of("basic")))
                .after(days(4))
                .afterCrashAtEveryStep()
                .then(isSettledWith("3.00"));
        cancelled("04-04", subscribed(TestPaymentMethod.DEBIT, Choice.of("basic")))
                .after(days(20))
                .then(isSettledWith("3.00"));
    }

    @Test
    void afterADebitThatFailsOnlyTheServedDaysAreCharged() {
        withCard(cancelled("04-04", subscribed(TestPaymentMethod.FAILING_DEBIT, Choice.of("basic"))))
                .after(days(30))
                .thenNothingFails()
                .then(isSettledWith("3.00"));
    }

    @Test
    void cancellingAfterASuspensionLeavesOnlyTheServedDaysOwed() {
        var suspended = subscribed(TestPaymentMethod.DECLINED_CARD, Choice.of("basic"));
        on("04-21", suspended, billing -> billing.cancel(ADA, AT_PERIOD_END)).then(world -> {
            assertThat(invoices(world).getFirst().amountAfterCredits()).isEqualTo("14.00");
            assertThat(row(world, ADA).balance()).isZero();
        });
    }

    @Test
    void cancellingDuringAPauseRefundsFromItsBeginning() {
        var paused =
                on("04-11", subscribed(TestPaymentMethod.CARD, Choice.of("basic")), billing -> billing.pause(ADA, NOW));
        cancelled("04-21", paused).then(isSettledWith("10.00"));
    }

    @Test
    void cancellingAfterADowngradeRefundsWhatIsLeftOfItsCredit() {
        var downgraded = on(
                "04-11",
                subscribed(TestPaymentMethod.CARD, Choice.of("pro")),
                billing -> billing.subscribe(ADA, "basic"));
        cancelled("04-21", downgraded).then(isSettledWith("40.00"));
    }

    @Test
    void aGiftIsNotPaidOut() {
        var gifted = on(
                "04-11",
                subscribed(TestPaymentMethod.CARD, Choice.of("basic")),
                billing -> billing.credit(ADA, eur("50")));
        cancelled("04-21", gifted).then(world -> {
            assertThat(kept(world)).isEqualTo("20.00");
            assertThat(row(world, ADA).balance()).isEqualTo("-50.00");
        });
    }

    @Test
    void aDebtThatStaffCreditInFullLeavesNoCreditForItsUnusedTime() {
        withCard(subscribed(TestPaymentMethod.DECLINED_CARD, Choice.of("basic")).until(at("2030-04-21")))
                .when($.Invoice.credit, ALL_OF_APRIL)
                .then(isSettledWith("10.00"));
    }

    @Test
    void neitherDoesAPaidInvoice() {
        var credited = subscribed(TestPaymentMethod.CARD, Choice.of("basic")).when($.Invoice.credit, ALL_OF_APRIL);
        cancelled("04-16", credited)
                .then(world -> assertThat(row(world, ADA).balance()).isZero());
    }

    @Test
    void theRefundDoesNotComeFromAnEarlierSetupFee() {
        var story = story().when($.Desk.call, doing(billing -> billing.addItem(ADA, "Setup", eur("20"))))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")));
        cancelled("04-16", story)
                .then(world -> assertThat(invoices(world).getLast().corrects()).endsWith("-2"));
    }
}
