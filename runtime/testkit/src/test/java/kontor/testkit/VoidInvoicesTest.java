package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Status;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A period is not collected again while money for a void or deleted invoice of it has not gone back. */
class VoidInvoicesTest {
    private static final String FIRST = "ada:1";
    private static final String SECOND = "ada:1~2";

    static final class Clerk implements Business {
        final Rule edit = on($.Tally.hit, hit -> {
            var id = hit.tally();
            switch (hit.other()) {
                case "delete" -> db.delete($.Invoice, id);
                case "atomically" -> db.atomically(tx -> tx.update($.Invoice, id, $.Invoice.status.to(Status.VOID)));
                case "upsert" -> db.upsert($.Invoice, stored(id, Status.VOID));
                default -> db.update($.Invoice, id, $.Invoice.status.to(Status.valueOf(hit.other())));
            }
        });

        final Rule correct = on($.Tally.echoed, _ -> {
            db.update($.Invoice, FIRST, $.Invoice.status.to(Status.VOID));
            send($.Refund.process, refund("90"));
            send(
                    $.Payment.charge,
                    new Payment.Charge(send($.Invoice.create, invoice("80")).id()));
        });
    }

    private final Rehearsal story = rehearse(Clerk.class);

    private static Invoice stored(String id, Status status) {
        return new Invoice(id, "ada", money("90.00"), List.of(), status, "1");
    }

    private static Invoice.Create invoice(String amount) {
        return new Invoice.Create("ada", money(amount), List.of(new Invoice.Item("Plan", money(amount), null)), "1");
    }

    private static Refund.Process refund(String amount) {
        return new Refund.Process("back-" + amount, FIRST, money(amount));
    }

    private Rehearsal bill(String amount) {
        return story.when($.Invoice.create, invoice(amount).inSeries("A"))
                .whenSeeing(
                        $.Payment.charge,
                        world -> new Payment.Charge(
                                world.answers($.Invoice.create).getLast().id()));
    }

    private Rehearsal edit(String id, String edits) {
        for (var edit : edits.split(" ", -1)) {
            story.when($.Tally.hit, new Tally.Hit(id, edit, 0));
        }
        return story;
    }

    private static Consumer<Rehearsed> ends(int refusals, String... kept) {
        return world -> {
            assertThat(world.charges()).map(charge -> charge.kept().toString()).containsExactly(kept);
            assertThat(world.runs())
                    .filteredOn(run -> run.error() != null && !run.rule().endsWith("advance"))
                    .hasSize(refusals)
                    .allMatch(run -> run.error().code().equals("KON-4239"));
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"VOID", "OPEN VOID", "atomically"})
    void theReplacementOfAPaidInvoiceIsChargedOnlyAfterTheWholeRefund(String edits) {
        bill("90");
        edit(FIRST, edits);
        bill("80").then(ends(1, "90.00")).when($.Refund.process, refund("30"));
        bill("80").then(ends(2, "60.00")).when($.Refund.process, refund("60"));
        bill("80").then(ends(2, "0.00", "80.00"));
    }

    @Test
    void aRuleThatVoidsRefundsAndChargesWorksWheneverTheNodeDies() {
        bill("90")
                .when($.Tally.echoed, new Tally.Hit("t", "", 0))
                .afterCrashAtEveryStep()
                .then(ends(0, "0.00", "80.00"));
    }

    @Test
    void moneyIsFoundAcrossAChainAndBehindDeletedInvoices() {
        story.when($.Invoice.create, invoice("70"));
        edit(FIRST, "VOID");
        bill("90");
        edit(SECOND, "VOID");
        bill("80");
        edit("ada:1~3", "VOID");
        edit(SECOND, "delete");
        edit(FIRST, "delete");
        bill("80").then(ends(2, "90.00"));
    }

