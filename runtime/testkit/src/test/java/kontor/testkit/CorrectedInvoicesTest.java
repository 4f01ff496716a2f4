package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An issued invoice does not change, and a used id never swallows a different request. */
class CorrectedInvoicesTest {
    private static final String ID = "ada:11";

    static final class Clerk implements Business {
        final Rule amount = on($.Tally.hit, hit -> db.update($.Invoice, ID, $.Invoice.amount.to(BigDecimal.ONE)));
        final Rule lines = on($.Tally.echoed, hit -> db.update($.Invoice, ID, $.Invoice.items.to(List.of(item("1")))));
        final Rule account = on($.Tally.toggled, hit -> db.update($.Invoice, ID, $.Invoice.account.to("bob")));
    }

    private static Invoice.Item item(String amount) {
        return new Invoice.Item("Advice", new BigDecimal(amount), null);
    }

    private static Invoice.Create invoice(String... amounts) {
        return Invoice.Create.of(
                        "ada",
                        "CHF",
                        Stream.of(amounts).map(CorrectedInvoicesTest::item).toList())
                .forPeriod("11")
                .inSeries("A");
    }

    private static List<String> refusals(Rehearsed world) {
        return world.runs().stream()
                .filter(run -> run.state() == RunState.REFUSED)
                .map(run -> run.error().code() + " " + run.error().detail())
                .toList();
    }

    private static Invoice note(Rehearsed world) {
        return world.answers($.Invoice.credit).getFirst();
    }

