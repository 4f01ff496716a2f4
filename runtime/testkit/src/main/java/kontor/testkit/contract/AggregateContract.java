package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.deleted;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.Aggregation.Function;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aggregates over rows: counts, sums, minima and maxima, in total or by group. */
public interface AggregateContract extends StoreUnderTest {
    private List<Figure> figures(Function function, @Nullable String field, @Nullable String by) {
        return got(store().aggregate("Thing", Filter.EVERY, new Aggregation(function, field, by), 1_000));
    }

    /** Returns aggregates as text, such as {@code red=2}, in their order. */
    private List<String> asText(Function function, @Nullable String field, @Nullable String by) {
        return asText(figures(function, field, by));
    }

    private static List<String> asText(List<Figure> figures) {
        return figures.stream()
                .map(figure -> figure.group() + "="
                        + (figure.value() == null ? "-" : figure.value().toPlainString()))
                .toList();
    }

    private void things(String... json) {
        for (int i = 0; i < json.length; i++) {
            kept(created("t" + i, json[i], i));
        }
    }

    @Test
    default void ofNoRowsTheCountAndTheSumAreNoughtAndThereIsNoLeastValue() {
        assertThat(asText(Function.COUNT, null, null)).containsExactly("null=0");
        assertThat(asText(Function.SUM, "price", null)).containsExactly("null=0");
        assertThat(asText(Function.MIN, "price", null)).containsExactly("null=-");
        assertThat(asText(Function.COUNT, null, "colour")).isEmpty();
        assertThat(asText(Function.SUM, "price", "colour")).isEmpty();
    }

    @Test
    default void moneyIsAddedUpExactly() {
        things(
                "{'id':'t','price':0.10}",
                "{'id':'t','price':0.20}",
                "{'id':'t','price':90071992547409.93}",
                "{'id':'t','price':90071992547409.94}",
                "{'id':'t','price':-29.90}",
                "{'id':'t'}");
        assertThat(asText(Function.SUM, "price", null)).containsExactly("null=180143985094790.27");
        assertThat(asText(Function.MIN, "price", null)).containsExactly("null=-29.90");
        assertThat(asText(Function.MAX, "price", null)).containsExactly("null=90071992547409.94");
    }

    @Test
    default void aSumOfWholeNumbersMayBeLargerThanAnyOfThem() {
        things(
                "{'id':'t','views':9223372036854775807}",
                "{'id':'t','views':9223372036854775807}",
                "{'id':'t','views':1}");
        assertThat(asText(Function.SUM, "views", null)).containsExactly("null=18446744073709551615");
    }

    @Test
    default void theGreatestComesFirstAndEqualOnesAreOrderedByGroup() {
        things(
                "{'id':'t','name':'b','price':5}",
                "{'id':'t','name':'a','price':2}",
                "{'id':'t','name':'a','price':3}",
                "{'id':'t','name':'c','price':7}",
                "{'id':'t','price':1}",
                "{'id':'t','name':'d'}");
        assertThat(asText(Function.SUM, "price", "name")).containsExactly("c=7", "a=5", "b=5", "null=1", "d=0");
        assertThat(asText(Function.COUNT, null, "name")).containsExactly("a=2", "null=1", "b=1", "c=1", "d=1");
        assertThat(asText(Function.MAX, "price", "name")).containsExactly("c=7", "b=5", "a=3", "null=1", "d=-");
        var first = got(store().aggregate("Thing", Filter.EVERY, new Aggregation(Function.COUNT, null, "name"), 2));
        assertThat(asText(first)).containsExactly("a=2", "null=1");
    }

