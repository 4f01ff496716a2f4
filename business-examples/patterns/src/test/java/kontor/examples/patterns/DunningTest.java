package kontor.examples.patterns;

import static kontor.examples.patterns.Stories.ADA;
import static kontor.examples.patterns.Stories.BOB;
import static kontor.examples.patterns.Stories.account;
import static kontor.examples.patterns.Stories.mailed;
import static kontor.examples.patterns.Stories.mails;
import static kontor.examples.patterns.Stories.rehearse;
import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Account.Status.SUSPENDED;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.money;
import static kontor.testkit.TestPaymentMethod.CARD;
import static kontor.testkit.TestPaymentMethod.DEBIT;
import static kontor.testkit.TestPaymentMethod.EXPIRED_CARD;
import static kontor.testkit.TestPaymentMethod.FAILING_DEBIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.List;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.testkit.Rehearsal;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Test;

/** What follows when the payment of an invoice fails. */
class DunningTest {
    private static final String MAY = ADA + ":may";
    private static final String JUNE = ADA + ":june";

    private static Rehearsal unpaid(String amount, String... periods) {
        var story = rehearse(Dunning.class).given($.Account, account(ADA, PRO)).givenPaymentMethod(ADA, EXPIRED_CARD);
        for (var period : periods) {
            story.when(
                            $.Invoice.create,
                            new Invoice.Create(
                                    ADA, money(amount), List.of(new Invoice.Item("Plan", money(amount), null)), period))
                    .when($.Payment.charge, new Payment.Charge(ADA + ":" + period));
        }
        return story;
    }

    private static void hasStatus(Rehearsal story, Account.Status status) {
        story.thenNothingFails()
                .then(world -> assertThat(world.entity($.Account, ADA).status()).isEqualTo(status));
    }

    @Test
    void everyReminderHasTheSameLinkWhichStillRestoresTheAccountMonthsLater() {
        var story = unpaid("99", "may");
        hasStatus(story.after(days(13)), ACTIVE);
        hasStatus(story.after(days(100)), SUSPENDED);
        hasStatus(story.whenPays(MAY, CARD), ACTIVE);
        story.then(world -> {
            assertThat(mails(world, "invoice-unpaid"))
                    .hasSize(4)
                    .allSatisfy(mail -> assertThat(mail.body())
                            .contains(
                                    "99.00 EUR",
                                    world.entity($.CheckoutLink, MAY).url()));
            assertThat(mailed(world, "account-suspended")).containsExactly(ADA);
            assertThat(mailed(world, "account-restored")).containsExactly(ADA);
        });
    }

    @Test
    void anAccountStaysSuspendedUntilEveryInvoiceIsPaidOrCredited() {
        var story = unpaid("99", "may", "june").after(days(15));
        // This card is saved, and its later charges need the customer.
        hasStatus(story.whenPays(MAY, TestPaymentMethod.SECURE_CARD), SUSPENDED);
        hasStatus(story.when($.Invoice.credit, new Invoice.Credit(JUNE, null)), ACTIVE);
        story.then(world -> assertThat(world.list($.CheckoutLink)).noneMatch(CheckoutLink::isOpen));
    }

    @Test
    void theCardThatPaysOneOverdueInvoicePaysTheOthers() {
        hasStatus(unpaid("99", "may", "june").after(days(15)).whenPays(MAY, CARD), ACTIVE);
    }

    @Test
    void aNewCardPaysEveryDebt() {
        hasStatus(
                unpaid("99", "may", "june")
                        .after(days(15))
                        .when($.CheckoutLink.request, CheckoutLink.Request.forPaymentMethod("card", ADA))
                        .whenPays("card", CARD),
                ACTIVE);
    }

    @Test
    void theSuspensionWaitsForADebitAndTheLinkOutlastsItsFailure() {
        var story = unpaid("99", "may").after(days(13)).whenPays(MAY, FAILING_DEBIT);
        hasStatus(story.after(days(4)), ACTIVE);
        hasStatus(story.after(days(4)), SUSPENDED);
        hasStatus(story.whenPays(MAY, DEBIT).after(days(7)), ACTIVE);
    }

    @Test
    void anAmountThatNobodyCanPayIsNotDunned() {
        unpaid("0.30", "may").after(days(15)).thenNothingSends($.Email.send).thenNothingUpdates($.Account);
    }

    @Test
    void unexpectedMoneyIsRefundedOnlyForInvoices() {
        unpaid("99", "may")
                .whenPays(MAY, CARD)
                .when($.CheckoutLink.request, CheckoutLink.Request.forOrder("order", BOB, money("5")))
                .whenPays("order", DEBIT)
                .when($.CheckoutLink.cancel, new CheckoutLink.Cancel("order"))
                .when($.Payment.unexpected, new Payment.Unexpected(MAY, MAY, ADA, money("99"), null))
                .after(days(7))
                .then(world -> assertThat(world.charges())
                        .extracting(charge -> charge.kept().intValue())
                        .containsExactly(0, 5))
                .then(world -> assertThat(world.deliveries())
                        .filteredOn(note -> note.to().equals("billing"))
                        .singleElement()
                        .matches(note -> note.body().contains("order was not owed")));
    }

    @Test
    void staffHearOfDisputesAndUnknownMoney() {
        var euro = Currency.getInstance("EUR");
        rehearse(Dunning.class)
                .when(
                        $.Payment.disputed,
                        new Payment.Disputed("dp_1", null, null, money("9"), euro, "fraudulent", null))
                .when($.Payment.unmatched, new Payment.Unmatched("lost", "pi_1", money("9"), euro))
                .then(world ->
                        assertThat(world.deliveries()).extracting(Delivery::to).containsExactly("billing", "billing"));
    }
}
