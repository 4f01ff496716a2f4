package kontor.subscriptions;

import static kontor.sdk.Do.refuse;

import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.sdk.words.Money;
import kontor.subscriptions.ledger.Terms;
import org.jspecify.annotations.Nullable;

/** The plans of one product. It turns a choice into the terms that a subscriber keeps. */
record Catalogue(List<Plan> plans) {
    private static final int MAX_SEATS = 1_000_000;

    Optional<Plan> find(String name) {
        return plans.stream().filter(plan -> plan.name.equals(name)).findFirst();
    }

    Plan get(String name) {
        return find(name)
                .orElseThrow(() -> refuse("there is no plan '" + name + "'; expected one of "
                        + plans.stream().map(plan -> plan.name).toList()));
    }

    /** Returns the currencies of all prices, the default first. */
    List<Currency> currencies() {
        return plans.stream()
                .flatMap(plan -> plan.prices.values().stream())
                .flatMap(List::stream)
                .map(Money::currency)
                .distinct()
                .toList();
    }

    String titleOf(String plan) {
        return find(plan).map(found -> found.title).orElse(plan);
    }

    /** Returns the present form of a subscriber's plan. One that has been removed keeps the features and limits that it had. */
    Plan of(Terms terms) {
        return find(terms.plan()).orElseGet(() -> {
            var removed = Plan.plan(terms.plan());
            removed.features.addAll(terms.features());
            removed.limits.putAll(terms.limits());
            return removed;
        });
    }

    /** Returns the terms for a choice. Whoever stays with their plan and interval keeps their price. */
    Terms terms(Choice choice, Currency currency, @Nullable Terms present) {
        boolean keepsPlan = present != null
                && present.plan().equals(choice.plan)
                && (choice.interval == null || choice.interval == present.interval());
        var terms = present != null && keepsPlan ? present : offered(get(choice.plan), choice, currency, present);
        int seats = Objects.requireNonNullElse(choice.seats, terms.seats());
        if (seats < 1 || seats > MAX_SEATS || (seats > 1 && !terms.isPerSeat())) {
            throw refuse("the plan '" + choice.plan + "' was chosen with " + seats + " seats; expected "
                    + (terms.isPerSeat() ? "1 to " + MAX_SEATS : "1, because its price is not per seat"));
        }
        var price = Objects.requireNonNullElse(choice.price, terms.price());
        requireAmount(price, currency);
        return terms.with(price, seats, choice.isInArrears || terms.isInArrears());
    }

    private static Terms offered(Plan plan, Choice choice, Currency currency, @Nullable Terms present) {
        var interval = choice.interval != null
                ? choice.interval
                : Stream.concat(Stream.ofNullable(present).map(Terms::interval), Stream.of(Interval.values()))
                        .filter(one -> plan.price(one, currency).isPresent())
                        .findFirst()
                        .orElse(Interval.MONTH);
        var price = plan.price(interval, currency)
                .orElseThrow(() -> refuse("the plan '" + plan.name + "' has no price for a "
                        + interval.name().toLowerCase(Locale.ROOT) + " in " + currency
                        + "; add one, or choose another plan"));
        int seats = plan.isPerSeat && present != null ? present.seats() : 1;
        return new Terms(
                plan.name,
                interval,
                price,
                plan.isPerSeat,
                seats,
                plan.isInArrears,
                plan.isByCalendar,
                plan.meters(interval, currency),
                List.copyOf(plan.features),
                new TreeMap<>(plan.limits));
    }

    static void requireAmount(Money amount, Currency currency) {
        if (!amount.currency().equals(currency) || amount.amount().signum() < 0 || !amount.equals(amount.rounded())) {
            throw refuse("the amount is " + amount + "; expected zero or more in " + currency
                    + ", the account's currency, with no further decimal places");
        }
    }
}
