package kontor.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import kontor.kernel.release.ChangeReport;
import kontor.kernel.run.RunState;
import kontor.virtual.VirtualStripe.Intent;
import kontor.virtual.VirtualStripe.Method;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples of 1a1876a serve their customers from 2 March until 16 April. Then those of this build take over their data and their open runs, and go on
 * until 25 June, with a new version of the subscriptions library from 11 May. All six share one node, whose runtime is that of this build throughout.
 */
@Tag("slow")
class ExamplesUpgradeTest {
    private static final Method CARD = new Method(null, false);
    private static final Method EXPIRED_CARD = new Method("expired_card", false);

    /** They cancel four days before the upgrade. */
    private static final List<String> IN_GRACE = List.of("leaving", "returning", "back", "curious", "resuming");

    private static Examples examples;
    private static ChangeReport report;
    private static ChangeReport libraryReport;

    @BeforeAll
    static void upgradeInMidMonth(@TempDir Path folder) throws IOException {
        examples = new Examples(folder, Examples.released("1a1876a"), day("03-02"));
        march();
        aprilBeforeTheUpgrade();
        until("04-16");
        report = examples.upgradeTo(Examples.built());
        afterTheUpgrade();
        libraryReport = examples.upgradeTo(NextLibrary.in(Examples.built(), folder));
        until("06-25");
    }

    @AfterAll
    static void stop() {
        examples.close();
    }

    private static void march() {
        List.of("plain", "rebated", "overdue", "late", "quitting").forEach(name -> subscribe(name, "pro"));
        IN_GRACE.forEach(name -> subscribe(name, "pro"));
        List.of("heavy", "changing").forEach(name -> subscribe(name, "starter"));
        examples.stripe().setDefault(address("overdue"), EXPIRED_CARD);
        examples.stripe().setDefault(address("late"), EXPIRED_CARD);
        examples.create("Offer", "half", """
                {"account": "%s", "discount": 0.5, "duration": "3 months", "features": "any"}""", address("rebated"));
        refer("rebated", "first-friend");
        examples.create("Account", address("api"), """
                {"plan": "free", "status": "active"}""");
        apiCalls(1_100);

        until("03-10");
        List.of("reader", "former-reader", "declined-reader").forEach(name -> read(name));
        examples.stripe().setDefault(readership("declined-reader"), EXPIRED_CARD);
    }

    private static void aprilBeforeTheUpgrade() {
        until("04-05");
        examples.send("Readership.cancel", """
                {"person": "%s"}""", address("former-reader"));
        refer("rebated", "second-friend");
        saasCalls(10_050);
        apiCalls(900);
        subscribe("recent", "pro");

        until("04-12");
        signUp("trial");
        IN_GRACE.forEach(name -> subscription("cancelled", name, "pro"));

        examples.advanceTo(day("04-15").plusSeconds(23 * 3_600));
        examples.stripe().setDefault("shopper", null);
        examples.send("Cart.checkout", """
                {"id": "cart", "customer": {"id": "shopper", "email": "shopper@example.com"}, "total": 59.80,
                 "items": [{"product": "lamp", "quantity": 2, "price": 29.90}],
                 "shippingAddress": {"name": "Ada", "street1": "1 Main St", "city": "Reno", "zip": "89501", "country": "US"}}""");
        examples.stripe().setDefault(address("buyer"), null);
        examples.create("Creator", address("author"), """
                {"status": "active", "stripeAccount": "acct_author"}""");
        examples.create("Content", "essay", """
                {"creator": "%s", "title": "An essay", "status": "published", "price": 20}""", address("author"));
        examples.send("Purchase.initiated", """
                {"id": "licence", "content": "essay", "buyer": "%s", "licenseType": "perpetual"}""", address("buyer"));
    }

