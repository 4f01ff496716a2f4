package kontor.subscriptions.club;

import static kontor.sdk.Do.*;
import static kontor.subscriptions.When.AT_PERIOD_END;
import static kontor.subscriptions.When.NOW;
import static kontor.subscriptions.club.Club.ADA;
import static kontor.subscriptions.club.Club.amounts;
import static kontor.subscriptions.club.Club.asking;
import static kontor.subscriptions.club.Club.at;
import static kontor.subscriptions.club.Club.doing;
import static kontor.subscriptions.club.Club.invoices;
import static kontor.subscriptions.club.Club.kept;
import static kontor.subscriptions.club.Club.kinds;
import static kontor.subscriptions.club.Club.lines;
import static kontor.subscriptions.club.Club.results;
import static kontor.subscriptions.club.Club.row;
import static kontor.subscriptions.club.Club.story;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Invoice;
import kontor.subscriptions.Choice;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.SubscriptionAccount.Status;
import kontor.subscriptions.SubscriptionPeriod;
import kontor.testkit.TestCharge;
import org.junit.jupiter.api.Test;

/** Subscriptions begin, renew, change and end, and each time is billed once. */
class PeriodsTest {

    @Test
    void aSubscriptionBeginsAndRenewsOnceAfterACrashAtEveryStep() {
        // Each crash plays the story again, so it leaves out the days on which nothing is due.
        story().at(at("2030-04-29"))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "calendar")))
                .until(at("2030-05-02"))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> {
                    assertThat(invoices(world)).extracting(Invoice::reference).containsExactly("RE-00001", "RE-00002");
                    assertThat(kept(world)).isEqualTo("64.00");
                    assertThat(kinds(world)).containsExactly(Kind.STARTED, Kind.RENEWED);
                });
    }

    @Test
    void aSubscriptionIsBilledInAdvanceAndRenews() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-05-02"))
                .thenNothingFails()
                .then(world -> {
                    assertThat(invoices(world))
                            .extracting(Invoice::reference, Invoice::status)
                            .containsExactly(
                                    tuple("RE-00001", Invoice.Status.PAID), tuple("RE-00002", Invoice.Status.PAID));
                    assertThat(lines(invoices(world).getLast()))
                            .containsExactly("Basic, 1 May 2030 to 1 June 2030: 30.00");
                    assertThat(kept(world)).isEqualTo("60.00");
                    assertThat(kinds(world)).containsExactly(Kind.STARTED, Kind.RENEWED);
                });
    }

    @Test
    void anUpgradeCostsWhatItsQuoteSaysAndStoresBothPeriods() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-11"))
                .when(
                        $.Desk.call,
                        asking(billing ->
                                billing.quote(ADA, Choice.of("pro"), NOW).dueNow()))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "pro")))
                .then(world -> {
                    assertThat(results(world)).containsExactly("40.00 EUR");
                    assertThat(lines(invoices(world).getLast()))
                            .containsExactly(
                                    "Unused time on Basic, 11 April 2030 to 1 May 2030: -20.00",
                                    "Pro, 11 April 2030 to 1 May 2030: 60.00");
                    assertThat(world.list(kontor.subscriptions.$.SubscriptionPeriod))
                            .extracting(SubscriptionPeriod::plan, SubscriptionPeriod::fee)
                            .containsExactly(tuple("basic", eur("10")), tuple("pro", eur("60")));
                });
    }

    @Test
    void aDowngradeInTheLastHourLeavesTheMonthAtItsPrice() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "pro")))
                .until(at("2030-04-30T23:00:00Z"))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-05-02"))
                .then(world -> assertThat(amounts(world)).containsExactly("90.00", "0.00", "29.92"));
    }

    @Test
    void aChangeAtThePeriodsEndWaitsAndCanBeWithdrawn() {
        var scheduled = story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "pro")))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, Choice.of("basic"), AT_PERIOD_END)))
                .until(at("2030-05-02"))
                .then(world -> assertThat(amounts(world)).containsExactly("90.00", "30.00"));
        scheduled
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, AT_PERIOD_END)))
                .when($.Desk.call, doing(billing -> billing.resume(ADA)))
                .until(at("2030-06-02"))
                .then(world -> assertThat(kinds(world))
                        .containsExactly(
                                Kind.STARTED,
                                Kind.SCHEDULED,
                                Kind.CHANGED,
                                Kind.RENEWED,
                                Kind.SCHEDULED,
                                Kind.UNSCHEDULED,
                                Kind.RENEWED));
    }

    @Test
    void aCancellationNowRefundsTheUnusedTimeOnceButNoGift() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-03"))
                .when($.Desk.call, doing(billing -> billing.credit(ADA, eur("5"))))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .after(days(1))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> {
                    assertThat(amounts(world)).containsExactly("30.00", "-28.00");
                    assertThat(kept(world)).isEqualTo("2.00");
                    assertThat(row(world, ADA).balance()).isEqualByComparingTo("-5");
                });
    }

    @Test
    void aCancellationAtThePeriodsEndServesUntilThenAndBillsNothingMore() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, AT_PERIOD_END)))
                .until(at("2030-04-30"))
                .when($.Desk.call, asking(billing -> billing.has(ADA, "reports")))
                .until(at("2030-07-01"))
                .when($.Desk.call, asking(billing -> billing.has(ADA, "reports")))
                .then(world -> {
                    assertThat(results(world)).containsExactly("true", "false");
                    assertThat(amounts(world)).containsExactly("30.00");
                    assertThat(row(world, ADA).due()).isNull();
                });
    }

    @Test
    void aPauseIsFreeAndKeepsTheBillingDateAndACancellation() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-11"))
                .when($.Desk.call, doing(billing -> billing.pause(ADA, NOW)))
                .until(at("2030-06-06"))
                .when($.Desk.call, doing(billing -> billing.resume(ADA)))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, AT_PERIOD_END)))
                .when($.Desk.call, doing(billing -> billing.pause(ADA, NOW)))
                .until(at("2030-07-02"))
                .then(world -> {
                    assertThat(lines(invoices(world).get(1)))
                            .containsExactly("Basic, 6 June 2030 to 1 July 2030: 25.00", "Credit: -20.00");
                    assertThat(kept(world)).isEqualTo("10.00");
                    assertThat(row(world, ADA).status()).isEqualTo(Status.ENDED);
                });
    }

    @Test
    void onlyTheFirstSubscriptionHasATrial() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "starter")))
                .until(at("2030-04-14"))
                .then(world -> assertThat(amounts(world)).isEmpty())
                .until(at("2030-04-16"))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, AT_PERIOD_END)))
                .until(at("2030-06-01"))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "starter")))
                .then(world -> assertThat(invoices(world))
                        .flatExtracting(Club::lines)
                        .containsExactly(
                                "Starter, 15 April 2030 to 15 May 2030: 30.00",
                                "Starter, 1 June 2030 to 1 July 2030: 30.00"));
    }

    @Test
    void aYearBeginsWithTheChangeAndTakesUpTheUnusedMonth() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-16"))
                .when(
                        $.Desk.call,
                        doing(billing ->
                                billing.subscribe(ADA, Choice.of("basic").yearly(), NOW)))
                .then(world -> {
                    assertThat(amounts(world)).containsExactly("30.00", "285.00");
                    assertThat(row(world, ADA).periodEnd()).isEqualTo(at("2031-04-16"));
                });
    }

    @Test
    void moreSeatsCostThePriceThatWasAgreed() {
        story().when(
                        $.Desk.call,
                        doing(billing -> billing.subscribe(
                                ADA, Choice.of("team").seats(5).at(eur("10")), NOW)))
                .until(at("2030-04-16"))
                .when(
                        $.Desk.call,
                        doing(billing ->
                                billing.subscribe(ADA, Choice.of("team").seats(7), NOW)))
                .until(at("2030-05-02"))
                .then(world -> assertThat(amounts(world)).containsExactly("50.00", "10.00", "70.00"));
    }

    @Test
    void calendarMonthsFollowTheCustomersZoneAndInvoicesTheirLanguage() {
        story().when($.Desk.call, doing(billing -> billing.localize(ADA, Locale.GERMANY, ZoneId.of("Europe/Berlin"))))
                .until(at("2030-04-15T22:00:00Z"))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "calendar")))
                .until(at("2030-04-30T22:00:01Z"))
                .then(world -> {
                    assertThat(invoices(world))
                            .flatExtracting(Club::lines)
                            .containsExactly(
                                    "Calendar, 16. April 2030 bis 1. Mai 2030: 30.00",
                                    "Calendar, 1. Mai 2030 bis 1. Juni 2030: 60.00");
                    assertThat(world.calls())
                            .anyMatch(call ->
                                    call.request().path("description").asText().equals("Rechnung RE-00001"));
                });
    }

    @Test
    void aPlanInArrearsIsBilledAfterItsPeriodOrItsCancellation() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "later")))
                .until(at("2030-04-30"))
                .then(world -> assertThat(amounts(world)).isEmpty())
                .until(at("2030-06-11"))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .then(world -> assertThat(amounts(world)).containsExactly("60.00", "60.00", "20.00"));
    }

    @Test
    void anAccountIsBilledInItsCurrencyAndKeepsIt() {
        story().when($.Desk.call, doing(billing -> billing.billIn(ADA, "jpy")))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "starter")))
                .until(at("2030-04-16"))
                .when($.Desk.call, doing(billing -> billing.billIn(ADA, "EUR")))
                .thenFails("KON-2500")
                .then(world -> assertThat(world.charges())
                        .extracting(TestCharge::amount, TestCharge::currency)
                        .containsExactly(tuple(new BigDecimal("3000"), "jpy")));
    }

    @Test
    void aSubscriptionThatIsTakenOverIsFirstBilledWhereTheOtherSystemHasStopped() {
        story().when(
                        $.Desk.call,
                        doing(billing -> billing.takeOver(
                                ADA, Choice.of("basic").at(eur("25")), at("2029-01-31"), at("2030-04-30"))))
                .when(
                        $.Desk.call,
                        doing(billing -> billing.takeOver(ADA, Choice.of("pro"), at("2029-01-31"), at("2030-03-31"))))
                .when(
                        $.Desk.call,
                        doing(billing -> billing.takeOver(
                                "bob@example.com", Choice.of("basic"), at("2029-01-20"), at("2030-03-20"))))
                .until(at("2030-05-01"))
                .then(world -> assertThat(invoices(world))
                        .flatExtracting(Club::lines)
                        .containsExactly(
                                "Basic, 20 March 2030 to 20 April 2030: 30.00",
                                "Basic, 20 April 2030 to 20 May 2030: 30.00",
                                "Basic, 30 April 2030 to 31 May 2030: 25.00"));
    }

    @Test
    void aTakeOverWithAnImplausibleDateBillsNothing() {
        story().when(
                        $.Desk.call,
                        doing(billing -> billing.takeOver(ADA, Choice.of("basic"), at("2020-01-01"), at("2020-01-01"))))
                .when(
                        $.Desk.call,
                        doing(billing -> billing.takeOver(ADA, Choice.of("basic"), at("2030-01-01"), at("2031-01-01"))))
                .thenFails("KON-2500")
                .then(world -> assertThat(row(world, ADA).status()).isEqualTo(Status.NONE));
    }

    @Test
    void simultaneousRequestsBillOneSubscription() {
        var first = new Desk.Call(
                "one", doing(billing -> billing.subscribe(ADA, "basic")).number());
        story().whenAll($.Desk.call, List.of(first, new Desk.Call("other", first.number())))
                .inManyOrders(30)
                .after(hours(1))
                .then(world -> assertThat(kept(world)).isEqualTo("30.00"));
    }

    @Test
    void featuresAndLimitsFollowThePlanAndAMisspeltOneIsRefused() {
        story().when($.Desk.call, asking(billing -> billing.limit(ADA, "users")))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .when($.Desk.call, asking(billing -> billing.has(ADA, "api") + " " + billing.limit(ADA, "users")))
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "pro")))
                .when(
                        $.Desk.call,
                        asking(billing ->
                                billing.has(ADA, "api") + " " + (billing.limit(ADA, "users") == Long.MAX_VALUE)))
                .then(world -> assertThat(results(world)).containsExactly("0", "false 3", "true true"))
                .thenNothingFails()
                .when($.Desk.call, asking(billing -> billing.has(ADA, "apl")))
                .thenFails("KON-2500");
    }

    @Test
    void twoProductsKeepTheirEventsAndTaxesApart() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .when(
                        $.Desk.call,
                        Club.numbered(
                                "magazine",
                                magazine -> magazine.quote("ada", Choice.of("print"), NOW)
                                        .dueNow()))
                .when(
                        $.Desk.call,
                        Club.numbered(
                                "magazine",
                                magazine -> magazine.subscribe("ada", "print").status()))
                .when(
                        $.Desk.call,
                        Club.numbered(
                                "magazine",
                                magazine -> magazine.subscribe("quiet", "print").status()))
                .then(world -> {
                    assertThat(results(world)).startsWith("11.90 EUR");
                    assertThat(amounts(world)).containsExactly("11.90", "11.90", "30.00");
                    assertThat(world.deliveries()).extracting(Delivery::body).containsExactly("ada");
                });
    }

    @Test
    void anAccountWithoutAnAddressIsRefusedBeforeItIsBilled() {
        story().when($.Desk.call, doing(billing -> billing.subscribe("c-17", "basic")))
                .thenFails("KON-2500")
                .thenNothingCreates($.Invoice);
    }
}
