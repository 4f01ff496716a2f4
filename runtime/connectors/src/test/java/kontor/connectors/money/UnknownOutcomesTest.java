package kontor.connectors.money;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import kontor.connectors.shippo.ShippoConnector;
import kontor.connectors.shippo.ShippoSettings;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.api.ShippoApi.Address;
import kontor.sdk.api.ShippoApi.Parcel;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Task;
import kontor.sdk.words.Index;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Point;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An unknown outcome is never settled by paying again: runs in virtual time, through the real connectors. */
@Tag("when-connectors-changes")
class UnknownOutcomesTest {
    private static final Instant START = Instant.parse("2026-11-02T09:00:00Z");
    private static final BigDecimal TEN = new BigDecimal("10.00");
    private static final Payment.Process ORDER = new Payment.Process("order-1", "cus_1", TEN);
    private static final Model MODEL = new BusinessCode(
                    ServiceLoader.load(Index.class).stream()
                            .map(ServiceLoader.Provider::get)
                            .toList(),
                    List.of(Spender.class, BuiltIn.class),
                    _ -> null)
            .model();

    /** The calls that create something at Stripe. */
    enum Creation {
        CHARGE,
        REFUND,
        TRANSFER,
        ACCOUNT
    }

    /** Spends as the outcome of a task says; the reason says what it does before. */
    static final class Spender implements Business {
        final Rule spend = on($.Task.completed, task -> {
            if ("sleep".equals(task.reason())) {
                sleep(hours(1));
            } else if ("undo".equals(task.reason())) {
                undo(() -> {});
            }
            var here = new Address("Acme", "Lager 1", "Hamburg", null, "20095", "DE");
            var parcel = new Parcel(BigDecimal.ONE, "10x10x10");
            switch (task.outcome()) {
                case "CHARGE" -> api.stripe.createPaymentIntent(TEN, "cus_1");
                case "NUMBERED" -> api.stripe.createPaymentIntent(new NewPaymentIntent(TEN, "eur", "cus_1", newId()));
                case "REFUND" -> api.stripe.refund("pi_0", TEN);
                case "TRANSFER" -> api.stripe.transfer(TEN, "acct_1");
                case "SHARE" -> api.stripe.transfer(TEN, "acct_1", "pi_0");
                case "ACCOUNT" -> api.stripe.createConnectedAccount("eve@example.com", "express");
                case "ORDER" -> send($.Payment.process, ORDER);
                default ->
                    api.shippo.createShipment(
                            here, here, Collections.nCopies(Integer.parseInt(task.outcome()), parcel));
            }
        });
    }

    private final FakeStripe stripe = new FakeStripe(this::now);
    private final FakeShippo shippo = new FakeShippo(this::now);
    private final Connector labels = new ShippoConnector(new ShippoSettings("token", shippo.start(), minutes(1)));
    private Connector payments = new StripeConnector(new StripeSettings("sk_test", stripe.start(), minutes(1)));
    private Store store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
    private Point.@Nullable Kind crashAt;
    private VirtualNode node = start(START);
    private String run = "";
    private int messages;

    @AfterEach
    void stop() {
        stripe.close();
        shippo.close();
    }

    private Instant now() {
        return node.now();
    }

    private VirtualNode start(Instant now) {
        var chance = new Chance() {
            @Override
            public Fate fate(Point point) {
                if (point.kind() != crashAt) {
                    return Fate.GOES_ON;
                }
                crashAt = null;
                return Fate.NODE_DIES;
            }
        };
        return new VirtualNode(VirtualNode.Shape.STANDARD, MODEL, store, this::call, chance, Witness.NONE, now);
    }

    private JsonNode call(Witness.Call call) throws Exception {
        return (call.connector().equals("stripe") ? payments : labels)
                .call(call.operation(), call.request(), call.key());
    }