    private static void afterTheUpgrade() {
        examples.pay("cart");
        examples.pay("purchase:licence");
        examples.stripe().setDefault(readership("declined-reader"), CARD);

        until("04-18");
        subscription("created", "returning", "pro");
        saasCalls(100);
        apiCalls(600);

        until("04-21");
        subscription("created", "changing", "enterprise");
        subscription("created", "trial", "pro");
        subscription("cancelled", "quitting", "pro");
        examples.pay(address("overdue") + ":2100-03");

        until("04-25");
        subscription("created", "back", "pro");
        for (var name : List.of("curious", "resuming")) {
            examples.send("Account.changeCard", """
                    {"account": "%s"}""", address(name));
        }
        examples.submitPage(address("resuming"), Map.of("action", "keep"));

        until("05-11");
        examples.pay(address("late") + ":2100-03");
        apiCalls(1_300);
    }

    @Test
    void theUpgradeIsSafeAndFindsRunsAsleep() {
        assertThat(report.isSafe(List.of())).as("%s", report.lines()).isTrue();
        assertThat(report.runs())
                .extracting(ChangeReport.Runs::rule)
                .contains(
                        "AcmeAnalytics.Lifecycle.churn",
                        "AcmeAnalytics.Lifecycle.trialOver",
                        "ContentMarketplace.Buyers.purchase",
                        "Dunning.retry");
    }

    @Test
    void subscriptionsRenewUnderBothVersionsOfTheLibrary() {
        assertThat(libraryReport.isSafe(List.of()))
                .as("%s", libraryReport.lines())
                .isTrue();
        assertThat(examples.runs().stream()
                        .filter(run -> run.rule().equals("AcmeAnalytics.subscriptions.renew"))
                        .map(run -> run.fingerprint())
                        .distinct())
                .hasSize(2);
    }

    @Test
    void everyRunCompletesExceptTheReviewOfThisWeeksNewsletter() {
        assertThat(examples.runs())
                .filteredOn(run -> run.state() != RunState.COMPLETED)
                .map(run -> run.rule() + " " + run.state() + " " + run.error())
                .containsExactly("NewsletterBusiness.review WAITING null");
    }

    @Test
    void aSubscriberPaysEachMonthOnceAndStillAfterwards() {
        pays(address("plain"), "04-01 2100-03 99.00", "05-01 2100-04 99.00", "06-01 subscription-2100-06-01-1 99.00");
        pays(address("recent"), "05-01 2100-04 99.00", "06-01 subscription-2100-06-01-1 99.00");
    }

    @Test
    void theCallsBeforeAndAfterTheUpgradeShareOneAllowance() {
        pays(address("heavy"), "04-01 2100-03 29.00", "05-01 2100-04 30.50", "06-01 subscription-2100-06-01-1 29.00");
    }

    @Test
    void anOfferOfThreeMonthsHalvesThreeInvoicesAndCreditsAreSpentOnce() {
        pays(address("rebated"), "04-01 2100-03 39.50", "05-01 2100-04 39.50", "06-01 subscription-2100-06-01-1 49.50");
        assertThat(examples.row("Account", address("rebated")).get("credits").asLong())
                .isZero();
    }

    @Test
    void aChangeOfPlanCostsTwentyDaysOfTheOldPlanAndTenOfTheNewWhichIsThenPaidInAdvance() {
        pays(
                address("changing"),
                "04-01 2100-03 29.00",
                "04-21 subscription-2100-04-21-1 185.66",
                "05-01 subscription-2100-05-01-2 499.00",
                "06-01 subscription-2100-06-01-3 499.00");
    }

    @Test
    void aCustomerWhoIsInTheGracePeriodAtTheUpgradePaysTheLastMonthAndLeaves() {
        pays(address("leaving"), "04-01 2100-03 99.00", "05-01 2100-04 99.00");
        assertThat(status("Account", address("leaving"))).isEqualTo("cancelled");
    }

