package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.seeds.Seeded;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** Random sequences of invoices, charges, refunds, credit notes and voids in several currencies end as a simple ledger says. */
class LedgerModelTest {
    private static final List<Currency> CURRENCIES =
            Stream.of("EUR", "JPY", "KWD", "CHF").map(Currency::getInstance).toList();
    private static final BigDecimal RATE = new BigDecimal("0.19");

    static final class Clerk implements Business {
        final Rule cancel =
                on($.Tally.hit, hit -> db.update($.Invoice, hit.tally(), $.Invoice.status.to(Invoice.Status.VOID)));
    }

    private static final class Bill {
        final String id;
        final Currency currency;
        final BigDecimal net;
        BigDecimal netCredited = BigDecimal.ZERO;
        BigDecimal credited = BigDecimal.ZERO;
        BigDecimal paid = BigDecimal.ZERO;
        BigDecimal refunded = BigDecimal.ZERO;
        boolean isVoid;

        Bill(String id, Currency currency, BigDecimal net) {
            this.id = id;
            this.currency = currency;
            this.net = net;
        }

        BigDecimal gross(BigDecimal part) {
            return part.add(part.multiply(RATE).setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP));
        }

        boolean isWithdrawn() {
            return isVoid || netCredited.compareTo(net) == 0;
        }

