package kontor.examples.saas;

import static kontor.examples.saas.SubscribersTest.referral;
import static kontor.examples.saas.SubscribersTest.terms;
import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import kontor.examples.apifirst.APIBusiness;
import kontor.examples.patterns.Dunning;
import kontor.examples.patterns.ViralLoop;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.User;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Usage;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import kontor.subscriptions.SubscriptionAccount;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestCustomers;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A year of Acme Analytics, API-First and the patterns, with imperfect customers and crashes. */
@Tag("slow")
class YearTest {
    private static final List<TestPaymentMethod> METHODS = List.of(TestPaymentMethod.values());
    private static final String DEVELOPER = "developer@example.com";

    @Test
    @Seeded
    void theMoneyAtStripeEqualsTheBooksAndWhoeverHasPaidIsServed() {
        Seeds.first(1).forEach(seed -> {
            var random = new Random(seed);
            var story = rehearse(AcmeAnalytics.class, APIBusiness.class, Dunning.class, ViralLoop.class)
                    .withRandomCrashes(seed);
            var subscribers = new HashSet<String>();
            for (int n = 0; n < METHODS.size(); n++) {
                story.givenPaymentMethod(customer(n), METHODS.get(n))
                        .when($.Customer.signup, new Customer("c-" + n, customer(n), null, null))
                        .when($.Subscription.created, terms("s", customer(n), PRO));
                subscribers.add(customer(n));
            }
            developerCalls(story);
            for (int turn = 0; turn < 73; turn++) {
                somebodyActs(story, random, subscribers, turn);
                var choices = random.nextLong();
                story.whenCustomers(customers -> visitLinks(customers, new Random(choices)))
                        .after(days(5));
            }
            // By then every debit and grace period has ended.
            story.after(days(26)).thenNothingFails().then(world -> {
                booksAgree(world);
                for (int n = 0; n < METHODS.size(); n++) {
                    isTreatedFairly(world, customer(n), subscribers.contains(customer(n)));
                }
                isTreatedFairly(world, DEVELOPER, true);
            });
        });
    }

    private static String customer(int n) {
        return "customer" + n + "@example.com";
    }

    // Each of these months costs 0.30, which is too little for Stripe.
    private static void developerCalls(Rehearsal story) {
        story.given($.Account, Account.of(DEVELOPER, null, null, FREE, ACTIVE, null))
                .givenPaymentMethod(DEVELOPER, TestPaymentMethod.CARD);
        for (int call = 0; call < 4 * 1_150; call++) {
            story.given(
                    $.Usage, new Usage("u-" + call, DEVELOPER, null, Rehearsal.START.plus(days(call % 4 * 70L)), 1));
        }
    }

    private static void somebodyActs(Rehearsal story, Random random, Set<String> subscribers, int turn) {
        var who = customer(random.nextInt(METHODS.size()));
        var terms = terms("s", who, random.nextBoolean() ? PRO : STARTER);
        switch (random.nextInt(6)) {
            case 0 -> {
                story.whenAll($.Subscription.cancelled, List.of(terms, terms));
                subscribers.remove(who);
            }
            case 1, 2 -> {
                story.whenAll($.Subscription.created, List.of(terms, terms));
                subscribers.add(who);
            }
            case 3 -> story.when($.User.referred.by($.User), referral(who, turn));
            case 4 -> story.when($.Account.changeCard, new Account.ChangeCard(who));
            default -> story.givenPaymentMethod(who, METHODS.get(random.nextInt(METHODS.size())));
        }
    }

    private static void visitLinks(TestCustomers customers, Random random) {
        for (var link : customers.world().list($.CheckoutLink)) {
            var method = METHODS.get(random.nextInt(METHODS.size()));
            if (link.isOpen() && random.nextBoolean()) {
                customers.open(link.id());
            }
            // The tab may be stale, and the customer may never return.
            if (random.nextInt(3) > 0 && customers.submit(link.id(), method) && random.nextBoolean()) {
                customers.report(link.id());
            }
        }
    }

    private static void booksAgree(Rehearsed world) {
        var paid = world.list($.Invoice).stream()
                .filter(invoice -> invoice.status() == Invoice.Status.PAID
                        && invoice.amountAfterCredits().signum() > 0)
                .map(invoice -> invoice.id() + " " + invoice.amountAfterCredits());
        assertThat(world.charges())
                .filteredOn(charge -> charge.kept().signum() > 0)
                .extracting(charge -> charge.purpose() + " " + charge.kept())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(paid.toList());
        assertThat(invoicesOf(world, DEVELOPER))
                .extracting(invoice -> invoice.amount().toPlainString())
                .containsExactly("0.00", "0.00", "0.60", "0.00", "0.60");
        assertThat(world.deliveries()).noneMatch(mail -> mail.body().contains("KON-"));
    }

    private static void isTreatedFairly(Rehearsed world, String id, boolean subscribes) {
        var account = world.entity($.Account, id);
        var invoices = invoicesOf(world, id);
        var owes = invoices.stream()
                .anyMatch(invoice -> invoice.status() == Invoice.Status.OPEN
                        && invoice.amountAfterCredits().compareTo(money("0.50")) >= 0);
        var overdue = world.list(kontor.subscriptions.$.SubscriptionAccount).stream()
                .filter(one -> one.account().equals(id))
                .anyMatch(SubscriptionAccount::hasOverdueInvoice);
        assertThat(account.isServedAt(world.now()) && !overdue)
                .as("%s", account)
                .isEqualTo(subscribes && !overdue);
        assertThat(!overdue || owes).as("%s is suspended only for a debt", id).isTrue();

        var earned = 10 * world.find($.User, id).map(User::referralCount).orElse(0L);
        var balance = world.find(kontor.subscriptions.$.SubscriptionAccount, "subscription:" + id)
                .map(SubscriptionAccount::balance)
                .orElse(BigDecimal.ZERO);
        var fees = world.list(kontor.subscriptions.$.SubscriptionPeriod).stream()
                .filter(period -> period.account().equals(id))
                .map(period -> period.fee().amount())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        var billed = invoices.stream()
                .filter(invoice -> !invoice.id().contains("api"))
                .map(Invoice::amount)
                .reduce(balance, BigDecimal::add);
        assertThat(fees.subtract(billed))
                .as("the credits that %s has spent", id)
                .isEqualByComparingTo(BigDecimal.valueOf(earned - Objects.requireNonNull(account.credits())));
    }

    private static List<Invoice> invoicesOf(Rehearsed world, String account) {
        return world.list($.Invoice, where($.Invoice.account.is(account)));
    }
}