    @Test
    void aCustomerWhoReturnsInOrAfterTheGracePeriodPaysAprilOnce() {
        pays(
                address("returning"),
                "04-01 2100-03 99.00",
                "05-01 subscription-2100-05-01-1 99.00",
                "06-01 subscription-2100-06-01-2 99.00");
        pays(
                address("back"),
                "04-01 2100-03 99.00",
                "04-25 2100-04 99.00",
                "05-01 subscription-2100-05-01-1 99.00",
                "06-01 subscription-2100-06-01-2 99.00");
    }

    @Test
    void aFormerCustomerWhoAsksForTheirPageIsBilledAgainOnlyIfTheyResumeThere() {
        pays(address("curious"), "04-01 2100-03 99.00", "04-25 2100-04 99.00");
        pays(
                address("resuming"),
                "04-01 2100-03 99.00",
                "04-25 2100-04 99.00",
                "05-01 subscription-2100-05-01-1 99.00",
                "06-01 subscription-2100-06-01-2 99.00");
        assertThat(List.of("curious", "resuming"))
                .map(name -> status("Account", address(name)))
                .containsExactly("cancelled", "active");
    }

    @Test
    void aCustomerWhoCancelsAfterTheUpgradePaysUntilTheEndOfTheGracePeriod() {
        pays(address("quitting"), "04-01 2100-03 99.00", "04-28 subscription-2100-04-28-1 89.10");
    }

    @Test
    void aSuspendedCustomerPaysThroughTheOldLinkAndIsServedAgain() {
        pays(address("overdue"), "04-21 2100-03 99.00", "05-01 2100-04 99.00", "06-01 subscription-2100-06-01-1 99.00");
        pays(address("late"), "05-11 2100-03 99.00", "05-11 2100-04 99.00", "06-01 2100-05 99.00");
        assertThat(List.of("overdue", "late"))
                .map(name -> status("Account", address(name)))
                .containsOnly("active");
    }

    @Test
    void aTrialIsFreeAndItsSubscriptionIsPaidInAdvance() {
        pays(
                address("trial"),
                "04-21 subscription-2100-04-21-1 99.00",
                "05-21 subscription-2100-05-21-2 99.00",
                "06-21 subscription-2100-06-21-3 99.00");
    }

    @Test
    void anApiCustomerPaysEachCallOnceWithTheCentsThatMarchHasCarriedForward() {
        assertThat(invoices(address("api")))
                .containsExactly("2100-03-api 0.00", "2100-04-api 1.20", "api-2100-06-01-1 0.60");
        assertThat(charges(address("api"))).containsExactly("05-01 1.20", "06-01 0.60");
    }

    @Test
    void aReaderKeepsTheBillingDayAlsoIfTheUpgradeComesBetweenTwoAttemptsToCharge() {
        var may = "05-10 newsletter-2100-05-10-1 5.00";
        var june = "06-10 newsletter-2100-06-10-2 5.00";
        pays(readership("reader"), "03-10 2100-03-10 5.00", "04-10 2100-04-10 5.00", may, june);
        pays(readership("declined-reader"), "03-10 2100-03-10 5.00", "04-17 2100-04-10 5.00", may, june);
        pays(readership("former-reader"), "03-10 2100-03-10 5.00");
        assertThat(List.of("reader", "declined-reader", "former-reader"))
                .map(name -> examples.row("Person", address(name))
                        .get("subscription")
                        .asText())
                .containsExactly("paid", "paid", "free");
    }

    @Test
    void anOrderThatWaitedForItsPaymentIsShipped() {
        assertThat(charges("shopper")).containsExactly("04-16 59.80");
        assertThat(status("Order", "cart")).isEqualTo("shipped");
    }

    @Test
    void aPurchaseThatWaitedForItsPaymentGetsItsLicenceAndPaysTheCreator() {
        assertThat(charges(address("buyer"))).containsExactly("04-16 20.00");
        assertThat(status("License", "licence")).isEqualTo("active");
        assertThat(status("Payout", "licence")).isEqualTo("paid");
    }

