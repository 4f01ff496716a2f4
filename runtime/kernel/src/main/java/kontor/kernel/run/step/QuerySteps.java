package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.AmountCurrency;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.replay.Query;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.kernel.where.Filter;
import kontor.kernel.where.FilterTranslation;
import kontor.kernel.where.Filters;
import kontor.sdk.Embedding;
import kontor.sdk.Found;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/** Aggregates and semantic search, as steps that only read. */
public final class QuerySteps {
    /** The maximum number of groups that {@code countBy} and {@code sumBy} return. */
    static final int MAX_GROUPS = 10_000;
    /** The maximum number of entities that {@code search} returns. */
    static final int MAX_FOUND = 1_000;

    private static final int MAX_CURRENCIES = 200;

    private final RunHost host;
    private final Steps steps;

    public QuerySteps(RunHost host, Steps steps) {
        this.host = host;
        this.steps = steps;
    }

    // --- aggregates

    public Optional<BigDecimal> aggregate(NounModel noun, Aggregation aggregation, Where<?> where) {
        var figures = figures(noun, aggregation, where, 1);
        return figures.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(figures.getFirst().value());
    }

    public Map<String, BigDecimal> groups(NounModel noun, Aggregation aggregation, Where<?> where) {
        var groups = new LinkedHashMap<String, BigDecimal>();
        for (var figure : figures(noun, aggregation, where, MAX_GROUPS + 1)) {
            var value = figure.value() == null ? BigDecimal.ZERO : figure.value();
            groups.put(figure.group() == null ? "null" : figure.group(), value);
        }
        return groups;
    }

    private List<Figure> figures(NounModel noun, Aggregation aggregation, Where<?> where, int limit) {
        var filter = Filters.of(noun, where);
        if (aggregation.by() != null) {
            requireGroup(noun, aggregation.by());
        }
        var kind = switch (aggregation.function()) {
            case COUNT -> StepKind.COUNT_BY;
            case SUM -> aggregation.by() == null ? StepKind.SUM : StepKind.SUM_BY;
            case MIN -> StepKind.MIN;
            case MAX -> StepKind.MAX;
        };
        var request = Json.object().put("field", aggregation.field()).put("by", aggregation.by());
        request.set("where", Filters.json(filter));
        var rows = steps.query(kind, noun, request, () -> query(noun, filter, aggregation, limit));
        var figures = new ArrayList<Figure>();
        var group = aggregation.by() == null ? null : Filters.shape(noun, aggregation.by());
        rows.forEach(row -> figures.add(new Figure(
                text(group == null ? row.get("group") : Translation.value(group, row.get("group"))),
                decimal(row.get("value")))));
        return figures;
    }

    /** Asks the store an aggregate once more, without a step. */
    Outcome repeat(NounModel noun, Query query) {
        var function = switch (query.kind()) {
            case COUNT_BY -> Aggregation.Function.COUNT;
            case MIN -> Aggregation.Function.MIN;
            case MAX -> Aggregation.Function.MAX;
            default -> Aggregation.Function.SUM;
        };
        var request = query.request();
        var aggregation = new Aggregation(
                function, request.path("field").textValue(), request.path("by").textValue());
        return query(noun, Filters.parse(request.path("where"), noun), aggregation, MAX_GROUPS + 1);
    }

    private static void requireGroup(NounModel noun, String field) {
        var shape = Filters.shape(noun, field);
        if (shape == null
                || shape instanceof Shape.ListOf
                || shape instanceof Shape.MapOf
                || shape instanceof Shape.Struct) {
            throw new KontorException(
                    Code.VALUE_MISFIT,
                    noun.name() + " cannot be grouped by " + field + ", which is "
                            + (shape == null ? "not one of its fields" : shape.word())
                            + "; group by a text, a number, a time or a choice");
        }
    }

    private @Nullable String fieldIn(NounModel noun, @Nullable String field) {
        if (field != null && steps.isOldRelease() && Filters.shape(noun, field) == null) {
            throw steps.block("it counts or adds by " + noun.name() + "." + field + ", which is gone");
        }
        return field == null ? null : Translation.path(noun.shape(), field);
    }

