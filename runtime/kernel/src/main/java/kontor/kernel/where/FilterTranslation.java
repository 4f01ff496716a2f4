package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.sdk.words.Condition.Operator;

/**
 * Translates a filter of another release into one for the current noun. Both are in the form of {@link Filters#json}.
 */
public final class FilterTranslation {
    private final NounModel from;
    private final NounModel to;

    private FilterTranslation(NounModel from, NounModel to) {
        this.from = from;
        this.to = to;
    }

    /** Translates a filter. A removed field has its default, or null, in every row; a removed constant is in no row. */
    public static JsonNode of(NounModel from, NounModel to, JsonNode where) {
        return Filters.json(new FilterTranslation(from, to).filter(where));
    }

    /** Translates a filter that was built for {@code from}. */
    @SuppressWarnings("ReferenceEquality") // One object for each noun of a model.
    public static Filter of(NounModel from, NounModel to, Filter filter) {
        return from == to ? filter : new FilterTranslation(from, to).filter(Filters.json(filter));
    }

    /** Reads the filter that a step has recorded. Unlike that of a request, it is checked already and may be deep. */
    public static Filter recorded(NounModel noun, JsonNode where) {
        return new FilterTranslation(noun, noun).filter(where);
    }

    private Filter filter(JsonNode where) {
        if (where.isEmpty()) {
            return Filter.EVERY;
        }
        var name = where.fieldNames().next();
        var value = where.get(name);
        return switch (name) {
            case "$and" -> new Filter.All(value.valueStream().map(this::filter).toList());
            case "$or" -> new Filter.Any(value.valueStream().map(this::filter).toList());
            case "$not" -> new Filter.Not(filter(value));
            default ->
                compare(
                        name,
                        Filters.operator(value.fieldNames().next(), ""),
                        value.elements().next());
        };
    }

    private Filter compare(String field, Operator operator, JsonNode value) {
        var shape = Filters.shape(to, field);
        if (shape == null) {
            var blank = new EntityState(1, null, null, false, Translation.record(from.shape(), Json.object()), "");
            return constant(Matching.test(new Filter.Compare(field, operator, value), from, "", blank));
        }
        var path = Translation.path(to.shape(), field);
        if (operator == Operator.IN || operator == Operator.NIN) {
            var values =
                    value.valueStream().filter(one -> !isGone(shape, one)).map(one -> Translation.value(shape, one));
            return new Filter.Compare(path, operator, Json.list().addAll(values.toList()));
        }
        var ofElement = operator == Operator.CONTAINS && shape instanceof Shape.ListOf;
        var compared = ofElement ? ((Shape.ListOf) shape).element() : shape;
        return (ofElement || operator == Operator.EQ || operator == Operator.NE) && isGone(compared, value)
                ? constant(operator == Operator.NE)
                : new Filter.Compare(path, operator, Translation.value(compared, value));
    }

    private static boolean isGone(Shape shape, JsonNode value) {
        return shape instanceof Shape.Choice
                && !value.isNull()
                && !Fit.whole(value, shape, "").fits();
    }

    private static Filter constant(boolean matches) {
        return matches ? Filter.EVERY : new Filter.Compare("id", Operator.IN, Json.list());
    }
}