    @Test
    default void equalValuesAreOneGroupHoweverTheyAreWritten() {
        things(
                "{'id':'t','price':1.0,'posted':'2026-11-01T01:00:00+01:00','length':'PT60M','open':true}",
                "{'id':'t','price':1.00,'posted':'2026-11-01T00:00:00Z','length':'PT1H','open':false}",
                "{'id':'t','price':10,'colour':'light_blue','ends':'2026-11-01T00:00:00.5Z','open':true}");
        assertThat(asText(Function.COUNT, null, "price")).containsExactly("1=2", "10=1");
        assertThat(asText(Function.COUNT, null, "posted")).containsExactly("2026-11-01T00:00:00Z=2", "null=1");
        assertThat(asText(Function.COUNT, null, "length")).containsExactly("PT1H=2", "null=1");
        assertThat(asText(Function.COUNT, null, "open")).containsExactly("true=2", "false=1");
        assertThat(asText(Function.COUNT, null, "colour")).containsExactly("null=2", "light_blue=1");
        assertThat(asText(Function.COUNT, null, "ends")).containsExactly("null=2", "2026-11-01T00:00:00.500Z=1");
    }

    @Test
    default void recordsInsideAreReachedIntoAndTheFieldsOfEveryEntityToo() {
        things(
                "{'id':'t','maker':{'name':'M','fee':1.50}}",
                "{'id':'t','maker':{'name':'M','fee':0.25}}",
                "{'id':'t','maker':{'name':'N'}}",
                "{'id':'t'}");
        assertThat(asText(Function.SUM, "maker.fee", "maker.name")).containsExactly("M=1.75", "null=0", "N=0");
        assertThat(asText(Function.SUM, "version", null)).containsExactly("null=4");
        assertThat(asText(Function.COUNT, null, "id")).containsExactly("t0=1", "t1=1", "t2=1", "t3=1");
    }

    @Test
    default void whatWasDeletedDoesNotCount() {
        var first = kept(created("a", "{'id':'t','name':'a','price':5}", 1));
        kept(created("b", "{'id':'t','name':'a','price':2}", 2));
        kept(deleted("a", first, 3));
        assertThat(asText(Function.COUNT, null, "name")).containsExactly("a=1");
        assertThat(asText(Function.SUM, "price", null)).containsExactly("null=2");
        assertThat(asText(Function.MAX, "price", "name")).containsExactly("a=2");
    }

    @Test
    default void whatWasChangedCountsAsItIs() {
        var first = kept(created("a", "{'id':'t','name':'a','price':5}", 1));
        kept(updated("a", first, "{'name':'b','price':7}", 2));
        assertThat(asText(Function.SUM, "price", "name")).containsExactly("b=7");
    }

    @Test
    default void aFieldThatIsNoGroupOrHasNoNumbersIsRefused() {
        refused(aggregate(Function.COUNT, null, "nothing"), "KON-3430");
        refused(aggregate(Function.COUNT, null, "tags"), "KON-3431");
        refused(aggregate(Function.SUM, "nothing", null), "KON-3430");
        refused(aggregate(Function.SUM, "name", null), "KON-3431");
    }

    private CompletionStage<List<Figure>> aggregate(Function function, @Nullable String field, @Nullable String by) {
        return store().aggregate("Thing", Filter.EVERY, new Aggregation(function, field, by), 10);
    }

    /** Compares random aggregates of random rows with a naive computation. */
    @Test
    @Tag("seeded")
    default void anyFigureIsWhatAddingUpOneByOneComesTo() {
        long seed = ContractSeed.givenOr(1);
        var chance = new Random(seed);
        var random = new ThingsAndFilters(chance);
        var rows = new HashMap<String, EntityState>();
        var writes = new ArrayList<CompletionStage<Void>>();
        for (int i = 0; i < 150; i++) {
            var stored = created("t-" + random.id(), random.thing(), i);
            if (rows.putIfAbsent(stored.id(), stored.after()) == null) {
                writes.add(store().write(stored));
            }
        }
        writes.forEach(this::got);
        for (int i = 0; i < samples(200); i++) {
            var filter = random.filter(2);
            var what = random.aggregation();
            var about = "seed " + seed + " (set -Dkontor.seed), figures " + i + ": " + what + " where " + filter;
            var found = new HashMap<@Nullable String, @Nullable BigDecimal>();
            got(store().aggregate("Thing", filter, what, 1_000))
                    .forEach(figure -> found.put(figure.group(), plain(figure.value())));
            assertThat(found).as(about).isEqualTo(expected(rows, filter, what));
        }
    }

