package kontor.connectors.money;

import static kontor.connectors.money.StripeLedger.CUSTOMER;
import static kontor.connectors.money.StripeLedger.has;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.connectors.money.StripeLedger.Fault;
import kontor.connectors.money.StripeLedger.Method;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Noun;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.simulation.Dice;
import org.junit.jupiter.api.Test;

/**
 * Rules, customers, banks, staff at Stripe, imports and purges act on two invoices and two orders through the real connector, while the
 * node crashes and any request may get a 429 or a 503.
 */
class BooksSimulationTest {
    private static final String INVOICE = CUSTOMER + ":2026-11";
    private static final String IMPORTED = "4710";
    private static final String ORDER = "order";
    /** An order whose payment a restore has lost. */
    private static final String RESTORED = "restored";

    private static final List<String> INVOICES = List.of(INVOICE, IMPORTED);
    private static final int ACTIONS = 40;
    private static final long TOTAL = 9_000;

    @Test
    @Simulator
    void theMoneyAtStripeEqualsTheBooksAndNobodyPaysOrIsRefundedTwice() {
        Seeds.first(20).forEach(seed -> {
            var life = new Life(seed);
            try (var _ = life.stripe) {
                life.play();
            }
        });
    }

    private static final class Life {
        private final Dice dice;
        private final SplittableRandom random;
        private final int faultsIn100;
        private final StripeLedger stripe;
        private final Books books;
        private final List<String> wrong = new ArrayList<>();
        private final Map<String, Invoice> notes = new HashMap<>();

        /** The orders and invoices that were deleted as a whole, and which Kontor has therefore forgotten. */
        private final Set<String> forgotten = new HashSet<>();

        /** The intents whose dispute was lost before their invoice was opened again. */
        private final Set<JsonNode> forfeited = new HashSet<>();

        Life(long seed) {
            dice = new Dice(seed);
            random = dice.random();
            faultsIn100 = random.nextInt(30);
            stripe = new StripeLedger(() -> this.books().node.now(), this::fault, this::judge);
            var settings = new StripeSettings("sk_test", stripe.start(), minutes(1));
            books = new Books(new StripeConnector(settings, () -> "https://shop.invalid"), dice);
        }

        private Books books() {
            return books;
        }

        private Fault fault() {
            return dice.calmly() || random.nextInt(100) >= faultsIn100 ? Fault.NONE : any(List.of(Fault.values()));
        }

        private <T> T any(List<T> some) {
            return some.get(random.nextInt(some.size()));
        }

        private <T> Optional<T> anyOf(Stream<T> some) {
            return Optional.of(some.toList()).filter(all -> !all.isEmpty()).map(this::any);
        }

        void play() {
            begin();
            for (int i = 0; i < ACTIONS; i++) {
                stripe.savedMethod =
                        any(List.of(Method.CARD, Method.CARD, Method.DECLINED, Method.DEBIT, Method.FAILING_DEBIT));
                var id = any(List.of(INVOICE, INVOICE, INVOICE, IMPORTED, ORDER, RESTORED));
                if (!forgotten.contains(id)) {
                    act(id);
                }
                switch (random.nextInt(10)) {
                    case 0 -> books.node.advance(hours(random.nextInt(90)));
                    case 1, 2, 3, 4, 5 -> books.node.advance(minutes(20));
                    default -> books.node.work(random.nextInt(80));
                }
            }
            dice.calm();
            books.node.advance(days(1));
            books.runs().stream()
                    .filter(run -> run.state() == RunState.FAILED)
                    .forEach(run -> books.node.operate(run.id(), Operation.RETRY));
            books.node.advance(days(7));
            check();
        }

        private void begin() {
            books.send($.Invoice.create, new Invoice.Create(CUSTOMER, money("90"), items("90"), "2026-11"));
            books.imported(
                    $.Invoice,
                    new Invoice(IMPORTED, CUSTOMER, money("90.00"), items("90.00"), Invoice.Status.OPEN, "2026-10"));
            var debit = stripe.pay(TOTAL, any(List.of(Method.DEBIT, Method.FAILING_DEBIT)), Json.object());
            books.imported(
                    $.Payment,
                    new Payment(
                            "p-77",
                            CUSTOMER,
                            IMPORTED,
                            null,
                            money("90.00"),
                            Payment.Status.DUE,
                            debit.path("id").asText(),
                            null));
            stripe.pay(3_000, Method.CARD, Json.object().put("kontor_for", "payment:" + RESTORED));
            books.send($.Payment.process, new Payment.Process(RESTORED, CUSTOMER, money("30")));
            books.node.advance(hours(1));
        }

