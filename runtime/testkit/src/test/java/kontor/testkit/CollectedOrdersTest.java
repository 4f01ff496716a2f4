package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.TestPaymentMethod.CARD;
import static kontor.testkit.TestPaymentMethod.DEBIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Delivery;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** {@link Request#collect} keeps money only if it reports that the order is paid. */
class CollectedOrdersTest {
    private static final Tally.Hit ORDER = new Tally.Hit("o", "", 0);

    static final class Seller implements Business {
        final Rule sell = on($.Tally.hit, order -> {
            if (order.other().equals("slow")) {
                sleep(hours(1));
            }
            var collected = Request.forOrder(order.tally(), "ada", eur("30"))
                    .collect(unless($.Tally.echoed, about(order.tally())), _ -> api.slack.send("sales", "asked"));
            api.slack.send("sales", collected.status().name());
            if (order.other().equals("sold out")) {
                throw refuse("sold out");
            }
        });
    }

    private static Rehearsal ordered(String remark) {
        return rehearse(Seller.class).when($.Tally.hit, new Tally.Hit("o", remark, 0));
    }

    private static Rehearsal submitted(TestPaymentMethod method) {
        return ordered("").whenCustomers(ada -> ada.open("o")).whenCustomers(ada -> ada.submit("o", method));
    }

    private static Consumer<Rehearsed> ends(List<String> said, String... kept) {
        return world -> {
            assertThat(world.deliveries()).map(Delivery::body).containsExactlyInAnyOrderElementsOf(said);
            assertThat(world.charges()).map(charge -> charge.kept().toString()).containsExactly(kept);
        };
    }

    @Test
    void aPaidOrderKeepsItsMoneyAfterAnyCrash() {
        ordered("").whenPays("o", CARD).afterCrashAtEveryStep().then(ends(List.of("asked", "PAID"), "30.00"));
    }

    @Test
    void anOrderThatNobodyPaysExpires() {
        ordered("").after(days(8)).thenNothingFails().then(ends(List.of("asked", "EXPIRED")));
    }

    @Test
    void aCancellationClosesTheLink() {
        ordered("")
                .whenCustomers(ada -> ada.open("o"))
                .when($.Tally.echoed, ORDER)
                .whenCustomers(ada -> assertThat(ada.submit("o", CARD)).isFalse())
                .then(ends(List.of("asked", "CANCELLED")))
                .thenUpdates($.CheckoutLink, link -> link.status() == CheckoutLink.Status.CANCELLED);
    }

    @Test
    void aCancellationThatCameFirstAsksForNothing() {
        ordered("slow")
                .when($.Tally.echoed, ORDER)
                .after(hours(2))
                .thenNothingCreates($.CheckoutLink)
                .then(ends(List.of("CANCELLED")));
    }

    @Test
    void moneyThatCrossesTheCancellationIsRefundedAfterAnyCrash() {
        for (var method : List.of(CARD, DEBIT)) {
            submitted(method)
                    .when($.Tally.echoed, ORDER)
                    .after(days(8))
                    .afterCrashAtEveryStep()
                    .thenNothingFails()
                    .then(ends(List.of("asked", "CANCELLED"), "0.00"));
        }
    }

    @Test
    void aRunThatFailsAfterThePaymentRefundsIt() {
        ordered("sold out").whenPays("o", CARD).after(days(1)).then(ends(List.of("asked", "PAID"), "0.00"));
    }
}
