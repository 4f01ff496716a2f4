package kontor.examples.newsletter;

import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.examples.vocabulary.Person.Subscribed.PAID;
import static kontor.sdk.Do.*;
import static kontor.testkit.TestPaymentMethod.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import kontor.examples.patterns.Dunning;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Invoice;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A year of readers who are not ideal, with crashes. */
@Tag("slow")
class YearTest {
    @Test
    @Seeded
    void everyMonthIsPaidOnceAndDelivered() {
        Seeds.first(1).forEach(seed -> {
            var random = new Random(seed);
            var year =
                    Rehearsal.rehearse(NewsletterBusiness.class, Dunning.class).withRandomCrashes(seed);
            var readers = List.of("a@example.com", "b@example.com", "c@example.com", "d@example.com");
            readers.forEach(reader -> year.when($.Person.subscribes, new Person.Subscribes(reader, PAID)));
            for (int week = 0; week < 52; week++) {
                readers.forEach(reader -> act(year, reader, random));
                year.after(days(7)).whenCustomers(customers -> checkEditions(customers.world()));
            }
            readers.forEach(reader -> year.when($.Email.unsubscribed, new Email.Unsubscribed(reader, "newsletter")));
            year.after(days(40)).thenNothingFails().then(YearTest::checkBooks);
        });
    }

    private static void act(Rehearsal year, String reader, Random random) {
        var account = Readers.account(reader);
        var method = values()[random.nextInt(values().length)];
        var wanted = new Person.Subscribes(reader, PAID);
        switch (random.nextInt(14)) {
            case 0, 1, 2 ->
                SubscriptionTest.visits(
                        year.whenAll($.Person.subscribes, List.of(wanted, wanted)),
                        account,
                        SubscriptionTest.SUBSCRIBES);
            case 3 -> year.when($.Readership.cancel, new Readership.Cancel(reader));
            case 4 -> year.when($.Email.unsubscribed, new Email.Unsubscribed(reader, "newsletter"));
            case 5, 6 -> year.givenPaymentMethod(account, method);
            default -> {
                var hasStaleTab = random.nextInt(4) == 0;
                year.whenCustomers(customer -> {
                    for (var link : customer.world().list($.CheckoutLink, where($.CheckoutLink.account.is(account)))) {
                        if (hasStaleTab || (link.isOpen() && customer.open(link.id()))) {
                            customer.submit(link.id(), method);
                        }
                    }
                });
            }
        }
    }

    private static void checkEditions(Rehearsed world) {
        for (var subscription : world.list(kontor.subscriptions.$.SubscriptionAccount)) {
            var edition = world.entity(
                            $.Person,
                            world.entity($.Readership, subscription.account()).person())
                    .subscription();
            assertThat(edition).as(subscription.id()).isNotEqualTo(subscription.isServed() ? FREE : PAID);
        }
    }

    private static void checkBooks(Rehearsed world) {
        var paid = paid(world);
        var everybodyLeft = LocalDate.ofInstant(world.now().minus(days(40)), ZoneOffset.UTC);
        assertThat(world.charges())
                .filteredOn(charge -> charge.kept().signum() > 0)
                .isNotEmpty()
                .extracting(charge -> charge.purpose() + " " + charge.kept())
                .containsExactlyInAnyOrderElementsOf(paid.stream()
                        .filter(invoice -> invoice.amountAfterCredits().signum() > 0)
                        .map(invoice -> invoice.id() + " " + invoice.amountAfterCredits())
                        .toList());
        for (var subscription : world.list(kontor.subscriptions.$.SubscriptionAccount)) {
            var fees = world.list(kontor.subscriptions.$.SubscriptionPeriod).stream()
                    .filter(period -> period.account().equals(subscription.account()))
                    .map(period -> period.fee().amount());
            var kept = world.charges().stream()
                    .filter(charge -> String.valueOf(charge.purpose()).startsWith(subscription.account()))
                    .map(charge -> charge.kept());
            assertThat(kept.reduce(subscription.balance(), BigDecimal::add))
                    .as("nobody pays for more than their time")
                    .isLessThanOrEqualTo(fees.reduce(BigDecimal.ZERO, BigDecimal::add));
        }
        assertThat(world.list($.Invoice))
                .noneMatch(invoice ->
                        invoice.status() == Invoice.Status.OPEN || day(invoice).isAfter(everybodyLeft));
    }

    private static List<Invoice> paid(Rehearsed world) {
        return world.list($.Invoice, where($.Invoice.status.is(Invoice.Status.PAID)));
    }

    private static LocalDate day(Invoice invoice) {
        return Objects.requireNonNull(Objects.requireNonNull(invoice.details()).issuedOn());
    }
}