        private void act(String id) {
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> collect(id);
                case 3 -> ask(id);
                case 4 -> payAtStripe(id);
                case 5, 6 -> credit(id);
                case 7, 8, 9 -> refund(id);
                case 10 ->
                    anyOf(succeeded(id).filter(paid -> stripe.kept(paid) >= 1_000))
                            .ifPresent(paid -> stripe.refund(paid, 1_000, Json.object()));
                case 11 -> sendRefundBack();
                case 12 -> dispute(id);
                case 13 -> openAgain(id);
                default -> delete(id);
            }
        }

        private void collect(String id) {
            if (!INVOICES.contains(id)) {
                books.send($.Payment.process, new Payment.Process(id, CUSTOMER, money("30")));
            } else if (id.equals(IMPORTED) && random.nextInt(3) == 0) {
                books.send($.Invoice.create, new Invoice.Create(CUSTOMER, money("90"), items("90"), "2026-10"));
            } else {
                books.send($.Payment.charge, new Payment.Charge(id));
            }
        }

        private void ask(String id) {
            if (!id.equals(RESTORED)) {
                var request = (id.equals(ORDER) ? Request.forOrder(id, CUSTOMER, money("30")) : Request.forInvoice(id))
                        .until(books.node.now().plus(days(2)));
                books.send(
                        $.CheckoutLink.request,
                        random.nextBoolean() ? request : request.tryingSavedMethod(CheckoutLink.Presence.ABSENT));
                books.node.advance(minutes(random.nextInt(20)));
                payAtStripe(id);
            }
        }

        // A customer can know only a session that the link has stored.
        private void payAtStripe(String id) {
            books.find($.CheckoutLink, id)
                    .map(link -> link.progress().session())
                    .map(stripe::get)
                    .filter(session -> has(session, "status", "open") && random.nextBoolean())
                    .ifPresent(session -> stripe.complete(
                            session, any(List.of(Method.CARD, Method.DEBIT, Method.FAILING_DEBIT, Method.TRANSFER))));
            intents(id)
                    .filter(one -> has(one, "status", "requires_action") && random.nextInt(3) == 0)
                    .forEach(one -> one.put("status", "succeeded").put("late", true));
        }

        private void credit(String id) {
            if (INVOICES.contains(id)) {
                books.send($.Invoice.credit, new Invoice.Credit(id, items("10")));
            }
        }

        private void refund(String id) {
            if (INVOICES.contains(id)) {
                anyOf(openNotes(id))
                        .ifPresent(note -> books.send(
                                $.Refund.process,
                                new Refund.Process(note.id(), id, note.amount().negate())));
            } else {
                books.send($.Refund.process, new Refund.Process(id + "-" + random.nextInt(4), id, money("10")));
            }
        }

        // A bank sends a refund back within 30 days.
        private void sendRefundBack() {
            long since = books.node.now().minus(days(30)).getEpochSecond();
            anyOf(stripe.all("refund").stream()
                            .filter(one -> one.path("created").asLong() > since
                                    && sumOfDisputes(stripe.get(
                                                    one.path("payment_intent").asText()))
                                            == 0))
                    .ifPresent(refund -> refund.put("status", "failed").remove("until"));
        }

        private long sumOfDisputes(JsonNode intent) {
            return stripe.sum("dispute", intent, ".*");
        }

        private void dispute(String id) {
            anyOf(succeeded(id).filter(paid -> stripe.kept(paid) > 0 && sumOfDisputes(paid) == 0))
                    .ifPresent(paid -> {
                        var dispute = stripe.dispute(paid, any(List.of("lost", "lost", "won", "needs_response")));
                        if (random.nextBoolean()) {
                            books.send(
                                    $.PaymentDispute.check,
                                    new PaymentDispute.Check(dispute.path("id").asText()));
                        }
                    });
        }