    /** Submits a message. If the node is to crash, it is left as the crash leaves it. */
    private void submit(String type, Object payload) {
        node.awaitIdle();
        var id = "m" + messages++;
        node.submit(Admission.admit(
                MODEL, new Admission.Inbound(id, Message.EVENTS, type, null, now(), Json.of(payload), "", null)));
        run = Ids.run(Message.EVENTS, id, MODEL.rulesFor(type).getFirst().name(), "", now());
        if (crashAt == null) {
            node.awaitIdle();
        }
        for (int steps = 0; crashAt != null; steps++) {
            assertThat(steps).isLessThan(10_000);
            node.work(1);
        }
    }

    private void spend(Object what, @Nullable String before) {
        submit("Task.completed", new Task.Completed("t", what.toString(), before));
    }

    private void order() {
        submit("Payment.process", ORDER);
    }

    private void startAfter(Duration pause) {
        node = start(now().plus(pause));
        node.awaitIdle();
    }

    private void retry() {
        node.operate(run, Operation.RETRY);
        node.awaitIdle();
    }

    private RunRecord run() {
        return store.parked(run).toCompletableFuture().join().orElseThrow().run();
    }

    private String status(String noun, String id) {
        return Json.of(store.entity(noun, id)
                        .toCompletableFuture()
                        .join()
                        .orElseThrow()
                        .state())
                .path("status")
                .asText();
    }

    private void assertGivesUp() {
        node.advance(hours(1));
        assertThat(run().state()).isEqualTo(RunState.FAILED);
        assertThat(Objects.requireNonNull(run().error()).detail()).contains("the outcome is unknown");
    }

