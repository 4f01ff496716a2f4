package kontor.subscriptions.club;

import static kontor.sdk.Do.*;
import static kontor.subscriptions.When.NOW;
import static kontor.subscriptions.club.Club.ADA;
import static kontor.subscriptions.club.Club.amounts;
import static kontor.subscriptions.club.Club.asking;
import static kontor.subscriptions.club.Club.at;
import static kontor.subscriptions.club.Club.doing;
import static kontor.subscriptions.club.Club.invoices;
import static kontor.subscriptions.club.Club.kept;
import static kontor.subscriptions.club.Club.kinds;
import static kontor.subscriptions.club.Club.results;
import static kontor.subscriptions.club.Club.row;
import static kontor.subscriptions.club.Club.story;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Invoice;
import kontor.subscriptions.Plan;
import kontor.subscriptions.SubscriptionAccount;
import kontor.subscriptions.SubscriptionAccount.Kind;
import kontor.subscriptions.SubscriptionAccount.Status;
import kontor.subscriptions.Subscriptions;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Test;

/** Failed payments are repeated, suspend the service, and end when they are settled. */
class CollectingTest {

    private static Rehearsal declined() {
        return story().givenPaymentMethod(ADA, TestPaymentMethod.DECLINED_CARD)
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")));
    }

    private static List<String> mails(Rehearsed world) {
        return world.deliveries().stream().map(Delivery::template).toList();
    }

    @Test
    void aDeclinedInvoiceIsChargedThreeMoreTimesAndThenStopsServiceAndRenewals() {
        declined()
                .until(at("2030-04-14"))
                .then(world -> assertThat(row(world, ADA).status()).isEqualTo(Status.ACTIVE))
                .until(at("2030-07-01"))
                .thenNothingFails()
                .then(world -> {
                    assertThat(row(world, ADA).status()).isEqualTo(Status.SUSPENDED);
                    assertThat(amounts(world)).containsExactly("30.00");
                    assertThat(mails(world))
                            .containsExactlyInAnyOrder(
                                    "subscription-unpaid",
                                    "subscription-unpaid",
                                    "subscription-unpaid",
                                    "subscription-unpaid",
                                    "subscription-suspended");
                    assertThat(world.deliveries())
                            .allMatch(mail -> mail.body()
                                    .contains("/pages/subscription/"
                                            + row(world, ADA).token()));
                });
    }

    @Test
    void aRetryThatSucceedsEndsTheDunningAfterACrashAtEveryStep() {
        declined()
                .whenCustomers(customers -> customers.setPaymentMethod(ADA, TestPaymentMethod.CARD))
                .until(at("2030-04-05"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(kept(world)).isEqualTo("30.00");
                    assertThat(row(world, ADA).due()).isEqualTo(at("2030-05-01"));
                });
    }