        private void openAgain(String id) {
            var lost = succeeded(id)
                    .filter(paid -> stripe.sum("dispute", paid, "lost") > 0)
                    .map(paid -> paid.path("id"))
                    .toList();
            boolean isAtRest = books.node.isIdle()
                    && books.runs().stream().allMatch(run -> run.state().ended() || run.state() == RunState.SLEEPING);
            if (INVOICES.contains(id)
                    && isAtRest
                    && lost.stream().noneMatch(this::isPending)
                    && !lost.isEmpty()
                    && lost.size() == succeeded(id).count()) {
                forfeited.addAll(lost);
                books.edit($.Invoice, id, Json.object().put("status", "open"));
                books.node.advance(minutes(5));
                books.send($.Payment.charge, new Payment.Charge(id));
            }
        }

        // The invoice of a pending payment is still open. It becomes paid before Kontor reports the dispute.
        private boolean isPending(JsonNode intent) {
            return books.all($.Payment).stream()
                    .anyMatch(one -> one.status() == Payment.Status.DUE
                            && intent.asText().equals(one.intent()));
        }

        // The orders and invoices themselves go rarely, or most lives would end early.
        private void delete(String id) {
            rememberNotes();
            boolean wasKnown = exists(id);
            Noun<?> part = any(List.of($.Refund, $.CheckoutLink, $.PaymentDispute));
            try {
                switch (random.nextInt(8)) {
                    case 0 -> books.purge($.Payment, Json.object().put("id", id));
                    case 1 ->
                        books.purge(
                                $.Invoice,
                                Json.object()
                                        .set(
                                                "id",
                                                Json.object()
                                                        .set(
                                                                "$in",
                                                                Json.of(Stream.concat(
                                                                                Stream.of(id),
                                                                                notesOf(id)
                                                                                        .map(Invoice::id))
                                                                        .toList()))));
                    case 2, 3 -> books.purge($.Invoice, Json.object().put("corrects", id));
                    case 4, 5 -> books.expire(part, hours(1));
                    default -> books.purge(part, Json.object());
                }
            } catch (KontorException e) {
                // The job tries again after a crash, and so may a later action.
                assertThat(e.code()).isEqualTo(Code.NODE_UNAVAILABLE.id());
            }
            books.node.advance(minutes(2));
            if (wasKnown && !exists(id)) {
                forgotten.add(id);
            }
        }

        private boolean exists(String id) {
            return (INVOICES.contains(id) ? books.find($.Invoice, id) : books.find($.Payment, id)).isPresent();
        }

        // --- what must hold

        private static String subjectOf(JsonNode intent) {
            return intent.at("/metadata/kontor_for")
                    .asText("payment:" + IMPORTED)
                    .replace("payment:", "");
        }

        private Stream<ObjectNode> intents(String id) {
            return stripe.all("payment_intent").stream()
                    .filter(intent -> subjectOf(intent).equals(id));
        }

        private Stream<ObjectNode> succeeded(String id) {
            return intents(id).filter(intent -> has(intent, "status", "succeeded"));
        }

        /** Judges a movement of money when it happens. A transfer may arrive after Kontor has given up on it. */
        private void judge(ObjectNode moved) {
            if (has(moved, "object", "payment_intent")) {
                var id = subjectOf(moved);
                if (intents(id)
                        .anyMatch(other -> !other.equals(moved)
                                && has(other, "status", "succeeded|processing")
                                && !other.has("late")
                                && !forfeited.contains(other.path("id"))
                                && stripe.sum("dispute", other, "lost") == 0)) {
                    wrong.add("paid twice: " + id);
                }
            } else if (moved.path("metadata").has("kontor_for")) {
                judgeRefund(moved, stripe.get(moved.path("payment_intent").asText()));
            }
        }

        private void judgeRefund(ObjectNode refund, ObjectNode paid) {
            var purpose = refund.at("/metadata/kontor_for");
            var id = subjectOf(paid);
            long given = stripe.all("refund").stream()
                    .filter(one -> one.at("/metadata/kontor_for").equals(purpose) && !has(one, "status", "failed"))
                    .count();
            if (given > 1 || (INVOICES.contains(id) && stripe.kept(paid) < TOTAL - credited(id))) {
                wrong.add("refunded twice: " + purpose);
            }
        }

