package kontor.examples.marketplace;

import static kontor.examples.marketplace.World.*;
import static kontor.sdk.Do.*;
import static kontor.testkit.TestPaymentMethod.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Content;
import kontor.examples.vocabulary.License;
import kontor.examples.vocabulary.Payout;
import kontor.examples.vocabulary.Purchase.Initiated;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestCharge;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A year of buyers who are not ideal, with crashes. */
@Tag("slow")
class YearTest {
    @Test
    @Seeded
    void everyPaymentBuysOneLicenceOrIsRefunded() {
        Seeds.first(1).forEach(seed -> {
            var random = new Random(seed);
            var market = rehearse().withRandomCrashes(seed).given($.Creator, ADA);
            for (int week = 0; week < 52; week++) {
                week(market, "w" + week, random);
            }
            market.after(days(10)).then(YearTest::checkBooks);
        });
    }

    private static void week(Rehearsal market, String id, Random random) {
        var purchase = new Initiated(id, id, id + "@example.com", null, "subscription");
        var link = Sale.PAYMENTS + id;
        market.given($.Content, content(id, Content.Status.UPLOADED, random.nextInt(1, 50) + ".99", null, null))
                .givenPaymentMethod(purchase.buyer(), method(random))
                .whenAll($.Purchase.initiated, List.of(purchase, purchase))
                .whenCustomers(buyer -> buyer.open(link));
        for (int pause : List.of(1, 12, 24, 131)) {
            var method = method(random);
            switch (random.nextInt(6)) {
                case 0 -> market.when($.Purchase.initiated, purchase);
                case 1, 2 -> market.whenCustomers(buyer -> buyer.pay(link, method));
                case 3, 4 -> market.whenCustomers(buyer -> buyer.submit(link, method));
                // Nobody moderates it, so it is rejected after three days.
                default -> market.when($.Content.uploaded, new Content.Upload(id, "New", ADA.id(), null));
            }
            market.after(hours(pause));
        }
    }

    private static TestPaymentMethod method(Random random) {
        return values()[random.nextInt(values().length)];
    }

    private static void checkBooks(Rehearsed world) {
        var kept = world.charges().stream()
                .filter(charge -> charge.kept().signum() > 0)
                .toList();
        assertThat(world.charges())
                .extracting(TestCharge::purpose)
                .doesNotHaveDuplicates()
                .hasSameSizeAs(world.list($.Payment, where($.Payment.status.is(Payment.Status.SUCCEEDED))));
        assertThat(world.list($.License))
                .extracting(License::payment)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        kept.stream().map(TestCharge::intent).toList());
        // A crash may repeat a call under its key.
        assertThat(world.calls().stream()
                        .filter(call -> call.operation().equals("transfer"))
                        .map(call -> call.key())
                        .distinct())
                .hasSameSizeAs(kept);
        for (var charge : world.charges()) {
            var id = Objects.requireNonNull(charge.purpose());
            assertThat(world.entity($.Payment, id).amount()).isEqualByComparingTo(charge.amount());
            assertThat(world.find($.Refund, id).map(Refund::amount).orElse(BigDecimal.ZERO))
                    .isEqualByComparingTo(charge.refunded());
            assertThat(world.find($.Payout, id.substring(Sale.PAYMENTS.length()))
                            .map(Payout::amount)
                            .orElse(BigDecimal.ZERO))
                    .isEqualByComparingTo(ContentMarketplace.cents(charge.kept().multiply(money("0.85"))));
        }
        assertThat(world.deliveries()).noneMatch(mail -> mail.body().contains("KON-"));
    }
}