        String line() {
            return LedgerModelTest.line(id, currency, isVoid, gross(net), credited, paid, refunded);
        }
    }

    private static String line(String id, Currency currency, boolean isVoid, BigDecimal... amounts) {
        return id + " " + currency + (isVoid ? " void " : " ")
                + Stream.of(amounts)
                        .map(amount -> amount.stripTrailingZeros().toPlainString())
                        .toList();
    }

    /** Tells a rehearsal a random story, and keeps the books of it. */
    private static final class Ledger {
        final Rehearsal story = rehearse(Clerk.class);
        final List<Bill> bills = new ArrayList<>();
        final Map<String, Bill> refundIds = new HashMap<>();
        final Set<String> usedRefundIds = new HashSet<>();
        final Random random;

        Ledger(long seed) {
            this.random = new Random(seed);
        }

        BigDecimal amount(Currency currency, int most) {
            return BigDecimal.valueOf(1 + random.nextInt(most), 0)
                    .multiply(BigDecimal.valueOf(137, currency.getDefaultFractionDigits()));
        }

        void next() {
            var bill = bills.isEmpty() ? null : bills.get(random.nextInt(bills.size()));
            switch (bill == null ? 0 : random.nextInt(9)) {
                case 0, 1 -> invoice("p" + random.nextInt(4), CURRENCIES.get(random.nextInt(CURRENCIES.size())));
                case 2, 3 -> charge(bill);
                case 4, 5 ->
                    credit(bill, random.nextBoolean() ? amount(bill.currency, 4) : bill.net.subtract(bill.netCredited));
                case 6, 7 -> refund(bill, "r" + random.nextInt(6), amount(bill.currency, 5));
                default -> cancel(bill);
            }
        }

        void invoice(String period, Currency currency) {
            var net = amount(currency, 9);
            var items = List.of(new Invoice.Item("Rent", net, null).taxed("19"));
            story.when(
                    $.Invoice.create,
                    Invoice.Create.of("ada", currency.getCurrencyCode(), items)
                            .withPrices(Invoice.Prices.NET)
                            .forPeriod(period)
                            .inSeries("A"));
            var earlier = bills.stream()
                    .filter(bill -> bill.id.startsWith("ada:" + period))
                    .toList();
            if (earlier.stream().allMatch(Bill::isWithdrawn)) {
                bills.add(new Bill(
                        "ada:" + period + (earlier.isEmpty() ? "" : "~" + (earlier.size() + 1)), currency, net));
            }
        }

        void charge(Bill bill) {
            story.when($.Payment.charge, new Payment.Charge(bill.id));
            var period = bill.id.replaceFirst("~.*", "");
            boolean isPaidBefore = bills.stream()
                    .anyMatch(other ->
                            other.id.startsWith(period) && other.isVoid && other.paid.compareTo(other.refunded) > 0);
            if (bill.paid.signum() == 0 && !bill.isWithdrawn() && !isPaidBefore) {
                bill.paid = bill.gross(bill.net).subtract(bill.credited);
            }
        }

        void credit(Bill bill, BigDecimal net) {
            story.when(
                    $.Invoice.credit,
                    new Invoice.Credit(bill.id, List.of(new Invoice.Item("Less", net, null).taxed("19"))));
            if (!bill.isWithdrawn() && bill.netCredited.add(net).compareTo(bill.net) <= 0) {
                bill.netCredited = bill.netCredited.add(net);
                bill.credited = bill.isWithdrawn() ? bill.gross(bill.net) : bill.credited.add(bill.gross(net));
            }
        }

        void refund(Bill bill, String id, BigDecimal amount) {
            story.when($.Refund.process, new Refund.Process(id, bill.id, amount));
            boolean isFree = refundIds.computeIfAbsent(id, _ -> bill).equals(bill) && !usedRefundIds.contains(id);
            if (isFree && bill.refunded.add(amount).compareTo(bill.paid) <= 0) {
                usedRefundIds.add(id);
                bill.refunded = bill.refunded.add(amount);
            }
        }

        void cancel(Bill bill) {
            story.when($.Tally.hit, new Tally.Hit(bill.id, "", 0));
            bill.isVoid |= bill.credited.signum() == 0;
        }
    }

    private static String lineOf(Rehearsed world, Invoice invoice) {
        var notes = world.list($.Invoice).stream()
                .filter(note -> invoice.id().equals(note.corrects()))
                .toList();
        var refunds = world.list($.Refund).stream()
                .filter(refund -> refund.order().equals(invoice.id()) && refund.status() == Refund.Status.SUCCEEDED)
                .toList();
        var payment = world.find($.Payment, invoice.id()).filter(one -> one.status() == Payment.Status.SUCCEEDED);
        var credited = sum(notes.stream().map(Invoice::amount)).negate();
        assertThat(invoice.amountAfterCredits())
                .isEqualByComparingTo(invoice.amount().subtract(credited));
        assertThat(notes).allMatch(note -> invoice.reference().equals(note.correctsReference()));
        assertThat(Stream.of(
                                notes.stream().map(Invoice::currency),
                                refunds.stream().map(Refund::currency),
                                payment.stream().map(Payment::currency))
                        .flatMap(Function.identity()))
                .allMatch(invoice.currency()::equals);
        return line(
                invoice.id(),
                invoice.currency(),
                invoice.status() == Invoice.Status.VOID,
                invoice.amount(),
                credited,
                sum(payment.stream().map(Payment::amount)),
                sum(refunds.stream().map(Refund::amount)));
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return amounts.reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static void check(long seed, int length, boolean crashes) {
        var ledger = new Ledger(seed);
        for (int i = 0; i < length; i++) {
            ledger.next();
        }
        (crashes ? ledger.story.afterCrashAtEveryStep() : ledger.story).then(world -> {
            var all = world.list($.Invoice);
            assertThat(world.runs()).extracting(RunRecord::state).isSubsetOf(RunState.COMPLETED, RunState.REFUSED);
            assertThat(all.stream().filter(one -> one.corrects() == null).map(one -> lineOf(world, one)))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            ledger.bills.stream().map(Bill::line).toList());
            assertThat(all).allSatisfy(one -> {
                assertThat(sum(one.items().stream().map(Invoice.Item::amount))).isEqualByComparingTo(one.net());
                assertThat(one.net().add(one.tax())).isEqualByComparingTo(one.amount());
            });
            assertThat(all.stream().map(Invoice::number).sorted())
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, all.size()).boxed().toList());
            if (!crashes) {
                assertThat(world.calls())
                        .filteredOn(call -> call.operation().equals("refund"))
                        .hasSameSizeAs(ledger.usedRefundIds);
            }
        });
    }

    @Test
    @Seeded
    void theBooksAgreeWithTheLedger() {
        Seeds.from(49, 30).forEach(seed -> check(seed, 40, false));
    }

    @SeededTest(49)
    void theyAgreeWheneverTheNodeDies(long seed) {
        check(seed, 10, true);
    }
}
