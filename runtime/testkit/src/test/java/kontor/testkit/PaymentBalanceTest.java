package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.sdk.builtin.Payment.DisputeOutcome.LOST;
import static kontor.sdk.builtin.Payment.DisputeOutcome.WON;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Webhook;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Charges, links, credit notes and refunds agree on what is left of a payment, whoever has taken money out of it. */
class PaymentBalanceTest {
    private static final String INVOICE = "ada:11";
    private static final Payment.Charge CHARGE = new Payment.Charge(INVOICE);
    private static final Tally.Hit REOPEN = new Tally.Hit("t", "", 0);

    static final class Seller implements Business {
        final Rule reopen =
                on($.Tally.hit, _ -> db.update($.Invoice, INVOICE, $.Invoice.status.to(Invoice.Status.OPEN)));

        final Rule escalated = on($.Payment.disputeEscalated, _ -> {});
    }

    private final Rehearsal story =
            rehearse(Seller.class).when($.Invoice.create, new Invoice.Create("ada", money("100"), null, "11"));

    private Rehearsal paid() {
        return story.when($.Payment.charge, CHARGE);
    }

    private static Rehearsal lost(Rehearsal paid) {
        return paid.whenCustomers(bank -> {
            bank.disputeUnreported(INVOICE, "fraudulent");
            bank.closeDispute(INVOICE, LOST);
        });
    }

    private static Rehearsal credited(Rehearsal paid, String amount) {
        return paid.when(
                $.Invoice.credit, new Invoice.Credit(INVOICE, List.of(new Invoice.Item("Late", money(amount), null))));
    }

    private static Invoice note(Rehearsed world) {
        return world.list($.Invoice).stream()
                .filter(one -> one.corrects() != null)
                .findFirst()
                .orElseThrow();
    }

    private static Rehearsal paidOut(Rehearsal credited) {
        return credited.whenSeeing(
                $.Refund.process,
                world -> new Refund.Process(
                        note(world).id(), INVOICE, note(world).amount().negate()));
    }

    private static Consumer<Rehearsed> keeps(String... amounts) {
        return world -> assertThat(world.charges())
                .map(charge -> charge.kept().stripTrailingZeros().toPlainString())
                .containsExactly(amounts);
    }

    private static Consumer<Rehearsed> refuses(String text) {
        return world -> assertThat(world.runs())
                .anyMatch(run -> run.error() != null && run.error().detail().contains(text));
    }

