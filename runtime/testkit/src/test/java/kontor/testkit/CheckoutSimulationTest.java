package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.State;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;
import kontor.virtual.VirtualStripe;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Requests, charges, credit notes, cancellations and customers race on one order and one invoice, while the node and Stripe fail. */
class CheckoutSimulationTest {
    private static final Model MODEL = RehearsalModel.model(List.of(BuiltIn.class));
    private static final String ORDER = "order";
    private static final String INVOICE = "ada:2026-11";
    private static final int ACTIONS = 24;

    @Test
    @Simulator
    void nobodyPaysTwiceAndAllMoneyIsBookedAndReportedOnce() {
        Seeds.first(40, 405108398, 1125907949, 1986909081).forEach(seed -> new Race(seed, true).play());
    }

    @Test
    void aSessionThatStaysPayableIsNoticed() {
        assertThatThrownBy(() -> LongStream.range(0, 40).forEach(seed -> new Race(seed, false).play()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ways to take the money");
    }

    private static final class Race {
        private final DefaultAnswers answers = new DefaultAnswers();
        private final VirtualStripe stripe = answers.stripeAccount();
        private final MemoryStore store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
        private final Dice dice;
        private final SplittableRandom random;
        private final VirtualNode node;
        private final boolean expiresSessions;
        private long mostWays;
        private int sent;

        Race(long seed, boolean expiresSessions) {
            this.expiresSessions = expiresSessions;
            dice = new Dice(seed);
            random = dice.random();
            node = new VirtualNode(
                    VirtualNode.Shape.STANDARD, MODEL, store, this::call, dice, Witness.NONE, Rehearsal.START);
        }

        private JsonNode call(Witness.Call call) throws IOException {
            if (!expiresSessions && call.operation().equals(StripeCheckout.EXPIRE)) {
                return Json.of(
                        new StripeCheckout.Session(call.request().asText(), State.EXPIRED, null, node.now(), null));
            }
            mayFail();
            var answer = answers.to(call, node.now());
            for (var id : List.of(ORDER, INVOICE)) {
                mostWays = Math.max(mostWays, payable(id).count() + taken(id).count());
            }
            mayFail();
            return answer;
        }

        private void mayFail() throws IOException {
            if (!dice.calmly() && random.nextInt(15) == 0) {
                throw new IOException("no answer");
            }
        }

        private Stream<StripeCheckout.Session> payable(String id) {
            return stripe.sessions(id, node.now()).stream().filter(session -> session.state() == State.OPEN);
        }

        private Stream<VirtualStripe.Intent> taken(String id) {
            return stripe.intents().stream()
                    .filter(intent -> id.equals(intent.purpose()) && intent.state(node.now()) != State.FAILED);
        }

        void play() {
            send($.Invoice.create, new Invoice.Create("ada", money("90"), items("90"), "2026-11"));
            node.advance(minutes(30));
            for (int i = 0; i < ACTIONS; i++) {
                stripe.setDefault("ada", random.nextInt(3) == 0 ? anyMethod() : null);
                act(random.nextBoolean() ? ORDER : INVOICE);
                switch (random.nextInt(10)) {
                    case 0 -> node.advance(hours(random.nextInt(150)));
                    case 1, 2 -> node.advance(minutes(2));
                    default -> node.work(random.nextInt(60));
                }
            }
            dice.calm();
            node.advance(days(12));
            assertThat(mostWays).as("ways to take the money at one time").isLessThan(2);
            assertThat(store.everyRun())
                    .filteredOn(run -> run.state() != RunState.COMPLETED && run.state() != RunState.REFUSED)
                    .isEmpty();
            check(ORDER);
            check(INVOICE);
            checkInvoice();
        }

        private VirtualStripe.@Nullable Method anyMethod() {
            return TestPaymentMethod.values()[random.nextInt(TestPaymentMethod.values().length)].atStripe();
        }

        private void act(String id) {
            var amount = money(random.nextInt(5) == 0 ? "40" : "30");
            var request = (id.equals(ORDER) ? Request.forOrder(id, "ada", amount) : Request.forInvoice(id))
                    .until(node.now().plus(days(3)));
            switch (random.nextInt(13)) {
                case 0, 1 -> send($.CheckoutLink.request, request);
                case 2, 3 ->
                    send(
                            $.CheckoutLink.request,
                            request.savingMethod().tryingSavedMethod(CheckoutLink.Presence.ABSENT));
                case 4 -> send($.Payment.charge, new Payment.Charge(INVOICE));
                case 5 -> send($.Payment.process, new Payment.Process(ORDER, "ada", amount));
                case 6 -> send($.Invoice.credit, new Invoice.Credit(INVOICE, items("30")));
                case 7 -> send($.CheckoutLink.cancel, new CheckoutLink.Cancel(id));
                case 8 -> send($.CheckoutLink.advance, CheckoutLink.Advance.of(id, CheckoutLink.Reason.LOOK));
                case 9 -> send($.CheckoutLink.advance, CheckoutLink.Advance.of(id, CheckoutLink.Reason.VISIT));
                default -> {
                    // A customer can know only a session that the link has stored.
                    var session =
                            find($.CheckoutLink, id).map(link -> link.progress().session());
                    if (session.isPresent() && anyMethod() instanceof VirtualStripe.Method method) {
                        stripe.submit(session.get(), method, node.now());
                    }
                }
            }
        }

        private void check(String id) {
            var taken = taken(id).toList();
            var booked = find($.Payment, id)
                    .filter(payment -> payment.status() != Payment.Status.DECLINED)
                    .filter(payment -> payment.amount().signum() > 0);
            assertThat(booked.stream().map(payment -> payment.status() + payment.intent() + payment.amount()))
                    .as(id)
                    .isEqualTo(taken.stream()
                            .map(intent -> "SUCCEEDED" + intent.id() + intent.amount())
                            .toList());
            assertThat(store.everyMessage())
                    .filteredOn(message -> id.equals(message.subject())
                            && message.type().matches("Payment.(succeeded|unexpected)")
                            && message.data().path("amount").asInt() > 0)
                    .hasSameSizeAs(taken);
            find($.CheckoutLink, id).ifPresent(link -> {
                assertThat(link.status().isClosed() && link.progress().nextPoll() == null)
                        .as("%s is closed", link)
                        .isTrue();
                assertThat(booked.isEmpty()
                                || link.isPaid()
                                || (id.equals(ORDER) && link.status() == CheckoutLink.Status.CANCELLED))
                        .as("%s shows its money", link)
                        .isTrue();
            });
        }

        private void checkInvoice() {
            var invoice = find($.Invoice, INVOICE).orElseThrow();
            var toRefund = join(store.ids("Invoice", Filter.EVERY, null, 100)).stream()
                    .flatMap(id -> find($.Invoice, id).stream())
                    .filter(note -> note.corrects() != null && note.status() == Invoice.Status.OPEN)
                    .map(note -> note.amount().negate())
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
            taken(INVOICE).forEach(intent -> {
                assertThat(invoice.status()).isEqualTo(Invoice.Status.PAID);
                assertThat(intent.amount())
                        .isBetween(
                                invoice.amountAfterCredits(),
                                invoice.amountAfterCredits().add(toRefund));
            });
        }

        private static List<Invoice.Item> items(String amount) {
            return List.of(new Invoice.Item("Plan", money(amount), null));
        }

        private <E> Optional<E> find(Noun<E> noun, String id) {
            return join(store.entity(noun.name(), id)).map(entity -> Json.as(entity.state(), noun.type()));
        }

        private <P> void send(Verb<P> verb, P payload) {
            node.submit(Admission.admitInternal(
                    MODEL,
                    new Admission.Inbound(
                            "m" + sent++, Message.EVENTS, verb.name(), null, node.now(), Json.of(payload), "", null)));
        }
    }
}
