package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.Reversals;
import kontor.kernel.port.StripeRecords.SeenRefund;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Refund.Status;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * What is left of a payment: the amount collected, less its refunds and lost disputes. Charges, links, credit notes and refunds all ask it.
 *
 * @param rows its refunds in the books
 * @param seen its refunds at Stripe, which count instead of their rows; null if Stripe was not asked
 */
record PaymentBalance(
        Payment payment, List<Refund> rows, @Nullable List<SeenRefund> seen, List<PaymentDispute> disputes) {
    /** Returns the balance that the books show. */
    static PaymentBalance inBooks(Payment payment) {
        var rows = RefundBookings.of(payment);
        return new PaymentBalance(payment, rows, null, disputesInBooks(payment));
    }

    private static List<PaymentDispute> disputesInBooks(Payment payment) {
        return payment.intent() instanceof String intent
                        && Run.current().declares($.PaymentDispute)
                        && BALANCES.applies()
                ? db.list(
                        $.PaymentDispute,
                        where($.PaymentDispute.payment.is(payment.id()), $.PaymentDispute.intent.is(intent)))
                : List.of();
    }

    /** Asks Stripe, books what has happened there, and returns the balance. A node without Stripe has only its books. */
    static PaymentBalance current(Payment payment) {
        var reversals = payment.status() == Payment.Status.SUCCEEDED
                        && payment.intent() instanceof String intent
                        && BALANCES.applies()
                ? StripeReads.read(StripeRecords.REVERSALS, intent, Reversals.class)
                        .orElse(null)
                : null;
        if (reversals == null) {
            return inBooks(payment);
        }
        var balance = new PaymentBalance(
                payment, RefundBookings.book(payment, reversals.refunds()), reversals.refunds(), reversals.disputes());
        balance.settleNotes();
        return balance;
    }

    /** Lets the credit notes of the payment's invoice show whether the customer is still owed money. */
    void settleNotes() {
        if (seen != null && !PaymentProgress.isReplaced(payment)) {
            var failed = seen.stream()
                    .filter(refund -> statusOf(refund) == Status.REFUSED)
                    .map(refund -> Objects.requireNonNullElse(refund.refund(), refund.reference()));
            var won = disputes.stream()
                    .filter(dispute -> dispute.status() == PaymentDispute.Status.WON)
                    .map(PaymentDispute::id);
            CreditSettlement.settle(payment, kept(), Stream.concat(failed, won).toList());
        }
    }

    /** Reads the books again, but not Stripe. */
    PaymentBalance reread() {
        return new PaymentBalance(payment, RefundBookings.of(payment), seen, disputes);
    }

    /** Returns the money that has not gone back yet. */
    BigDecimal kept() {
        return less(given(null).filter(refund -> refund.status() == Status.SUCCEEDED));
    }

    /** Returns the money that stays if all refunds that may be under way succeed, apart from one. */
    BigDecimal left(@Nullable Refund besides) {
        return less(given(besides));
    }

    boolean has(PaymentDispute.Status status) {
        return disputes.stream().anyMatch(dispute -> dispute.status() == status);
    }

    /** Returns Stripe's ids of the refunds that it has shown. */
    Optional<Set<String>> references() {
        return Optional.ofNullable(seen)
                .map(all -> all.stream().map(SeenRefund::reference).collect(Collectors.toSet()));
    }

    private record Given(BigDecimal amount, Status status) {}

    private Stream<Given> given(@Nullable Refund besides) {
        var atStripe = Objects.requireNonNullElse(seen, List.<SeenRefund>of());
        var others = rows.stream()
                .filter(row -> PaymentProgress.mayBeGiven(row)
                        && (besides == null || !row.id().equals(besides.id())))
                .filter(row -> atStripe.stream()
                        .noneMatch(refund ->
                                refund.reference().equals(row.reference()) || RefundBookings.isFor(refund, row)));
        return Stream.concat(
                        atStripe.stream()
                                .filter(refund -> besides == null || !RefundBookings.isFor(refund, besides))
                                .map(refund -> new Given(refund.amount(), statusOf(refund))),
                        others.map(row -> new Given(row.amount(), row.status())))
                .filter(refund -> refund.status() != Status.REFUSED);
    }

    private static Status statusOf(SeenRefund refund) {
        return RefundBookings.status(refund.status());
    }

    private BigDecimal less(Stream<Given> refunds) {
        return Stream.concat(refunds.map(Given::amount), lost()).reduce(payment.amount(), BigDecimal::subtract);
    }

    // Before 0.5.0, people stored a refund for a lost dispute.
    private Stream<BigDecimal> lost() {
        return disputes.stream()
                .filter(dispute -> dispute.status() == PaymentDispute.Status.LOST)
                .map(PaymentDispute::amount)
                .filter(amount -> rows.stream()
                        .noneMatch(row ->
                                RefundBookings.isManual(row) && row.amount().compareTo(amount) == 0));
    }
}
