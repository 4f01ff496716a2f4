package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import kontor.kernel.port.StripeCheckout;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.CheckoutLink.Presence;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.builtin.Usage;
import kontor.sdk.spi.Code;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Billing judges rows by their fields, whoever has written them. */
class ImportedBillingTest {
    private static final Payment.Charge CHARGE = new Payment.Charge("4710");
    private static final Payment PAID = payment(Payment.Status.SUCCEEDED, "pi_old");

    static final class Clerk implements Business {
        final Rule write = on($.Tally.hit, hit -> {
            switch (hit.tally()) {
                case "due refund" ->
                    db.create($.Refund, new Refund("r", "p-77", money("5"), Refund.Status.DUE, null, null));
                case "negative refund" ->
                    db.create($.Refund, new Refund("r", "p-77", money("-5"), Refund.Status.SUCCEEDED, null, null));
                case "due payment" ->
                    db.create(
                            $.Payment, new Payment("p", "ada", null, "p", money("5"), Payment.Status.DUE, null, null));
                case "declined payment" -> db.update($.Payment, "p-77", $.Payment.status.to(Payment.Status.DECLINED));
                case "other invoice" -> db.update($.Payment, "p-77", $.Payment.invoice.to("4711"));
                case "other amount" ->
                    db.atomically(tx -> tx.update($.Payment, "p-77", $.Payment.amount.to(money("1"))));
                case "long intent" -> db.update($.Payment, "p-77", $.Payment.intent.to("p".repeat(2_001)));
                case "other number" -> db.update($.Invoice, "old-7", $.Invoice.number.to(8L));
                case "long account" -> db.create($.Usage, new Usage("u", "a".repeat(2_001), null, now(), 1));
                default -> db.create($.StripeCustomer, new StripeCustomer("ada", "ada@example.com", null));
            }
        });

        final Rule thank = on($.Payment.succeeded, _ -> {});
    }

    private final Rehearsal story = rehearse(Clerk.class);

    private static Payment payment(Payment.Status status, String intent) {
        return new Payment("p-77", "ada", "4710", null, money("90.00"), status, intent, null);
    }

    private static Invoice invoice(Invoice.Status status) {
        return new Invoice("4710", "ada", money("90.00"), List.of(), status, "11");
    }

    private static Invoice numbered(long number) {
        return numbered(number, "RE-%05d".formatted(number));
    }