    private void assertMadeOnce() {
        assertThat(run().state()).as("%s", run().error()).isEqualTo(RunState.COMPLETED);
        stripe.reconcile();
        assertThat(stripe.made()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void whatStripeCompletesAfterItsErrorIsFound(Creation what) {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        spend(what, null);
        node.advance(minutes(1));
        stripe.reconcile();
        node.advance(hours(1));

        assertMadeOnce();
    }

    @ParameterizedTest
    @EnumSource
    void eachRetryOfAFailedRunAllowsOneNewKey(Creation what) {
        stripe.fates.addAll(List.of(FakeStripe.Fate.FAILS, FakeStripe.Fate.DEPENDENCY_FAILS));
        spend(what, null);
        // This one only shortens the pause.
        retry();
        assertGivesUp();
        assertThat(stripe.begun).hasSize(1);

        retry();
        assertGivesUp();
        assertThat(stripe.begun).hasSize(2);

        retry();
        var key = stripe.begun.getFirst();
        assertThat(stripe.begun).containsExactly(key, key + "~2", key + "~3");
        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
    }

    @ParameterizedTest
    @EnumSource
    void aRetryLooksBeforeItPays(Creation what) {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        spend(what, null);
        assertGivesUp();
        stripe.reconcile();
        stripe.listingsFail = true;
        retry();
        node.advance(minutes(1));
        stripe.listingsFail = false;
        node.advance(hours(1));

        assertMadeOnce();
    }

    private void chargeOfKronorIs(String status, boolean isConverted) {
        stripe.charge =
                """
                {"object":"charge","status":"%s","amount":10000,"currency":"sek","balance_transaction":%s}""".formatted(status, isConverted ? "{\"id\":\"txn_1\",\"amount\":900,\"currency\":\"eur\"}" : "null");
    }

    @ParameterizedTest
    @CsvSource({"succeeded, false, 2", "pending, true, 72"})
    void aShareWaitsForItsPaymentWithoutUsingUpAttempts(String status, boolean isConverted, int hours) {
        chargeOfKronorIs(status, isConverted);
        spend("SHARE", null);
        node.advance(hours(hours));
        assertThat(stripe.begun).isEmpty();
        assertThat(Objects.requireNonNull(run().error()).code()).isEqualTo("KON-4233");

        stripe.charge = null;
        retry();
        chargeOfKronorIs("succeeded", true);
        startAfter(minutes(1));
        node.advance(minutes(1));

        assertMadeOnce();
        assertThat(stripe.objects.getFirst().toString()).contains("\"amount\":90,\"currency\":\"eur\"");
    }

    @ParameterizedTest
    @CsvSource({"failed, 1, has failed", "pending, 31, after 30 days"})
    void aShareOfADebitThatNeverArrivesFailsItsRun(String status, int days, String reason) {
        chargeOfKronorIs("pending", true);
        spend("SHARE", null);
        chargeOfKronorIs(status, true);
        startAfter(days(days));
        node.advance(hours(1));

        assertThat(run().state()).isEqualTo(RunState.FAILED);
        assertThat(Objects.requireNonNull(run().error()).detail()).contains(reason);
        assertThat(stripe.begun).isEmpty();
    }

    @Test
    void anAccountOfANewPlatformIsMadeOnceThroughErrorsAndLostAnswers() {
        stripe.isNewPlatform = true;
        stripe.fates.addAll(List.of(FakeStripe.Fate.FAILS, FakeStripe.Fate.FAILS));
        stripe.listingsFail = true;
        spend(Creation.ACCOUNT, null);
        stripe.answersAreLost = true;
        node.advance(minutes(1));
        stripe.answersAreLost = false;
        node.advance(hours(1));

        assertMadeOnce();
        assertThat(stripe.begun).hasSize(3).containsOnly(stripe.begun.getFirst());
    }

    @Test
    void anAccountOfANewPlatformIsFoundWeeksAfterACrash() {
        stripe.isNewPlatform = true;
        crashAt = Point.Kind.AFTER_CALL;
        spend(Creation.ACCOUNT, null);
        stripe.bury(150);
        // The first version would now make a second one.
        stripe.allowsFirstVersion = true;
        startAfter(days(40));

        assertMadeOnce();
    }

    @Test
    void aRetryIsNoLicenceToPayAfterAnErrorThatComesLater() {
        stripe.keyIsRevoked = true;
        spend(Creation.TRANSFER, null);
        node.advance(hours(1));
        stripe.keyIsRevoked = false;
        stripe.fates.add(FakeStripe.Fate.FAILS);
        retry();

        assertGivesUp();
        assertThat(stripe.begun).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aStartDaysAfterACrashFindsWhatWasMadeHoweverMuchCameSince(Creation what) {
        crashAt = Point.Kind.AFTER_CALL;
        spend(what, null);
        stripe.bury(1_100);
        startAfter(days(3));

        assertMadeOnce();
    }

    @Test
    void aStartDaysAfterACrashMakesWhatWasNeverSent() {
        crashAt = Point.Kind.BEFORE_CALL;
        spend(Creation.CHARGE, null);
        startAfter(days(3));

        assertMadeOnce();
    }

    @Test
    void aKeyThatExpiredAfterAnErrorIsNotUsedAgain() {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        spend(Creation.CHARGE, null);
        startAfter(days(3));
        assertGivesUp();
        assertThat(stripe.begun).hasSize(1);

        retry();
        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHARGE", "NUMBERED", "TRANSFER"})
    void theRetryOfACompensatedRunFindsWhatItsFirstPassHasCaused(String what) {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        spend(what, "undo");
        assertGivesUp();
        stripe.listingsFail = true;
        retry();
        assertGivesUp();
        stripe.listingsFail = false;
        stripe.reconcile();
        retry();

        assertMadeOnce();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHARGE", "REFUND", "TRANSFER", "ACCOUNT", "ORDER"})
    void aRunThatIsRestoredFromBeforeItsPaymentDoesNotPayAgain(String what) {
        spend(what, "sleep");
        node.advance(hours(2));

        store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
        node = start(START);
        messages = 0;
        spend(what, "sleep");
        startAfter(days(3));
        node.advance(hours(1));

        assertMadeOnce();
    }

    @Test
    void anOrderAndItsRefundThatARestoreHasLostAreFoundWhenTheyComeAgain() {
        for (int life = 0; life < 2; life++) {
            store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
            startAfter(days(2));
            order();
            submit("Refund.process", new Refund.Process("return-1", "order-1", BigDecimal.ONE));

            assertThat(List.of(status("Payment", "order-1"), status("Refund", "return-1")))
                    .containsOnly("succeeded");
            assertThat(stripe.made()).isEqualTo(2);
        }
    }

    @Test
    void aPaymentThatAnotherStoreHasMadeIsReusedWithAWarning() {
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        var logger = (Logger) LoggerFactory.getLogger("kontor.connectors.stripe.Payments");
        logger.addAppender(log);
        for (int life = 0; life < 2; life++) {
            store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
            startAfter(days(2));
            order();
        }
        logger.detachAppender(log);

        assertThat(log.list)
                .anyMatch(line ->
                        line.getFormattedMessage().startsWith("KON-4238 nothing was charged for payment:order-1"));
    }

    private void change(String what) {
        switch (what) {
            case "no card" -> stripe.card = null;
            case "another card" -> stripe.card = "pm_2";
            case "no customer" -> stripe.customerIsDeleted = true;
            case "revoked key" -> stripe.keyIsRevoked = true;
            default -> payments = new StripeConnector(null);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no card", "another card", "no customer", "revoked key", "no key"})
    void aPaymentInDoubtStaysDueWhateverIsRefusedLater(String change) {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        order();
        change(change);
        assertGivesUp();
        order();

        assertThat(Objects.requireNonNull(run().error()).detail()).contains("is not known yet");
        assertThat(status("Payment", "order-1")).isEqualTo("due");
        assertThat(stripe.begun).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no card", "another card", "no customer"})
    void aPaymentWhoseAnswerWasLostSucceedsWhateverBecameOfItsCustomer(String change) {
        stripe.answersAreLost = true;
        order();
        change(change);
        node.advance(minutes(1));

        assertMadeOnce();
        assertThat(status("Payment", "order-1")).isEqualTo("succeeded");
    }

    @Test
    void aRetryLetsTheRefusalOfAPaymentInDoubtStand() {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        order();
        change("no card");
        assertGivesUp();
        retry();

        assertThat(status("Payment", "order-1")).isEqualTo("declined");
    }

    @Test
    void aRefusalIsNoDoubt() {
        change("no card");
        spend(Creation.CHARGE, null);
        node.advance(hours(1));
        assertThat(Objects.requireNonNull(run().error()).code()).isEqualTo("KON-4214");

        change("another card");
        stripe.fates.add(FakeStripe.Fate.REFUSED);
        retry();
        assertThat(Objects.requireNonNull(run().error()).code()).isEqualTo("KON-4220");

        retry();
        assertMadeOnce();
    }

    @ParameterizedTest
    @CsvSource({"SLOW, 1", "TIMES_OUT, 1", "SLOW, 3"})
    void aLabelThatIsListedLateIsNotBoughtAgain(FakeShippo.Fate fate, int parcels) {
        shippo.fates.addAll(Collections.nCopies(parcels / 2, FakeShippo.Fate.DONE));
        shippo.fates.add(fate);
        spend(parcels, null);
        node.advance(minutes(3));
        shippo.finish();
        shippo.bury(450);
        node.advance(hours(1));

        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
        assertThat(shippo.bought()).isEqualTo(parcels);
    }

    @Test
    void onlyARetryBuysALabelThatIsNeverListed() {
        shippo.fates.add(FakeShippo.Fate.SLOW);
        spend(1, "undo");
        node.advance(minutes(1));
        shippo.keyIsRevoked = true;
        assertGivesUp();
        assertThat(shippo.bought()).isEqualTo(1);

        shippo.keyIsRevoked = false;
        retry();
        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
        assertThat(shippo.bought()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"LIMITED", "QUEUED_IN_VAIN"})
    void aPurchaseThatIsKnownToHaveFailedIsRepeated(FakeShippo.Fate fate) {
        shippo.fates.add(fate);
        spend(1, null);
        node.advance(seconds(10));

        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
        assertThat(shippo.bought()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_CALL", "AFTER_CALL"})
    void afterACrashAPurchaseIsGivenTimeToShow(Point.Kind where) {
        shippo.fates.add(where == Point.Kind.AFTER_CALL ? FakeShippo.Fate.SLOW : FakeShippo.Fate.DONE);
        crashAt = where;
        spend(1, null);
        startAfter(seconds(5));
        node.advance(minutes(1));
        shippo.finish();
        node.advance(hours(1));

        assertThat(run().state()).isEqualTo(RunState.COMPLETED);
        assertThat(shippo.bought()).isEqualTo(1);
    }
}
