package kontor.examples.marketplace;

import static kontor.examples.marketplace.World.*;
import static kontor.sdk.Do.*;
import static kontor.testkit.TestPaymentMethod.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Content;
import kontor.examples.vocabulary.Payout;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Purchase.Initiated;
import kontor.kernel.port.Connector;
import kontor.sdk.builtin.Email;
import kontor.testkit.Rehearsal;
import kontor.testkit.TestCharge;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Buyers who cannot pay at once, and shares that cannot be sent at once. */
class BuyersTest {
    private static final String LINK = "purchase:p-1";
    private static final Initiated PURCHASE = new Initiated("p-1", "c-1", "bob", null, "subscription");

    private static Rehearsal buying(TestPaymentMethod method) {
        return rehearse()
                .given($.Creator, ADA)
                .given($.Person, BOB)
                .given($.Content, published("c-1", "9.99"))
                .givenPaymentMethod("bob", method)
                .when($.Purchase.initiated, PURCHASE);
    }

    @ParameterizedTest
    @CsvSource({"NONE, purchase-payment", "SECURE_CARD, purchase-payment", "EXPIRED_CARD, purchase-declined"})
    void aBuyerWithoutAGoodCardIsAskedOnceAndPaysThePriceThroughTheLink(TestPaymentMethod method, String template) {
        buying(method)
                .when($.Purchase.initiated, PURCHASE)
                .after(hours(2))
                .whenPays(LINK, CARD)
                .thenNothingFails()
                .then(world -> {
                    assertThat(mails(world))
                            .containsExactly(
                                    "purchase-confirmation to bob@example.com", template + " to bob@example.com");
                    assertThat(mail(world, template).body())
                            .contains(world.entity($.CheckoutLink, LINK).url() + "\n")
                            .doesNotContain("KON-");
                    assertThat(world.charges()).extracting(TestCharge::kept).containsExactly(money("9.99"));
                    assertThat(world.entity($.License, "p-1").expiresAt())
                            .isEqualTo(world.now().plus(days(30)));
                });
    }

    @Test
    void aDebitGetsItsLicenceWhenTheBankHasPaid() {
        buying(DEBIT)
                .after(days(4))
                .when($.Purchase.initiated, PURCHASE)
                .thenNothingCreates($.License)
                .after(days(2))
                .then(world -> {
                    assertThat(mails(world)).containsExactly("purchase-confirmation to bob@example.com");
                    assertThat(world.entity($.License, "p-1").expiresAt())
                            .isAfterOrEqualTo(Rehearsal.START.plus(days(35)));
                });
    }

    @Test
    void aFailedDebitIsReportedAndThePurchaseCanBeRepeated() {
        buying(FAILING_DEBIT)
                .after(days(6))
                .then(world -> assertThat(mails(world)).containsExactly("purchase-declined to bob@example.com"))
                .givenPaymentMethod("bob", CARD)
                .when($.Purchase.initiated, PURCHASE)
                .thenCreates($.License, license -> license.id().equals("p-1"));
    }

    @Test
    void theIdOfAWaitingPurchaseBuysNothingElse() {
        buying(NONE)
                .given($.Content, published("c-2", "1.00"))
                .when($.Purchase.initiated, purchase("p-1", "c-2", "bob", "1.00"))
                .thenFails("KON-2500");
    }

    @Test
    void contentThatWasRejectedMeanwhileIsRefunded() {
        buying(DEBIT)
                .when($.Content.uploaded, new Content.Upload("c-1", "Stolen", ADA.id(), null))
                .whenSeeing($.Task.complete, world -> answer(world, "c-1", "rejected", null))
                .after(days(6))
                .thenFails("KON-2500 the content 'c-1' was rejected")
                .thenCreates($.Delivery, mail -> "Your refund".equals(mail.subject()))
                .thenNothingCreates($.License)
                .thenNothingCreates($.Payout)
                .then(world -> assertThat(world.charges())
                        .extracting(TestCharge::refunded)
                        .containsExactly(money("9.99")));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aShareThatCannotBeSentForDaysStaysDueAndIsSentUnderOneKey(boolean isUnsettled) {
        var attempts = new AtomicInteger();
        buying(CARD)
                .answering("stripe", "transfer", _ -> {
                    if (attempts.incrementAndGet() < 150) {
                        throw isUnsettled
                                ? new Connector.NotYet("not settled", minutes(20))
                                : new IllegalStateException("no answer");
                    }
                    return Map.of("id", "tr_1", "amount", 8.49, "destination", "acct_ada");
                })
                .after(days(3))
                .thenNothingFails()
                .thenCreates($.Payout, payout -> payout.status() == Payout.Status.DUE)
                .then(world -> {
                    assertThat(world.entity($.Payout, "p-1").transfer()).isEqualTo("tr_1");
                    assertThat(world.calls().stream()
                                    .filter(call -> call.operation().equals("transfer"))
                                    .map(call -> call.key())
                                    .distinct())
                            .hasSize(1);
                    assertThat(mails(world)).containsExactly("purchase-confirmation to bob@example.com");
                });
    }

    @Test
    void leavingThePromotionsKeepsTheNewsletter() {
        rehearse()
                .given($.Person, new Person("ann", "ann@example.com", null, Person.Subscribed.PAID))
                .given($.Content, published("c-1", "9.99"))
                .after(days(1))
                .when($.Email.unsubscribed, new Email.Unsubscribed("ann", "promotions"))
                .after(days(1))
                .then(world -> {
                    assertThat(world.deliveries())
                            .singleElement()
                            .satisfies(mail -> assertThat(mail.body()).contains(mail.unsubscribe()));
                    assertThat(world.entity($.Person, "ann").subscription()).isEqualTo(Person.Subscribed.PAID);
                });
    }

    @Test
    void aNodeWithoutLinksStillPromotes() {
        rehearse()
                .answering("email", "link", _ -> "")
                .given($.Person, new Person("ann", "ann@example.com", null, Person.Subscribed.FREE))
                .given($.Content, published("c-1", "9.99"))
                .after(days(1))
                .then(world ->
                        assertThat(mail(world, "trending-content").body()).doesNotContain("Unsubscribe"));
    }
}
