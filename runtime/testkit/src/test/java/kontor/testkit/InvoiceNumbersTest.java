package kontor.testkit;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.testkit.Playthrough.join;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Analytics;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.InvoiceNumbering;
import org.junit.jupiter.api.Test;

/** The numbers of a series have no gap, and none is given twice. */
class InvoiceNumbersTest {
    private static Invoice.Create invoice(String account) {
        return Invoice.Create.of(account, "CHF", List.of(new Invoice.Item("Advice", BigDecimal.TEN, null)))
                .forPeriod("11")
                .inSeries("2026");
    }

    private static List<String> references(Rehearsed world) {
        return world.list($.Invoice).stream().map(Invoice::reference).sorted().toList();
    }

    @Test
    void eachSeriesCountsFromOneWheneverTheNodeDies() {
        rehearse(BuiltIn.class)
                .when($.Invoice.create, invoice("ada"))
                .when($.Invoice.create, invoice("eve").inSeries("GS-2026"))
                .when($.Invoice.create, invoice("bob"))
                .afterCrashAtEveryStep()
                .thenAnswers($.Invoice.create, made -> made.account().equals("bob") && made.number() == 2)
                .then(world -> assertThat(references(world)).containsExactly("2026-1", "2026-2", "GS-2026-1"));
    }

    @Test
    void invoicesThatComeAtOnceShareNoNumberWheneverTheNodeDies() {
        FlowStage.withCrashAtEveryStep(BuiltIn.class, stage -> {
            var accounts = List.of("ada", "bob", "eve");
            accounts.forEach(account -> stage.submit(account, $.Invoice.create, invoice(account)));
            accounts.forEach(account -> stage.send(account, $.Invoice.create, invoice(account)));
            stage.after(hours(1));
            assertThat(numbers(stage, "ada", "bob", "eve")).containsExactly(1L, 2L, 3L);
        });
    }

    private static List<Long> numbers(FlowStage stage, String... accounts) {
        return Stream.of(accounts)
                .flatMap(account -> join(stage.store.entity("Invoice", account + ":11")).stream())
                .map(entity -> entity.state().get("number").asLong())
                .sorted()
                .toList();
    }

    @Test
    void aRunThatIsCancelledAtAnyStepLeavesNoGap() {
        var seen = new HashSet<Left>();
        for (int steps = 0; steps < 60; steps++) {
            int before = steps;
            FlowStage.withoutCrash(BuiltIn.class, stage -> {
                seen.add(cancelAfter(before, stage));

                Stream.of("bob", "ada", "eve")
                        .forEach(one -> stage.send(one + " again", $.Invoice.create, invoice(one)));
                assertThat(numbers(stage, "ada", "bob", "eve"))
                        .as("after %d", before)
                        .containsExactly(1L, 2L, 3L);
            });
        }
        assertThat(seen)
                .anyMatch(left -> left.cancelled() && left.invoices() < 2)
                .anyMatch(left -> left.cancelled() && left.counted() < left.invoices())
                .contains(new Left(true, 2, 2));
    }

    private record Left(boolean cancelled, int invoices, long counted) {}

    private static Left cancelAfter(int steps, FlowStage stage) {
        stage.submit("ada", $.Invoice.create, invoice("ada"));
        stage.submit("eve", $.Invoice.create, invoice("eve"));
        stage.work(steps);
        boolean cancelled = stage.cancelAll("BuiltIn.Billing.issue");
        stage.after(hours(1));
        var counted = join(stage.store.entity("InvoiceNumbering", "2026"))
                .map(row -> row.state().get("last").asLong());
        return new Left(cancelled, numbers(stage, "ada", "eve").size(), counted.orElse(0L));
    }

    @Test
    void aRefusedOrRepeatedInvoiceTakesNoNumber() {
        var unclear = List.of(new Invoice.Item("Advice", BigDecimal.TEN, null).taxed("8.1"));
        rehearse(BuiltIn.class)
                .when($.Invoice.create, invoice("ada"))
                .when($.Invoice.create, Invoice.Create.of("eve", "CHF", unclear).inSeries("2026"))
                .when($.Invoice.create, invoice("eve").inSeries("20 26"))
                .when($.Invoice.create, invoice("ada"))
                .when($.Invoice.create, invoice("bob"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(references(world)).containsExactly("2026-1", "2026-2");
                    assertThat(world.runs())
                            .filteredOn(run -> run.state() == RunState.REFUSED)
                            .hasSize(2);
                });
    }

    /** Bills without a period, so only the run's record keeps it from billing twice. */
    public static final class Billing implements Business {
        final Rule bill = on($.Analytics.track.accepted(), seen -> {
            var made = send($.Invoice.create, invoice(seen.event()).forPeriod(null));
            api.stripe.paymentStatus(made.id());
            if (seen.event().equals("deleted")) {
                db.delete($.Invoice, made.id());
            }
        });
    }

    @Test
    void aRuleThatIsRetriedKeepsItsInvoice() {
        rehearse(Billing.class)
                .answeringEach("stripe", "paymentStatus", (_, attempt) -> {
                    if (attempt < 3) {
                        throw new IOException("503");
                    }
                    return new Standing("pi", "succeeded", null);
                })
                .when($.Analytics.track, Analytics.Track.of("ada", "ada"))
                .after(hours(1))
                .thenNothingFails()
                .then(world -> assertThat(references(world)).containsExactly("2026-1"));
    }

    @Test
    void aSeriesContinuesAfterAGivenNumberAndNeverRepeatsThatOfADeletedInvoice() {
        rehearse(Billing.class)
                .given($.InvoiceNumbering, new InvoiceNumbering("2026", 4710))
                .when($.Analytics.track, Analytics.Track.of("deleted", "ada"))
                .when($.Invoice.create, invoice("bob"))
                .then(world -> assertThat(references(world)).containsExactly("2026-4712"));
    }
}