    @Test
    void noWriteChangesAnIssuedInvoice() {
        var hit = new Tally.Hit("t", "", 0);
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Tally.hit, hit)
                .when($.Tally.echoed, hit)
                .when($.Tally.toggled, hit)
                .thenNothingUpdates($.Invoice)
                .then(world -> assertThat(refusals(world)).hasSize(3).allMatch(error -> error.startsWith("KON-2415")));
    }

    @Test
    void aPartialCreditIsRoundedAsItsInvoiceIs() {
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("100.02").roundedTo("0.05"))
                .when($.Invoice.credit, new Invoice.Credit(ID, List.of(item("10.81"))))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(world.entity($.Invoice, ID).amountAfterCredits())
                        .isEqualByComparingTo("89.20"));
    }

    static final class Forger implements Business {
        final Rule remove = on($.Tally.hit, hit -> db.delete($.Invoice, ID));
        final Rule withdraw =
                on($.Tally.toggled, _ -> db.update($.Invoice, ID, $.Invoice.status.to(Invoice.Status.VOID)));
        final Rule copy = on(
                $.Tally.echoed,
                hit -> db.create(
                        $.Invoice,
                        new Invoice(
                                "n",
                                "ada",
                                new BigDecimal("-500"),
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
                                null,
                                ID,
                                null,
                                null)));
    }

    @Test
    void aCreditNoteCannotBeWrittenDirectly() {
        rehearse(Forger.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Tally.echoed, new Tally.Hit("t", "", 0))
                .then(world ->
                        assertThat(refusals(world)).singleElement().asString().startsWith("KON-2415"));
    }

    @Test
    void thePaymentOfADeletedInvoiceDoesNotPayASmallerOne() {
        rehearse(Forger.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .when($.Invoice.create, invoice("70"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .then(world -> {
                    assertThat(refusals(world)).singleElement().asString().contains("is not that of this invoice");
                    assertThat(world.entity($.Invoice, ID).status()).isEqualTo(Invoice.Status.OPEN);
                });
    }

    @Test
    void theRefundedPaymentOfADeletedInvoiceDoesNotPayAnother() {
        rehearse(Forger.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .when($.Refund.process, new Refund.Process("back", ID, new BigDecimal("100")))
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .when($.Invoice.create, invoice("100"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .then(world -> {
                    assertThat(refusals(world)).singleElement().asString().contains("has been refunded");
                    assertThat(world.entity($.Invoice, ID).status()).isEqualTo(Invoice.Status.OPEN);
                });
    }

    @Test
    void aPeriodIsNotBilledTwiceAfterItsVoidedInvoiceIsDeleted() {
        rehearse(Forger.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Tally.toggled, new Tally.Hit("t", "", 0))
                .when($.Invoice.create, invoice("90"))
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .when($.Invoice.create, invoice("90"))
                .then(world -> assertThat(world.list($.Invoice))
                        .extracting(Invoice::id)
                        .containsExactly(ID + "~2"));
    }

    static final class Cashier implements Business {
        final Rule payOut = on($.Tally.hit, hit -> {
            var note = db.list($.Invoice, where($.Invoice.corrects.is(ID))).getFirst();
            send($.Refund.process, new Refund.Process(note.id(), ID, BigDecimal.valueOf(hit.number())));
        });
    }

    @ParameterizedTest
    @CsvSource({"50, OPEN, 20.00 are owed", "10, OPEN, 20.00 are owed", "20, PAID,"})
    void aCreditNoteAfterAPartialRefundIsSettledByWhatIsStillOwed(int amount, Invoice.Status status, String error) {
        rehearse(Cashier.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .when($.Refund.process, new Refund.Process("goodwill", ID, new BigDecimal("30")))
                .when($.Invoice.credit, new Invoice.Credit(ID, List.of(item("50"))))
                .when($.Tally.hit, new Tally.Hit("t", "", amount))
                .then(world -> {
                    var id = note(world).id();
                    assertThat(world.entity($.Invoice, id).status()).isEqualTo(status);
                    assertThat(String.valueOf(world.entity($.Refund, id).error()))
                            .contains(String.valueOf(error));
                });
    }

    @Test
    void aCreditNoteForMoneyThatIsAlreadyRefundedIsSettledAtOnce() {
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .when($.Refund.process, new Refund.Process("goodwill", ID, new BigDecimal("100")))
                .when($.Invoice.credit, new Invoice.Credit(ID, null))
                .then(world -> assertThat(note(world).status()).isEqualTo(Invoice.Status.PAID));
    }

    @Test
    void aDifferentInvoiceForABilledPeriodIsRefusedAndTheSameOneIsReturned() {
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("100"))
                .when($.Invoice.create, invoice("100.00"))
                .when($.Invoice.create, invoice("90"))
                .when($.Invoice.create, invoice("40", "60"))
                .then(world -> {
                    assertThat(world.answers($.Invoice.create))
                            .extracting(Invoice::reference)
                            .containsExactly("A-1", "A-1");
                    assertThat(refusals(world))
                            .hasSize(2)
                            .anyMatch(error -> error.contains("90.00"))
                            .anyMatch(error -> error.contains("other items"));
                });
    }

    @Test
    void aSecondRefundWithoutAnIdIsRefused() {
        rehearse(Clerk.class)
                .when($.Payment.process, new Payment.Process("o-1", "ada@example.com", new BigDecimal("50")))
                .when($.Refund.process, new Refund.Process(null, "o-1", BigDecimal.TEN))
                .when($.Refund.process, new Refund.Process(null, "o-1", new BigDecimal("25")))
                .then(world ->
                        assertThat(refusals(world)).singleElement().asString().contains("an id of its own"));
    }

    @Test
    void anInvoiceBelowZeroIsNotChargedAndDunsNobody() {
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("-20"))
                .when($.Payment.charge, new Payment.Charge(ID))
                .thenAnswers($.Payment.charge, payment -> payment.amount().signum() == 0)
                .thenNothingSends($.Payment.failed)
                .then(world -> assertThat(world.calls()).isEmpty());
    }

    @Test
    void theCreditNoteOfAPaidInvoiceIsPaidOutOnceWheneverTheNodeDies() {
        var seller = new Invoice.Party("Limmat AG", List.of("Zürich"), "CHE-1");
        var details = Invoice.Details.issued(LocalDate.of(2026, 1, 5))
                .between(seller, new Invoice.Party("Ada", null, null))
                .exempt("Export");
        rehearse(Clerk.class)
                .when($.Invoice.create, invoice("100").withDetails(details))
                .when($.Payment.charge, new Payment.Charge(ID))
                .when($.Invoice.credit, new Invoice.Credit(ID, List.of(item("30"))).because("Late"))
                .whenSeeing(
                        $.Refund.process,
                        world -> new Refund.Process(note(world).id(), ID, new BigDecimal("30")))
                .afterCrashAtEveryStep()
                .then(world -> {
                    var note = world.entity($.Invoice, note(world).id());
                    assertThat(List.of(
                                    note.reference(),
                                    note.correctsReference(),
                                    note.amount().toString(),
                                    note.details().note()))
                            .containsExactly("A-2", "A-1", "-30.00", "Late");
                    assertThat(note.details().seller()).isEqualTo(seller);
                    assertThat(note.status()).isEqualTo(Invoice.Status.PAID);
                    assertThat(world.list($.Refund))
                            .singleElement()
                            .extracting(Refund::status)
                            .isEqualTo(Refund.Status.SUCCEEDED);
                });
    }
}
