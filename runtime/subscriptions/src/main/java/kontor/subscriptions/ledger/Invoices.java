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
     * @param unused the part of the credit that stems from unused time
     * @param isRefunding whether a cancellation has yet to pay that back
     * @param credited the invoices that the last cancellation has credited, to tell its notes from those of staff
     * @param waived what was never paid of the running span, and is therefore not credited if it ends early
     */
    public record State(
            List<Line> lines,
            @Nullable Instant billAt,
            List<Span> ended,
            List<Draft> drafts,
            long count,
            BigDecimal unused,
            boolean isRefunding,
            List<String> credited,
            BigDecimal waived) {
        static final State NONE =
                new State(List.of(), null, List.of(), List.of(), 0, BigDecimal.ZERO, false, List.of(), BigDecimal.ZERO);
    }

    /** An invoice that has yet to be created. Its period is unique, and the same after a restore. */
    public record Draft(String period, List<Line> lines) {}

    private final List<Line> lines;
    private final List<Span> ended;
    private final List<Draft> drafts;
    private final List<String> credited;
    private @Nullable Instant billAt;
    private long count;
    private BigDecimal unused;
    private boolean isRefunding;
    private BigDecimal balance;
    private BigDecimal waived;

    Invoices(State state, BigDecimal balance) {
        this.lines = new ArrayList<>(state.lines());
        this.ended = new ArrayList<>(state.ended());
        this.drafts = new ArrayList<>(state.drafts());
        this.credited = new ArrayList<>(state.credited());
        this.billAt = state.billAt();
        this.count = state.count();
        this.unused = state.unused();
        this.isRefunding = state.isRefunding();
        this.balance = balance;
        this.waived = state.waived();
    }

    State state() {
        return new State(
                List.copyOf(lines),
                billAt,
                List.copyOf(ended),
                List.copyOf(drafts),
                count,
                unused,
                isRefunding,
                List.copyOf(credited),
                waived);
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
    void waived(String invoice, BigDecimal amount, boolean isRunning) {
        if (credited.contains(invoice)) {
            return;
        }
        var taken = unused.min(amount);
        balance = balance.add(taken);
        unused = unused.subtract(taken);
        waived = isRunning ? waived.add(amount).subtract(taken) : waived;
    }

    /** Credits the rest of a span that was billed in advance. */
    void unused(Line credit) {
        add(List.of(credit));
        var unpaid = waived.min(credit.amount().negate());
        balance = balance.add(unpaid);
        unused = unused.subtract(credit.amount()).subtract(unpaid);
        waived = BigDecimal.ZERO;
    }

    /** Asks to pay back all credit for unused time, also that of an earlier pause, suspension or downgrade. */
    void refund() {
        isRefunding = true;
        credited.clear();
    }

    public void crediting(String invoice) {
        credited.add(invoice);
    }

    boolean isLatest(String invoice) {
        return invoice.endsWith("-" + count);
    }

    /** Returns what is to be paid back, once the last invoice has taken its part. */
    public BigDecimal refundable() {
        return isRefunding && billAt == null ? unused.min(balance.negate()).max(BigDecimal.ZERO) : BigDecimal.ZERO;
    }

    public void refunded(BigDecimal amount) {
        balance = balance.add(amount);
        unused = unused.subtract(amount).max(BigDecimal.ZERO);
    }

    /** Leaves the rest of a refund as a credit. */
    public void stopRefunding() {
        isRefunding = isRefunding && billAt != null;
    }

    void created(Draft draft) {
        drafts.removeIf(one -> one.period().equals(draft.period()));
    }

    boolean hasWork() {
        return billAt != null || !drafts.isEmpty() || isRefunding;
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
        // New charges use up the credit for unused time first, so that a gift is never paid out.
        var charged = Line.sum(
                all.stream().filter(line -> line.type() != Line.Type.UNUSED).toList());
        unused = unused.subtract(charged).max(BigDecimal.ZERO);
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