    @Test
    void everyInvoiceIsPaidAndTheMoneyAtStripeEqualsTheInvoicesAndTheOrders() {
        var invoices = examples.rows("Invoice");
        var booked =
                invoices.stream().map(ExamplesUpgradeTest::amount).reduce(new BigDecimal("79.80"), BigDecimal::add);

        assertThat(invoices).map(invoice -> invoice.get("status").asText()).containsOnly("paid");
        assertThat(examples.stripe().intents())
                .allMatch(intent -> intent.refunds().isEmpty());
        assertThat(collected().map(Intent::amount).reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo(booked);
    }

    /** Asserts all invoices and charges of an account. A bill is the day of the charge, the invoice and the amount. */
    private static void pays(String account, String... bills) {
        var words = Stream.of(bills).map(bill -> bill.split(" ", -1)).toList();
        assertThat(invoices(account))
                .as("the invoices of %s", account)
                .isEqualTo(words.stream().map(bill -> bill[1] + " " + bill[2]).toList());
        assertThat(charges(account))
                .as("the charges of %s", account)
                .isEqualTo(words.stream().map(bill -> bill[0] + " " + bill[2]).toList());
    }

    private static List<String> invoices(String account) {
        return examples.rows("Invoice").stream()
                .filter(invoice -> invoice.get("account").asText().equals(account))
                .map(invoice -> invoice.get("id").asText().substring(account.length() + 1) + " " + amount(invoice))
                .sorted()
                .toList();
    }

    private static BigDecimal amount(JsonNode invoice) {
        return invoice.get("amount").decimalValue().setScale(2);
    }

    private static List<String> charges(String customer) {
        return collected()
                .filter(intent -> intent.customer().equals(customer))
                .map(intent -> intent.decided().toString().substring(5, 10) + " " + intent.amount())
                .toList();
    }

    private static Stream<Intent> collected() {
        return examples.stripe().intents().stream().filter(intent -> intent.declineCode() == null);
    }

    private static String status(String noun, String id) {
        return examples.row(noun, id).get("status").asText();
    }

    private static void signUp(String name) {
        examples.send("Customer.signup", """
                {"id": "%s", "email": "%s"}""", name, address(name));
    }

    private static void subscribe(String name, String plan) {
        signUp(name);
        subscription("created", name, plan);
    }

    private static void subscription(String verb, String name, String plan) {
        examples.send("Subscription." + verb, """
                {"id": "%1$s-%3$s", "account": "%2$s", "customer": {"id": "%1$s", "email": "%2$s"}, "plan": "%3$s", "amount": 1}""", name, address(name), plan);
    }

    private static void refer(String name, String friend) {
        examples.send("User.referred.by.User", """
                {"referrer": {"id": "%s", "account": "%s"}, "referred": {"id": "%s", "account": "%s"}}""", name, address(name), friend, address(friend));
    }

    private static void saasCalls(int count) {
        examples.given(count, "UsageRecord", """
                {"account": "%s", "timestamp": "%s", "units": 1}""", address("heavy"), examples.now());
    }

    private static void apiCalls(int count) {
        examples.given(count, "Usage", """
                {"account": "%s", "timestamp": "%s", "units": 1}""", address("api"), examples.now());
    }

    private static void read(String name) {
        examples.send("Person.subscribes", """
                {"email": "%s", "subscription": "paid"}""", address(name));
        examples.pay(readership(name));
    }

    private static String address(String name) {
        return name + "@example.com";
    }

    private static String readership(String name) {
        return "newsletter-" + UUID.nameUUIDFromBytes(address(name).getBytes(UTF_8));
    }

    private static void until(String day) {
        examples.advanceTo(day(day));
    }

    private static Instant day(String day) {
        return Instant.parse("2100-" + day + "T00:00:00Z");
    }
}
