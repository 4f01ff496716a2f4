package kontor.subscriptions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Currency;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.sdk.words.Money;
import kontor.subscriptions.ledger.Meter;

/**
 * An offer: {@code plan("pro").monthly(eur("99")).features("api-access")}. By default it is billed in advance, on the day and at the time of day at which
 * the subscription began. The methods change this plan and return it.
 */
public final class Plan {
    final String name;
    final Map<Interval, List<Money>> prices = new EnumMap<>(Interval.class);
    final List<Metered> meters = new ArrayList<>();
    final List<String> features = new ArrayList<>();
    final Map<String, Long> limits = new TreeMap<>();
    String title;
    Duration trial = Duration.ZERO;
    boolean isPerSeat;
    boolean isInArrears;
    boolean isByCalendar;
    boolean isHidden;

    /** The units of a meter that the price of a period includes. */
    public record Included(long units) {}

    record Metered(String name, long included, List<Money> unitPrices) {}

    private Plan(String name) {
        this.name = name;
        this.title = name.isEmpty() ? name : name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    /** Begins a plan. Subscriptions store its name, so keep it. */
    public static Plan plan(String name) {
        return new Plan(name);
    }

    /** Names the units that each month includes, for {@link #metered}. A yearly period includes twelve times as many. */
    public static Included included(long units) {
        return new Included(units);
    }

    /** Sets the name that customers see. By default it is the plan's name with a capital letter. */
    public Plan titled(String text) {
        title = text;
        return this;
    }

    /** Sets the price of a month, once for each currency. */
    public Plan monthly(Money price, Money... inOtherCurrencies) {
        prices.computeIfAbsent(Interval.MONTH, _ -> new ArrayList<>()).addAll(all(price, inOtherCurrencies));
        return this;
    }

    /** Sets the price of a year, once for each currency. */
    public Plan yearly(Money price, Money... inOtherCurrencies) {
        prices.computeIfAbsent(Interval.YEAR, _ -> new ArrayList<>()).addAll(all(price, inOtherCurrencies));
        return this;
    }

    /** Makes its prices those of one seat. */
    public Plan perSeat() {
        isPerSeat = true;
        return this;
    }

    /** Begins an account's first subscription with a free trial. Usage during a trial is free too. */
    public Plan trial(Duration length) {
        trial = length;
        return this;
    }

    /** Bills each unit beyond the included ones after its period. The price may have more decimal places than its currency. */
    public Plan metered(String meter, Included included, Money unitPrice, Money... inOtherCurrencies) {
        meters.add(new Metered(meter, included.units(), all(unitPrice, inOtherCurrencies)));
        return this;
    }

    /** Adds features, for {@link Subscriptions#has}. */
    public Plan features(String... names) {
        features.addAll(List.of(names));
        return this;
    }

    /** Adds a limit, for {@link Subscriptions#limit}. */
    public Plan limit(String what, long most) {
        limits.put(what, most);
        return this;
    }

    /** Bills each period at its end. */
    public Plan inArrears() {
        isInArrears = true;
        return this;
    }

    /** Makes the periods calendar months or years in the customer's zone. The first one is prorated. */
    public Plan byCalendar() {
        isByCalendar = true;
        return this;
    }

    /** Keeps it off the customer's page, as for a plan that is retired or that only staff may grant. */
    public Plan hidden() {
        isHidden = true;
        return this;
    }

    /** Returns whether it includes a feature. */
    public boolean has(String feature) {
        return features.contains(feature);
    }

    /** Returns a limit, or {@link Long#MAX_VALUE} if it has none of this name. */
    public long limitOf(String what) {
        return limits.getOrDefault(what, Long.MAX_VALUE);
    }

    Optional<Money> price(Interval interval, Currency currency) {
        return inCurrency(prices.getOrDefault(interval, List.of()), currency);
    }

    List<Meter> meters(Interval interval, Currency currency) {
        return meters.stream()
                .map(meter -> new Meter(
                        meter.name(),
                        Math.multiplyExact(meter.included(), interval.months()),
                        inCurrency(meter.unitPrices(), currency).orElseThrow()))
                .toList();
    }

    static Optional<Money> inCurrency(List<Money> prices, Currency currency) {
        return prices.stream()
                .filter(price -> price.currency().equals(currency))
                .findFirst();
    }

    private static List<Money> all(Money first, Money[] others) {
        return Stream.concat(Stream.of(first), Stream.of(others)).toList();
    }
}