        private void rememberNotes() {
            books.all($.Invoice).stream()
                    .filter(one -> one.corrects() != null)
                    .forEach(note -> notes.put(note.id(), note));
        }

        private long credited(String id) {
            rememberNotes();
            return -cents(notes.values().stream()
                    .filter(note -> id.equals(note.corrects()))
                    .map(Invoice::amount));
        }

        private Stream<Invoice> notesOf(String id) {
            return books.all($.Invoice).stream().filter(note -> id.equals(note.corrects()));
        }

        private Stream<Invoice> openNotes(String id) {
            return notesOf(id).filter(note -> note.status() == Invoice.Status.OPEN);
        }

        private static long cents(Stream<BigDecimal> amounts) {
            return amounts.mapToLong(amount -> amount.movePointRight(2).longValueExact())
                    .sum();
        }

        private void expect(boolean holds, String otherwise) {
            if (!holds) {
                wrong.add(otherwise);
            }
        }

        private void check() {
            books.runs()
                    .forEach(run -> expect(
                            run.state() == RunState.COMPLETED || run.state() == RunState.REFUSED,
                            "unfinished: " + run.rule() + " " + run.error()));
            expect(
                    books.all($.Invoice).stream()
                                    .filter(one -> "2026-10".equals(one.period()))
                                    .count()
                            < 2,
                    "period billed twice");
            Stream.of(INVOICE, IMPORTED, ORDER, RESTORED)
                    .filter(id -> !forgotten.contains(id))
                    .flatMap(this::succeeded)
                    .forEach(this::checkBooked);
            books.all($.Payment).stream()
                    .filter(payment -> payment.status() == Payment.Status.SUCCEEDED && payment.intent() != null)
                    .forEach(payment -> expect(
                            has(stripe.get(String.valueOf(payment.intent())), "status", "succeeded"),
                            "booked without money: " + payment));
            INVOICES.forEach(id -> books.find($.Invoice, id).ifPresent(this::checkInvoice));
            assertThat(wrong).isEmpty();
        }

        private void checkBooked(ObjectNode paid) {
            var intent = paid.path("id").asText();
            var rows = books.all($.Payment).stream()
                    .filter(one -> intent.equals(one.intent()) && one.status() == Payment.Status.SUCCEEDED)
                    .toList();
            long refunded = cents(books.all($.Refund).stream()
                    .filter(one -> one.status() == Refund.Status.SUCCEEDED
                            && rows.stream().anyMatch(row -> row.id().equals(one.order())))
                    .map(Refund::amount));
            long lost = cents(books.all($.PaymentDispute).stream()
                    .filter(one -> intent.equals(one.intent()) && one.status() == PaymentDispute.Status.LOST)
                    .map(PaymentDispute::amount));
            long booked = cents(rows.stream().map(Payment::amount)) - refunded - lost;
            expect(
                    booked == stripe.kept(paid),
                    "books differ: %d of %s are booked, and Stripe has %d"
                            .formatted(booked, intent, stripe.kept(paid)));
            long reports = books.messages().stream()
                    .filter(message ->
                            message.type().equals($.Payment.succeeded.name()) && has(message.data(), "intent", intent))
                    .count();
            expect(reports < 2, "reported twice: " + intent);
        }

        private void checkInvoice(Invoice invoice) {
            var id = invoice.id();
            long owed = TOTAL - credited(id);
            expect(cents(Stream.of(invoice.amountAfterCredits())) == owed, "credit undone: " + id);
            var counted = succeeded(id)
                    .filter(paid -> !forfeited.contains(paid.path("id")))
                    .toList();
            expect(
                    invoice.status() != Invoice.Status.PAID || owed == 0 || !counted.isEmpty(),
                    "paid without money: " + id);
            if (counted.size() == 1 && !counted.getFirst().has("late")) {
                expect(
                        stripe.kept(counted.getFirst()) - owed
                                <= -cents(openNotes(id).map(Invoice::amount)),
                        "refund forgotten: " + id);
            }
        }

        private static List<Invoice.Item> items(String amount) {
            return List.of(new Invoice.Item("Plan", money(amount), null));
        }
    }
}