    @Test
    void payingOneOverdueInvoiceWithANewCardPaysTheOthersAndRestoresTheService() {
        declined()
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "pro")))
                .until(at("2030-06-16"))
                .whenSeeing(
                        $.CheckoutLink.request,
                        world -> CheckoutLink.Request.forInvoice(
                                        invoices(world).getFirst().id())
                                .savingMethod())
                .whenPays(ADA + ":subscription-2030-04-01-1", TestPaymentMethod.CARD)
                .after(hours(1))
                .thenNothingFails()
                .then(world -> {
                    assertThat(row(world, ADA).status()).isEqualTo(Status.ACTIVE);
                    assertThat(invoices(world)).allMatch(invoice -> invoice.status() == Invoice.Status.PAID);
                    // She pays for 14 days of April and 15 of June.
                    assertThat(kept(world).add(row(world, ADA).balance())).isEqualTo("87.00");
                    assertThat(mails(world)).containsOnlyOnce("subscription-restored");
                });
    }

    @Test
    void aDebitThatIsWithTheBankSuspendsNobody() {
        story().givenPaymentMethod(ADA, TestPaymentMethod.DEBIT)
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-20"))
                .then(world -> {
                    assertThat(kinds(world)).containsExactly(Kind.STARTED);
                    assertThat(kept(world)).isEqualTo("30.00");
                });
    }

    @Test
    void anInvoiceThatStripeHasRefusedIsNoDeclineAndIsChargedAgain() {
        story().answeringEach("stripe", "createPaymentIntent", (_, _) -> {
                    throw new KontorException("KON-4220", "the account is not activated");
                })
                .when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .until(at("2030-04-05"))
                .then(world -> {
                    assertThat(kinds(world)).containsExactly(Kind.STARTED);
                    assertThat(world.messages($.Payment.refused)).hasSizeGreaterThan(2);
                });
    }

    @Test
    void voidingAnOverdueInvoiceRestoresTheServiceWithoutACreditForUnpaidTime() {
        declined()
                .until(at("2030-04-21"))
                .when(
                        $.Desk.call,
                        doing(billing -> db.update(
                                $.Invoice,
                                ADA + ":subscription-2030-04-01-1",
                                $.Invoice.status.to(Invoice.Status.VOID))))
                .then(world -> {
                    assertThat(row(world, ADA).status()).isEqualTo(Status.ACTIVE);
                    assertThat(amounts(world)).containsExactly("30.00", "10.00");
                });
    }

    @Test
    void cancellingAPeriodWhoseInvoiceWasVoidedGivesNothingBack() {
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .whenCustomers(customers -> customers.setPaymentMethod(ADA, TestPaymentMethod.DECLINED_CARD))
                .until(at("2030-05-02"))
                .when(
                        $.Desk.call,
                        doing(_ -> db.update(
                                $.Invoice,
                                ADA + ":subscription-2030-05-01-2",
                                $.Invoice.status.to(Invoice.Status.VOID))))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .then(world -> {
                    assertThat(kept(world)).isEqualTo("30.00");
                    assertThat(row(world, ADA).balance()).isZero();
                });
    }

    @Test
    void subscribingAgainDoesNotEndADebt() {
        declined()
                .until(at("2030-04-21"))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .when(
                        $.Desk.call,
                        asking(billing -> billing.subscribe(ADA, "pro").status()))
                .then(world -> assertThat(results(world)).containsExactly("SUSPENDED"));
    }

    @Test
    void cancellingAnUnpaidPeriodReducesTheDebt() {
        declined()
                .until(at("2030-04-03"))
                .when($.Desk.call, doing(billing -> billing.cancel(ADA, NOW)))
                .whenCustomers(customers -> customers.setPaymentMethod(ADA, TestPaymentMethod.CARD))
                .until(at("2030-04-05"))
                .thenNothingFails()
                .then(world -> assertThat(kept(world)).isEqualTo("2.00"));
    }

    @Test
    void withoutRetriesTheFirstFailureSuspendsAndTheMailIsInTheCustomersLanguage() {
        story().givenPaymentMethod("ada", TestPaymentMethod.DECLINED_CARD)
                .when($.Desk.call, Club.numbered("magazine", magazine -> {
                    magazine.localize("ada", Locale.of("de", "CH"), ZoneId.of("Europe/Zurich"));
                    return magazine.subscribe("ada", "print").status();
                }))
                .then(world -> assertThat(world.deliveries())
                        .extracting(Delivery::to, Delivery::subject)
                        .contains(tuple("ada@readers.example", "Ihr Abonnement ist gesperrt")));
    }

    @KontorEdition(2)
    static final class Renamed implements Business {
        final Subscriptions billing =
                Subscriptions.of(Plan.plan("basic").monthly(eur("30"))).named("gym");
    }

    @Test
    void subscriptionsThatARenamedProductLeavesBehindFailTheDailyLook() {
        var earlier = new ArrayList<SubscriptionAccount>();
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .then(world -> earlier.add(row(world, ADA)));
        Rehearsal.rehearse(Renamed.class)
                .at(at("2030-05-01"))
                .given(kontor.subscriptions.$.SubscriptionAccount, earlier.getFirst())
                .after(days(3))
                .then(world -> assertThat(world.runs())
                        .anyMatch(run -> String.valueOf(run.error()).contains("named(\"subscription\")")));
    }

    @Test
    void aRowWhoseMessageWasLostIsRenewedByTheDailyLook() {
        var imported = new ArrayList<SubscriptionAccount>();
        story().when($.Desk.call, doing(billing -> billing.subscribe(ADA, "basic")))
                .then(world -> imported.add(row(world, ADA)));
        story().given(kontor.subscriptions.$.SubscriptionAccount, imported.getFirst())
                .until(at("2030-06-02"))
                .then(world -> assertThat(amounts(world)).containsExactly("30.00", "30.00"));
    }
}
