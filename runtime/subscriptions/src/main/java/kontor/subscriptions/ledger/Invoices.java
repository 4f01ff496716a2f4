package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the lines of a subscription, and closes them into drafts of invoices. */
public final class Invoices {
    /**
     * What is stored of them.
     *
     * @param lines those that are on no draft yet
     * @param billAt since when an invoice is due
     * @param ended the metered spans whose usage may still change
     * @param count the number of drafts so far
     * @param refundable the credit from a cancellation that has yet to be paid back
     * @param waived what was never paid of the running span, and is therefore not credited if it ends early
     */
    public record State(
            List<Line> lines,
            @Nullable Instant billAt,
            List<Span> ended,
            List<Draft> drafts,
            long count,
            BigDecimal refundable,
            BigDecimal waived) {
        static final State NONE = new State(List.of(), null, List.of(), List.of(), 0, BigDecimal.ZERO, BigDecimal.ZERO);
    }

    /** An invoice that has yet to be created. Its period is unique, and the same after a restore. */
    public record Draft(String period, List<Line> lines) {}

    private final List<Line> lines;
    private final List<Span> ended;
    private final List<Draft> drafts;
    private @Nullable Instant billAt;
    private long count;
    private BigDecimal refundable;
    private BigDecimal balance;
    private BigDecimal waived;

    Invoices(State state, BigDecimal balance) {
        this.lines = new ArrayList<>(state.lines());
        this.ended = new ArrayList<>(state.ended());
        this.drafts = new ArrayList<>(state.drafts());
        this.billAt = state.billAt();
        this.count = state.count();
        this.refundable = state.refundable();
        this.balance = balance;
        this.waived = state.waived();
    }

    State state() {
        return new State(
                List.copyOf(lines), billAt, List.copyOf(ended), List.copyOf(drafts), count, refundable, waived);
    }

    BigDecimal balance() {
        return balance;
    }

    boolean isEmpty() {
        return balance.signum() == 0 && lines.isEmpty() && ended.isEmpty() && drafts.isEmpty();
    }

    void add(List<Line> more) {
        more.stream().filter(line -> line.amount().signum() != 0).forEach(lines::add);
    }

    void ended(Span span) {
        if (!span.terms().meters().isEmpty() && span.from().isBefore(span.until())) {
            ended.add(span);
        }
    }

    void billAt(Instant time) {
        billAt = Objects.requireNonNullElse(billAt, time);
    }

    public void credit(BigDecimal amount) {
        balance = balance.subtract(amount);
    }

    /** Takes back credit for an amount that the customer has not paid after all, because it may stem from that invoice. */
    void waived(BigDecimal amount, boolean isRunning) {
        var unused = Line.sum(
                lines.stream().filter(line -> line.type() == Line.Type.UNUSED).toList());
        var taken = balance.add(unused).negate().max(BigDecimal.ZERO).min(amount);
        balance = balance.add(taken);
        waived = isRunning ? waived.add(amount).subtract(taken) : waived;
    }

    /** Credits the rest of a span that was billed in advance. */
    void unused(Line credit) {
        add(List.of(credit));
        balance = balance.add(waived.min(credit.amount().negate()));
        waived = BigDecimal.ZERO;
    }

    void refund(BigDecimal amount) {
        refundable = refundable.add(amount);
    }

    /** Returns what is to be paid back, once the last invoice has taken its part. */
    public BigDecimal refundable() {
        return billAt == null ? refundable.min(balance.negate()).max(BigDecimal.ZERO) : BigDecimal.ZERO;
    }

    public void refunded(BigDecimal amount) {
        balance = balance.add(amount);
        refundable = refundable.subtract(amount);
    }

    /** Leaves the rest of a refund as a credit. */
    public void stopRefunding() {
        refundable = billAt == null ? BigDecimal.ZERO : refundable;
    }

    void created(Draft draft) {
        drafts.removeIf(one -> one.period().equals(draft.period()));
    }

    boolean hasWork() {
        return billAt != null || !drafts.isEmpty() || refundable.signum() > 0;
    }

    /** Returns when to look for late usage, if no renewal will. */
    Optional<Instant> lastLook() {
        return ended.stream().map(Invoices::settledAt).min(Comparator.naturalOrder());
    }

    private static Instant settledAt(Span span) {
        return span.cycle().until().plus(Overage.LATEST);
    }

    /** Returns the usage that must be counted for the invoice that is due. A running cycle has no final allowance yet. */
    List<Overage.Question> questions(@Nullable Cycle running) {
        return billAt == null
                ? List.of()
                : Overage.questions(ended.stream()
                        .filter(span -> !span.cycle().equals(running))
                        .toList());
    }

    void addUsage(Map<Overage.Question, Long> counts, @Nullable Cycle running, Instant countedAt) {
        var before = List.copyOf(ended);
        ended.clear();
        for (var cycle : before.stream().map(Span::cycle).distinct().toList()) {
            var spans =
                    before.stream().filter(span -> span.cycle().equals(cycle)).toList();
            ended.addAll(cycle.equals(running) ? spans : Overage.bill(spans, counts, lines));
        }
        ended.removeIf(span -> !settledAt(span).isAfter(countedAt));
    }

    /** Makes a draft of the lines if one is due, and returns the amount to charge. Unused time alone only changes the balance. */
    BigDecimal close(String product, BigDecimal minimum) {
        if (billAt == null) {
            return BigDecimal.ZERO;
        }
        var day = LocalDate.ofInstant(billAt, ZoneOffset.UTC);
        var all = new ArrayList<>(lines);
        var sum = Line.sum(all);
        lines.clear();
        billAt = null;
        if (all.stream().allMatch(line -> line.type() == Line.Type.UNUSED)) {
            balance = balance.add(sum);
            return BigDecimal.ZERO;
        }
        var brought = balance.max(sum.max(BigDecimal.ZERO).negate());
        var total = sum.add(brought);
        var carried = total.compareTo(minimum) < 0 ? total : BigDecimal.ZERO;
        balance = balance.subtract(brought).add(carried);
        Stream.of(
                        Line.of(Line.Type.BROUGHT_FORWARD, "", brought),
                        Line.of(Line.Type.CARRIED_FORWARD, "", carried.negate()))
                .filter(line -> line.amount().signum() != 0)
                .forEach(all::add);
        drafts.add(new Draft(product + "-" + day + "-" + ++count, List.copyOf(all)));
        return total.subtract(carried);
    }
}
