package kontor.connectors.money;

import static kontor.connectors.money.StripeLedger.CUSTOMER;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.connectors.money.StripeLedger.Fault;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.testkit.virtual.Chance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Money moves only on knowledge, and a 429 only postpones it. */
class BusyStripeTest {
    private static final Payment.Process ORDER = new Payment.Process("o", CUSTOMER, money("30"));

    private final Map<Integer, Fault> faults = new HashMap<>();
    private final StripeLedger stripe = new StripeLedger(this::now, this::fault, _ -> {});
    private final Books books =
            new Books(new StripeConnector(new StripeSettings("sk_test", stripe.start(), minutes(1))), Chance.NONE);
    private int requests;

    @AfterEach
    void stop() {
        stripe.close();
    }

    private Instant now() {
        return books.node.now();
    }

    private Fault fault() {
        return faults.getOrDefault(requests++, Fault.NONE);
    }

    @ParameterizedTest
    @CsvSource({"0, TOO_MANY_REQUESTS", "1, TOO_MANY_REQUESTS", "0, UNAVAILABLE", "1, UNAVAILABLE"})
    void anOrderThatARestoreHasLostIsNotChargedAgainWhicheverRequestFails(int request, Fault fault) {
        stripe.pay(3_000, StripeLedger.Method.CARD, Json.object().put("kontor_for", "payment:o"));
        faults.put(request, fault);

        books.send($.Payment.process, ORDER);
        books.node.advance(hours(1));

        assertThat(stripe.all("payment_intent")).hasSize(1);
        assertThat(books.all($.Payment)).map(Payment::status).containsExactly(Payment.Status.SUCCEEDED);
    }

    @Test
    void fortyRefusalsUseUpNoneOfTheTenAttempts() {
        IntStream.range(2, 42).forEach(request -> faults.put(request, Fault.TOO_MANY_REQUESTS));

        books.send($.Payment.process, ORDER);
        books.node.advance(hours(1));

        assertThat(stripe.all("payment_intent")).hasSize(1);
        assertThat(books.runs()).allMatch(run -> run.state() == RunState.COMPLETED && run.attempts() <= 1);
    }

    @Test
    void aRefundThatStaffHaveMadeWhileItWaitedIsNotMadeAgain() {
        books.send($.Payment.process, ORDER);
        books.node.awaitIdle();
        // The first two requests read the balance.
        faults.put(requests + 2, Fault.TOO_MANY_REQUESTS);
        books.send($.Refund.process, new Refund.Process("r", "o", money("10")));
        books.node.awaitIdle();

        stripe.refund(stripe.all("payment_intent").getFirst(), 1_000, Json.object());
        books.node.advance(days(4));

        assertThat(stripe.all("refund")).hasSize(1);
        assertThat(books.all($.Refund))
                .map(Refund::status)
                .containsExactlyInAnyOrder(Refund.Status.REFUSED, Refund.Status.SUCCEEDED);
    }
}