    private Outcome query(NounModel own, Filter where, Aggregation asked, int limit) {
        var noun = steps.newest(own);
        var filter = FilterTranslation.of(own, noun, where);
        host.queries(noun, filter);
        var aggregation = new Aggregation(asked.function(), fieldIn(noun, asked.field()), fieldIn(noun, asked.by()));
        var mixed = mixedCurrencies(noun, filter, aggregation);
        if (mixed != null) {
            return mixed;
        }
        var figures = StoreRefusal.await(host, host.store().aggregate(noun.name(), filter, aggregation, limit));
        if (figures.size() > MAX_GROUPS) {
            return new Refused(
                    Code.TOO_MANY_ROWS,
                    "more than " + MAX_GROUPS + " values of " + aggregation.by() + " among these " + noun.name()
                            + "; group by a field with fewer, or narrow the condition");
        }
        var rows = Json.list();
        figures.forEach(figure -> rows.addObject()
                .put("group", figure.group())
                .set("value", Json.of(figure.value() == null ? null : plain(figure.value()))));
        return new Done(rows);
    }

    private @Nullable Refused mixedCurrencies(NounModel noun, Filter filter, Aggregation aggregation) {
        var amount = aggregation.field();
        if (amount == null) {
            return null;
        }
        var currency = new AmountCurrency(noun, amount);
        if (!currency.isCertain() || currency.fields().contains(aggregation.by())) {
            return null;
        }
        var field = currency.fields().getFirst();
        var groups = StoreRefusal.await(
                host,
                host.store()
                        .aggregate(
                                noun.name(),
                                filter,
                                new Aggregation(aggregation.function(), amount, field),
                                MAX_CURRENCIES));
        var names = groups.stream()
                .filter(group -> group.value() != null)
                .flatMap(group -> Stream.ofNullable(currency.in(_ -> Json.of(group.group()))))
                .map(name -> name.toUpperCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
        return names.size() < 2
                        || (aggregation.by() != null
                                && isEachInOneCurrency(noun, filter, aggregation, currency, groups))
                ? null
                : new Refused(
                        Code.MIXED_CURRENCIES,
                        noun.name() + "." + amount + " is in " + String.join(" and ", names)
                                + " among these rows, and cannot be combined; name one " + field
                                + " in the condition, or use db.sumBy with that field");
    }

    private boolean isEachInOneCurrency(
            NounModel noun, Filter filter, Aggregation aggregation, AmountCurrency currency, List<Figure> currencies) {
        var byGroup = new HashMap<@Nullable String, String>();
        for (var one : currencies) {
            var name = currency.in(_ -> Json.of(one.group()));
            var only = Filters.parse(Json.object().put(currency.fields().getFirst(), one.group()), noun);
            var figures = StoreRefusal.await(
                    host,
                    host.store()
                            .aggregate(noun.name(), new Filter.All(List.of(filter, only)), aggregation, MAX_GROUPS));
            for (var figure : figures) {
                if (name != null
                        && figure.value() != null
                        && !name.equalsIgnoreCase(byGroup.computeIfAbsent(figure.group(), _ -> name))) {
                    return false;
                }
            }
        }
        return true;
    }

    // The form that a replay reads from the record: 1E+3 would come back as 1000.
    private static BigDecimal plain(BigDecimal value) {
        return value.scale() < 0 ? value.setScale(0) : value;
    }

    private static @Nullable String text(JsonNode node) {
        return node.isNull() ? null : node.asText();
    }

    private static @Nullable BigDecimal decimal(JsonNode node) {
        return node.isNull() ? null : node.decimalValue();
    }

    // --- semantic search

    public <E> List<Found<E>> search(
            NounModel noun, Function<JsonNode, E> entity, Embedding embedding, Where<E> where, int limit) {
        if (limit < 1 || limit > MAX_FOUND) {
            throw new KontorException(
                    Code.VALUE_MISFIT, "a search for " + limit + " " + noun.name() + "; expected 1 to " + MAX_FOUND);
        }
        var filter = Filters.of(noun, where);
        var request = Json.object().put("limit", limit);
        // The vector itself would mean nothing to a reader of the step.
        request.put("embedding", Ids.hash(Json.text(Json.of(embedding.values()))));
        request.set("where", Filters.json(filter));
        var rows = Values.done(steps.read(
                StepKind.SEARCH,
                noun.name(),
                request,
                _ -> found(StoreRefusal.await(
                        host,
                        host.store()
                                .nearest(
                                        steps.newest(noun).name(),
                                        ModelSteps.vector(embedding),
                                        FilterTranslation.of(noun, steps.newest(noun), filter),
                                        limit)))));
        var found = new ArrayList<Found<E>>();
        rows.forEach(row -> found.add(
                new Found<>(entity.apply(row.get("state")), row.get("score").asDouble())));
        return found;
    }

    private static Outcome found(List<Scored> scored) {
        var rows = Json.list();
        scored.forEach(one -> rows.addObject()
                .put("id", one.row().id())
                .put("score", one.score())
                .<ObjectNode>set("state", Json.of(one.row().entity().state())));
        return new Done(rows);
    }
}