    private static Invoice numbered(long number, @Nullable String reference) {
        return new Invoice(
                "old-" + number,
                "bob",
                money("1.00"),
                List.of(),
                Invoice.Status.PAID,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                "RE",
                number,
                reference);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "due refund",
                "negative refund",
                "due payment",
                "declined payment",
                "other amount",
                "other invoice"
            })
    void aWriteThatWouldFalsifyTheBooksIsRefused(String write) {
        story.given($.Payment, PAID)
                .when($.Tally.hit, new Tally.Hit(write, "", 0))
                .thenFails("KON-2419");
    }

    @Test
    void aTextThatIsTooLongForAnIndexIsRefused() {
        story.given($.Payment, payment(Payment.Status.DECLINED, "pi_old"))
                .when($.Tally.hit, new Tally.Hit("long intent", "", 0))
                .thenFails("KON-2422");
    }

    @Test
    void aLongTextIsAcceptedInAFieldWhoseKeyIsAHash() {
        story.when($.Tally.hit, new Tally.Hit("long account", "", 0))
                .then(world -> assertThat(world.list($.Usage)).hasSize(1));
    }

    @Test
    void aStripeCustomerNeedsStripesId() {
        story.when($.Tally.hit, new Tally.Hit("customer", "", 0)).thenFails("KON-2422");
    }

    @Test
    void aPeriodThatWasBilledUnderAnotherIdIsNotBilledAgain() {
        story.given($.Invoice, invoice(Invoice.Status.PAID))
                .when($.Invoice.create, new Invoice.Create("ada", money("90"), null, "11"))
                .thenAnswers($.Invoice.create, found -> found.id().equals("4710"));
    }

    @Test
    void anInvoiceIsNotCollectedOnceItsPeriodTurnsOutToBePaid() {
        story.when($.Invoice.create, new Invoice.Create("ada", money("90"), null, "11"))
                .given($.Invoice, invoice(Invoice.Status.PAID))
                .when($.Payment.charge, new Payment.Charge("ada:11"))
                .thenFails("KON-4239");
    }

    @Test
    void twoInvoicesOfOnePeriodThatAreChargedAtOnceAreCollectedOnce() {
        story.when($.Invoice.create, new Invoice.Create("ada", money("90"), null, "11"))
                .given($.Invoice, invoice(Invoice.Status.OPEN))
                .whenAll($.Payment.charge, List.of(CHARGE, new Payment.Charge("ada:11")))
                .thenFails("KON-4239")
                .after(days(1))
                .then(world -> assertThat(world.charges()).hasSize(1));
    }

    @Test
    void twoInvoicesOfOnePeriodWhoseLinksTryTheSavedCardAtOnceAreCollectedOnce() {
        story.givenPaymentMethod("ada", TestPaymentMethod.CARD)
                .when($.Invoice.create, new Invoice.Create("ada", money("90"), null, "11"))
                .given($.Invoice, invoice(Invoice.Status.OPEN))
                .whenAll(
                        $.CheckoutLink.request,
                        List.of(
                                Request.forInvoice("4710").tryingSavedMethod(Presence.ABSENT),
                                Request.forInvoice("ada:11").tryingSavedMethod(Presence.ABSENT)))
                .after(days(1))
                .then(world -> assertThat(world.charges()).hasSize(1));
    }

    @Test
    void aRefundThatWasImportedWithTheIdOfItsInvoiceIsNotMadeAgain() {
        var imported = new Refund("r", "4710", money("40.00"), Refund.Status.SUCCEEDED, "re_old", null);
        story.given($.Invoice, invoice(Invoice.Status.PAID))
                .given($.Payment, PAID)
                .given($.Refund, imported)
                .when($.Refund.process, new Refund.Process("r", "4710", money("40")))
                .thenNothingFails()
                .thenNothingUpdates($.Refund);
    }

    @Test
    void aDebitWithAnIdOfItsOwnIsPolledInsteadOfCharged() {
        story.answeringEach(
                        "stripe",
                        "paymentStatus",
                        (_, call) -> new StripeApi.Standing("pi_old", call < 5 ? "processing" : "succeeded", null))
                .given($.Invoice, invoice(Invoice.Status.OPEN))
                .given($.Payment, payment(Payment.Status.DUE, "pi_old"))
                .when($.Payment.charge, CHARGE)
                .when($.CheckoutLink.request, Request.forInvoice("4710"))
                .thenFails("KON-4230")
                .after(days(4))
                .then(world -> {
                    assertThat(world.charges()).isEmpty();
                    assertThat(world.sent($.Payment.succeeded)).hasSize(1);
                    assertThat(world.entity($.Invoice, "4710").status()).isEqualTo(Invoice.Status.PAID);
                });
    }

    @Test
    void aDebitThatNobodyAsksAboutIsFoundWithinADay() {
        story.withReconciliation()
                .given($.Invoice, invoice(Invoice.Status.OPEN))
                .given($.Payment, payment(Payment.Status.DUE, "pi_old"))
                .after(days(1))
                .thenUpdates($.Invoice, paid -> paid.status() == Invoice.Status.PAID);
    }

    @Test
    void anImportedPaymentIsRefundedByTheIdOfItsInvoice() {
        story.given($.Invoice, invoice(Invoice.Status.PAID))
                .given($.Payment, PAID)
                .when($.Refund.process, new Refund.Process(null, "4710", money("90")))
                .thenUpdates(
                        $.Refund,
                        refund -> refund.status() == Refund.Status.SUCCEEDED
                                && refund.order().equals("p-77"));
    }

    @Test
    void aRefundThatNamesTheInvoiceCountsForItsImportedPayment() {
        story.given($.Invoice, invoice(Invoice.Status.PAID))
                .given($.Payment, PAID)
                .given($.Refund, new Refund("cash", "4710", money("90.00"), Refund.Status.SUCCEEDED, null, null))
                .when($.Refund.process, new Refund.Process("again", "4710", money("90")))
                .thenUpdates($.Refund, refund -> refund.status() == Refund.Status.REFUSED);
    }

    @Test
    void aPaymentThatNamesItsAccountDifferentlyStillPaysItsInvoice() {
        story.given($.Invoice, invoice(Invoice.Status.OPEN))
                .given(
                        $.Payment,
                        new Payment(
                                "p-77",
                                "cus_7",
                                "4710",
                                null,
                                money("90.00"),
                                Payment.Status.SUCCEEDED,
                                "pi_old",
                                null))
                .when($.Payment.charge, CHARGE)
                .thenUpdates($.Invoice, paid -> paid.status() == Invoice.Status.PAID)
                .then(world -> assertThat(world.charges()).isEmpty());
    }

    @Test
    void aDebitThatStripeDoesNotKnowSaysSo() {
        story.answering("stripe", "paymentStatus", _ -> {
                    throw new KontorException(Code.STRIPE_REFUSED, "no such payment");
                })
                .given($.Payment, payment(Payment.Status.DUE, "pi_typo"))
                .when($.Payment.check, new Payment.Check("p-77"))
                .thenUpdates($.Payment, payment -> "KON-4220 no such payment".equals(payment.error()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLinkOfASecondInvoiceOfAPaidPeriodEndsOrReportsItsMoney(boolean isPageOpen) {
        story.when($.Invoice.create, new Invoice.Create("ada", money("90"), null, "11"))
                .given($.Invoice, invoice(Invoice.Status.OPEN))
                .when($.CheckoutLink.request, Request.forInvoice("4710"))
                .whenCustomers(
                        ada -> assertThat(!isPageOpen || ada.open("4710")).isTrue())
                .when($.Payment.charge, new Payment.Charge("ada:11"))
                .whenCustomers(
                        ada -> assertThat(isPageOpen ? ada.submit("4710", TestPaymentMethod.CARD) : ada.open("4710"))
                                .isEqualTo(isPageOpen))
                .after(days(1))
                .then(world -> {
                    assertThat(world.sent($.Payment.succeeded)).hasSize(1);
                    assertThat(world.sent($.Payment.unexpected)).hasSize(isPageOpen ? 1 : 0);
                });
    }

    @Test
    void aCreditNoteThatCameWithoutItsSumLowersTheCharge() {
        story.given($.Invoice, invoice(Invoice.Status.OPEN))
                .given($.Invoice, corrected("note", "-30.00", null, "4710"))
                .when($.Payment.charge, CHARGE)
                .thenAnswers($.Payment.charge, paid -> paid.amount().equals(money("60.00")));
    }

    @Test
    void aCreditWhoseNoteAnEarlierReleaseHasPurgedStillCounts() {
        story.given($.Invoice, corrected("4710", "100.00", money("30.00"), null))
                .when(
                        $.Invoice.credit,
                        new Invoice.Credit("4710", List.of(new Invoice.Item("Goodwill", money("10"), null))))
                .when($.Payment.charge, CHARGE)
                .thenAnswers($.Payment.charge, paid -> paid.amount().equals(money("60.00")));
    }

    private static Invoice corrected(
            String id, String amount, @Nullable BigDecimal credited, @Nullable String corrects) {
        return new Invoice(
                id,
                "ada",
                money(amount),
                List.of(),
                Invoice.Status.OPEN,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                credited,
                corrects,
                null,
                null);
    }

    @Test
    void aSeriesContinuesAfterImportedNumbersWhateverTheirReferences() {
        var next = new Invoice.Create("ada", money("5"), null, null).inSeries("RE");
        story.given($.Invoice, numbered(4710))
                .when($.Invoice.create, next)
                .given($.Invoice, numbered(4712))
                .when($.Invoice.create, next)
                .then(world -> assertThat(world.list($.Invoice))
                        .map(Invoice::number)
                        .containsExactlyInAnyOrder(4710L, 4711L, 4712L, 4713L));
    }

    @Test
    void anImportedInvoiceWithoutAReferenceKeepsItsNumber() {
        story.given($.Invoice, numbered(7, null))
                .when($.Tally.hit, new Tally.Hit("other number", "", 0))
                .thenFails("KON-2415");
    }

    @Test
    void aSeriesThatHasReachedTheHighestNumberRefusesAnotherInvoice() {
        story.given($.Invoice, numbered(Long.MAX_VALUE))
                .when($.Invoice.create, new Invoice.Create("ada", money("5"), null, null).inSeries("RE"))
                .thenFails("KON-2500");
    }

    @Test
    void anAccountIsChargedAsItHasNamedUntilItSavesAnotherMethod() {
        story.given($.StripeCustomer, new StripeCustomer("ada", "cus_7", "pm_7"))
                .when($.Payment.process, new Payment.Process("first", "ada", money("5")))
                .when($.CheckoutLink.request, Request.forPaymentMethod("card", "ada"))
                .whenPays("card", TestPaymentMethod.CARD)
                .when($.Payment.process, new Payment.Process("second", "ada", money("5")))
                .then(world -> {
                    assertThat(world.calls())
                            .filteredOn(call -> call.operation().equals("createPaymentIntent"))
                            .map(call -> call.request().path("customer").asText() + " "
                                    + call.request().path("paymentMethod").asText())
                            .containsExactly("cus_7 pm_7", "cus_7 ");
                    assertThat(world.calls())
                            .anyMatch(call -> call.operation().equals(StripeCheckout.CUSTOMER)
                                    && call.request().asText().equals("cus_7"));
                });
    }
}
