package kontor.subscriptions.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The invoices whose payment has failed.
 *
 * @param isOverdue whether the last review has found one that is exhausted
 * @param hasNewMethod whether the customer has saved a payment method since that review
 */
public record Arrears(List<Debt> debts, boolean isOverdue, boolean hasNewMethod) {
    static final Arrears NONE = new Arrears(List.of(), false, false);

    /**
     * One of these invoices.
     *
     * @param since its first failure
     * @param retries how many of the planned attempts have begun
     * @param isExhausted whether the last of them has failed
     */
    public record Debt(String invoice, Instant since, int retries, boolean isExhausted) {
        Optional<Instant> nextRetry(List<Duration> plan) {
            return retries < plan.size() ? Optional.of(since.plus(plan.get(retries))) : Optional.empty();
        }

        // After an outage, one attempt stands for all that were missed.
        Debt at(Instant now, List<Duration> plan) {
            int passed = (int) plan.stream()
                    .filter(offset -> !since.plus(offset).isAfter(now))
                    .count();
            return new Debt(invoice, since, Math.max(retries, passed), isExhausted);
        }
    }

    public boolean has(String invoice) {
        return debts.stream().anyMatch(debt -> debt.invoice().equals(invoice));
    }

    Arrears afterFailure(String invoice, Instant now, List<Duration> plan) {
        var all = Stream.concat(
                        debts.stream(), has(invoice) ? Stream.empty() : Stream.of(new Debt(invoice, now, 0, false)))
                .map(debt -> debt.invoice().equals(invoice) && debt.retries() >= plan.size()
                        ? new Debt(invoice, debt.since(), debt.retries(), true)
                        : debt)
                .toList();
        return new Arrears(all, isOverdue, hasNewMethod);
    }

    Arrears withNewMethod() {
        return new Arrears(debts, isOverdue, !debts.isEmpty());
    }

    /** Drops the settled invoices, and adds those to {@code charges} that are to be charged now. */
    Arrears reviewed(Collection<String> settled, Instant now, List<Duration> plan, List<String> charges) {
        var open = new ArrayList<Debt>();
        for (var debt : debts) {
            if (!settled.contains(debt.invoice())) {
                open.add(debt.at(now, plan));
                if (hasNewMethod || open.getLast().retries() > debt.retries()) {
                    charges.add(debt.invoice());
                }
            }
        }
        return new Arrears(open, open.stream().anyMatch(Debt::isExhausted), false);
    }

    Stream<Instant> retries(List<Duration> plan) {
        return debts.stream().flatMap(debt -> debt.nextRetry(plan).stream());
    }
}