    /** Compares subtotals by group and day with a naive computation, to the last decimal place. */
    @Test
    @Tag("seeded")
    default void subtotalsAddUpToWhatTheirRowsDo() {
        long seed = ContractSeed.givenOr(1);
        var chance = new Random(seed);
        var random = new ThingsAndFilters(chance);
        var rows = IntStream.range(0, 200)
                .mapToObj(i -> created("t" + i, random.thingToAdd(), i * 977L))
                .toList();
        rows.stream().map(store()::write).toList().forEach(this::got);
        for (int i = 0; i < samples(100); i++) {
            var filter = chance.nextBoolean() ? Filter.EVERY : random.filter(1);
            var what = random.breakdown();
            var expected = new HashMap<String, BigDecimal>();
            rows.stream()
                    .filter(row -> Matching.test(filter, THING, row.id(), row.after()))
                    .forEach(row ->
                            add(expected, what, what.of(field -> Matching.value(row.after(), row.id(), field))));
            var found = new HashMap<String, BigDecimal>();

            got(store().subtotals("Thing", filter, what, part -> add(found, what, part)));

            assertThat(found)
                    .as("seed %d (set -Dkontor.seed): %s where %s", seed, what, filter)
                    .isEqualTo(expected);
        }
    }

    private static void add(Map<String, BigDecimal> totals, Breakdown what, Subtotal part) {
        var group = new ArrayList<@Nullable Object>();
        for (var key : what.keys()) {
            var text =
                    Matching.text(Filters.shape(THING, key.field()), part.keys().get(group.size()));
            var zone = key.daysIn();
            group.add(
                    zone != null && text != null && text.endsWith("Z")
                            ? LocalDate.ofInstant(Instant.parse(text), zone)
                            : text);
        }
        totals.merge(group + " rows", BigDecimal.valueOf(part.rows()), BigDecimal::add);
        for (int i = 0; i < what.measures().size(); i++) {
            if (part.measures().get(i) instanceof BigDecimal sum) {
                totals.merge(group + " sum " + i, sum, BigDecimal::add);
            }
        }
    }

    private static @Nullable BigDecimal plain(@Nullable BigDecimal value) {
        return value == null ? null : value.stripTrailingZeros();
    }

    private static Map<@Nullable String, @Nullable BigDecimal> expected(
            Map<String, EntityState> rows, Filter filter, Aggregation what) {
        var values = new HashMap<@Nullable String, List<BigDecimal>>();
        if (what.by() == null) {
            values.put(null, new ArrayList<>());
        }
        rows.forEach((id, row) -> {
            if (Matching.test(filter, THING, id, row)) {
                var by = what.by();
                var group = by == null ? null : Matching.text(Filters.shape(THING, by), Matching.value(row, id, by));
                var field = what.field();
                var value = field == null ? Json.of(1) : Matching.value(row, id, field);
                var list = values.computeIfAbsent(group, _ -> new ArrayList<>());
                if (value.isNumber()) {
                    list.add(value.decimalValue());
                }
            }
        });
        var expected = new HashMap<@Nullable String, @Nullable BigDecimal>();
        values.forEach((group, all) -> expected.put(group, plain(of(what.function(), all))));
        return expected;
    }

    private static @Nullable BigDecimal of(Function function, List<BigDecimal> values) {
        return switch (function) {
            case COUNT, SUM -> values.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
            case MIN -> values.stream().min(BigDecimal::compareTo).orElse(null);
            case MAX -> values.stream().max(BigDecimal::compareTo).orElse(null);
        };
    }
}