    @Test
    void aPeriodWhoseNameBeginsAlikeIsAnother() {
        story.when($.Invoice.create, invoice("90").forPeriod("12"))
                .when($.Payment.charge, new Payment.Charge("ada:12"));
        edit("ada:12", "VOID");
        bill("80").then(ends(0, "90.00", "80.00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, "imported-7"})
    void anInvoiceThatCameIntoTheStoreVoidCountsToo(String id) {
        story.given($.Invoice, stored(id, Status.VOID))
                .given(
                        $.Payment,
                        new Payment(id, "ada", id, null, money("90"), Payment.Status.SUCCEEDED, "pi_1", null));
        bill("80").then(ends(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"VOID", "atomically", "upsert upsert"})
    void moneyThatWasPaidOutsideStripeCountsUntilItsRefundIsRecorded(String edits) {
        story.given($.Invoice, stored(FIRST, Status.PAID));
        edit(FIRST, edits);
        bill("80")
                .then(ends(1))
                .given($.Refund, new Refund("transfer", FIRST, money("90"), Refund.Status.SUCCEEDED, null, null));
        bill("80").then(ends(1, "80.00"));
    }

    @Test
    void anOpenCreditNoteShowsTheDebtSoThePeriodIsCharged() {
        bill("90").when($.Invoice.credit, new Invoice.Credit(FIRST, null));
        bill("80").then(ends(0, "90.00", "80.00")).thenAnswers($.Invoice.credit, note -> note.status() == Status.OPEN);
    }

    @Test
    void aLinkFindsMoneyThatNobodyHasReportedAndAsksForNoMore() {
        story.when($.Invoice.create, invoice("90"))
                .when($.CheckoutLink.request, Request.forInvoice(FIRST))
                .whenCustomers(ada -> assertThat(ada.open(FIRST) && ada.submit(FIRST, TestPaymentMethod.CARD))
                        .isTrue());
        edit(FIRST, "VOID")
                .when($.Invoice.create, invoice("80"))
                .when($.CheckoutLink.request, Request.forInvoice(SECOND))
                .then(ends(1, "90.00"))
                .thenSends($.Payment.unexpected, money -> money.payment().equals(FIRST));
    }

    @Test
    void aTransferStillCountsAfterASecondPaymentThroughTheLinkWasRefunded() {
        story.when($.Invoice.create, invoice("90"))
                .when($.CheckoutLink.request, Request.forInvoice(FIRST))
                .whenCustomers(ada -> ada.open(FIRST));
        edit(FIRST, "PAID")
                .whenCustomers(ada -> ada.submit(FIRST, TestPaymentMethod.CARD))
                .when($.Refund.process, refund("90"));
        edit(FIRST, "VOID");
        bill("80").then(ends(1, "0.00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"40.00", "500.00"})
    void anOldPageDoesNotPayAnInvoiceThatWasCreatedAgain(String amount) {
        story.when($.Invoice.create, invoice("90"))
                .when($.CheckoutLink.request, Request.forInvoice(FIRST))
                .whenCustomers(ada -> ada.open(FIRST));
        edit(FIRST, "delete")
                .when($.Invoice.create, invoice(amount))
                .whenCustomers(ada -> ada.submit(FIRST, TestPaymentMethod.CARD))
                .after(days(1))
                .thenNothingSends($.Payment.succeeded)
                .whenSeeing(
                        $.Refund.process,
                        world -> world.sent($.Payment.unexpected).getFirst().refund())
                .whenPays(FIRST, TestPaymentMethod.CARD)
                .then(ends(0, "0.00", amount));
    }

    @Test
    void aDebitThatSettlesAfterTheVoidIsUnexpected() {
        story.givenPaymentMethod("ada", TestPaymentMethod.DEBIT);
        bill("90");
        edit(FIRST, "VOID");
        bill("80")
                .after(days(7))
                .then(ends(1, "90.00"))
                .thenNothingSends($.Payment.succeeded)
                .thenSends($.Payment.unexpected, money -> money.payment().equals(FIRST));
    }

    @Test
    void aDebitThatFailsAfterTheVoidFreesThePeriod() {
        story.givenPaymentMethod("ada", TestPaymentMethod.FAILING_DEBIT);
        bill("90");
        edit(FIRST, "VOID").after(days(7)).givenPaymentMethod("ada", TestPaymentMethod.CARD);
        bill("80").then(ends(0, "80.00"));
    }

    @Test
    void aChargeInFlightCountsAndIsUnexpected() {
        story.answeringEach("stripe", "createPaymentIntent", (_, call) -> {
            if (call == 1) {
                throw new IOException("no answer");
            }
            return new StripeApi.PaymentIntent("pi_" + call, "succeeded", money("90"), "ada", null);
        });
        bill("90");
        edit(FIRST, "VOID");
        bill("80")
                .after(days(1))
                .thenNothingSends($.Payment.succeeded)
                .thenSends($.Payment.unexpected, money -> money.payment().equals(FIRST))
                .then(world -> assertThat(world.list($.Payment)).hasSize(1));
    }
}