    @Test
    void aReopenedInvoiceIsCollectedAgainAfterALostDisputeWheneverTheNodeDies() {
        lost(paid())
                .when($.Tally.hit, REOPEN)
                .when($.Payment.charge, CHARGE)
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(keeps("0", "100"))
                .then(world -> {
                    assertThat(world.entity($.Invoice, INVOICE).status()).isEqualTo(Invoice.Status.PAID);
                    assertThat(world.entity($.Payment, INVOICE).intent())
                            .isEqualTo(world.charges().getLast().intent());
                    assertThat(world.list($.Payment)).hasSize(2);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkThatWasPaidAsksAgainAfterALostDispute(boolean chargesBeside) {
        lost(story.when($.CheckoutLink.request, Request.forInvoice(INVOICE)).whenPays(INVOICE, TestPaymentMethod.CARD))
                .when($.Tally.hit, REOPEN);
        var again = chargesBeside
                ? story.when($.Payment.charge, CHARGE)
                : story.when($.CheckoutLink.request, Request.forInvoice(INVOICE))
                        .whenPays(INVOICE, TestPaymentMethod.CARD);

        again.after(days(2))
                .thenNothingFails()
                .thenNothingSends($.Payment.unexpected)
                .then(keeps("0", "100"))
                .then(world -> assertThat(world.entity($.CheckoutLink, INVOICE).isPaid())
                        .isTrue());
    }

    @Test
    void aChargeOfAnInvoiceThatIsStillPaidNamesTheRemedy() {
        lost(paid())
                .when($.Payment.charge, CHARGE)
                .then(refuses("set its status to open"))
                .then(keeps("0"));
    }

    @Test
    void anUndecidedChargebackNeitherPaysNorIsCollected() {
        paid().whenCustomers(bank -> bank.disputeUnreported(INVOICE, "fraudulent"))
                .when($.Tally.hit, REOPEN)
                .when($.Payment.charge, CHARGE)
                .then(refuses("is disputed"))
                .then(world ->
                        assertThat(world.entity($.Invoice, INVOICE).status()).isEqualTo(Invoice.Status.OPEN));
    }

    @Test
    void aDisputeThatIsWonAfterAllReportsTheSecondPayment() {
        lost(paid())
                .when($.Tally.hit, REOPEN)
                .when($.Payment.charge, CHARGE)
                .whenCustomers(bank ->
                        bank.closeDispute(bank.world().charges().getFirst().intent(), WON))
                .whenSeeing(
                        $.Refund.process,
                        world -> world.sent($.Payment.unexpected).getFirst().refund())
                .then(keeps("0", "100"));
    }

    @Test
    void creditNotesFollowTheOutcomeOfADispute() {
        credited(paid().whenCustomers(bank -> bank.dispute(INVOICE, "fraudulent")), "100")
                .whenCustomers(bank -> bank.closeDispute(INVOICE, LOST))
                .then(world -> assertThat(note(world).status()).isEqualTo(Invoice.Status.PAID))
                .whenCustomers(bank -> bank.closeDispute(INVOICE, WON))
                .then(world -> assertThat(note(world).status()).isEqualTo(Invoice.Status.OPEN));
    }

    @Test
    void collectingAgainDoesNotTakeARefundBack() {
        var refused = lost(paid().whenCustomers(staff -> staff.refundAtStripe(INVOICE, money("30.00"))))
                .when($.Tally.hit, REOPEN)
                .when($.Payment.charge, CHARGE)
                .then(refuses("send Invoice.credit for that amount"));

        credited(refused, "30").when($.Payment.charge, CHARGE).then(keeps("0", "70"));
    }

    @Test
    void aRefundUnderAnotherIdPaysOutTheNote() {
        credited(paid(), "30")
                .when($.Refund.process, new Refund.Process("other", INVOICE, money("30")))
                .then(world -> assertThat(note(world).status()).isEqualTo(Invoice.Status.PAID));
    }

    @Test
    void anOrderWhoseDisputeIsLostIsNeitherReportedAsPaidNorChargedAgain() {
        var order = new Payment.Process("o", "ada", money("30"));
        story.when($.Payment.process, order)
                .whenCustomers(bank -> {
                    bank.dispute("o", "fraudulent");
                    bank.closeDispute("o", LOST);
                })
                .when($.Payment.process, order)
                .then(refuses("give the order another id"))
                .then(keeps("0"));
    }

    @Test
    void anInquiryThatBecomesAChargebackIsReportedOnce() {
        paid().whenCustomers(bank -> bank.inquire(INVOICE, "fraudulent"))
                .thenSends($.Payment.disputed, dispute -> dispute.stage() == PaymentDispute.Stage.INQUIRY)
                .thenNothingSends($.Payment.disputeEscalated)
                .whenCustomers(bank -> bank.dispute(INVOICE, "fraudulent"))
                .whenCustomers(stripe -> stripe.reportDispute(INVOICE))
                .then(world -> {
                    assertThat(world.sent($.Payment.disputeEscalated))
                            .hasSize(1)
                            .hasSameSizeAs(world.sent($.Payment.disputed));
                    assertThat(world.list($.PaymentDispute).getFirst().stage())
                            .isEqualTo(PaymentDispute.Stage.CHARGEBACK);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCreditNoteForWhatStaffHaveRefundedGivesNothingMore(boolean isCreditedFirst) {
        var paid = isCreditedFirst ? credited(paid(), "30") : paid();
        paid.whenCustomers(staff -> staff.refundAtStripe(INVOICE, money("30.00")));

        paidOut(isCreditedFirst ? paid : credited(paid, "30")).then(keeps("70")).then(world -> {
            assertThat(note(world).status()).isEqualTo(Invoice.Status.PAID);
            assertThat(world.list($.Refund))
                    .filteredOn(refund -> refund.status() == Refund.Status.SUCCEEDED)
                    .hasSize(1);
        });
    }

    @Test
    void aRefundThatStaffHaveAlsoStoredCountsOnce() {
        paid().given($.Refund, new Refund("by-hand", INVOICE, money("60.00"), Refund.Status.SUCCEEDED, null, null))
                .whenCustomers(staff -> staff.refundAtStripe(INVOICE, money("60.00")))
                .when($.Refund.process, new Refund.Process("rest", INVOICE, money("40")))
                .then(keeps("0"))
                .then(world -> assertThat(world.list($.Refund)).hasSize(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefundThatComesBackOpensItsCreditNoteAndCanBeMadeAgain(boolean hasWebhook) {
        var failed = paidOut(credited(paid(), "30"))
                .after(days(20))
                .whenCustomers(bank -> bank.failRefund(note(bank.world()).id()));
        var noticed = hasWebhook
                ? failed.whenSeeing(
                        $.Webhook.received,
                        world -> Webhook.Received.of(
                                "stripe",
                                "evt_1",
                                "refund.failed",
                                Map.of(
                                        "data",
                                        Map.of(
                                                "object",
                                                Map.of(
                                                        "payment_intent",
                                                        world.charges()
                                                                .getFirst()
                                                                .intent())))))
                : failed.after(days(2)).thenNothingSends($.Refund.failed).withReconciliation();

        noticed.then(world -> {
            assertThat(world.sent($.Refund.failed)).hasSize(1);
            assertThat(note(world).status()).isEqualTo(Invoice.Status.OPEN);
        });
        paidOut(noticed)
                .thenNothingFails()
                .then(keeps("70"))
                .then(world -> assertThat(note(world).status()).isEqualTo(Invoice.Status.PAID));
    }
}
