package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.backend.DuplicateValues;
import kontor.kernel.backend.Parallel;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Layout;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;
import kontor.kernel.where.MailAddress;
import kontor.kernel.where.Matching;
import kontor.sdk.words.Condition.Operator;

/**
 * Turns a filter into one without personal fields, which matches at least the same rows. An equality on a unique personal field becomes
 * the ids that have claimed the value. Blocks.
 */
final class PlainFilter {
    /** The longest list that a store compares. */
    private static final int MAX_IDS = 10_000;

    /** A claim spells out all digits of a number. */
    private static final int MAX_SCALE = 1_000;

    private static final int FEW_VALUES = 50;
    /** About so many rows are decrypted in the time of one lookup. */
    private static final int ROWS_PER_LOOKUP = 4;

    private static final Pattern COMBINING_MARK = Pattern.compile("\\p{M}");

    private final Queries store;
    private final NounModel noun;
    private final Layout layout;
    private final KeyCache keys;
    private final Map<Store.Claim, Set<String>> holders = new HashMap<>();

    PlainFilter(Queries store, NounModel noun, Layout layout, KeyCache keys) {
        this.store = store;
        this.noun = noun;
        this.layout = layout;
        this.keys = keys;
    }

    Filter of(Filter filter) {
        var plain = widened(filter, false);
        // A row that changes from one of the values to another can slip between the reads of their claims.
        return holders.size() > 1 ? widened(filter, false) : plain;
    }

    private Filter widened(Filter filter, boolean isNegated) {
        if (filter.fields().noneMatch(layout::covers)) {
            return isNegated ? new Filter.Not(filter) : filter;
        }
        return switch (filter) {
            case Filter.Not(var not) -> widened(not, !isNegated);
            case Filter.All(var all) -> isNegated ? any(all, true) : all(all, false);
            case Filter.Any(var any) -> isNegated ? all(any, true) : any(any, false);
            case Filter.Compare(var field, var operator, var value)
            when operator == (isNegated ? Operator.NE : Operator.EQ) -> among(field, List.of(value));
            case Filter.Compare(var field, var operator, var values)
            when operator == (isNegated ? Operator.NIN : Operator.IN) ->
                among(field, values.valueStream().toList());
            case Filter.Compare _ -> Filter.EVERY;
        };
    }

    private Filter all(List<Filter> filters, boolean isNegated) {
        return new Filter.All(filters.stream()
                .map(one -> widened(one, isNegated))
                .flatMap(one -> one instanceof Filter.All(var all) ? all.stream() : Stream.of(one))
                .toList());
    }

    private Filter any(List<Filter> filters, boolean isNegated) {
        var any =
                filters.stream().map(one -> widened(one, isNegated)).distinct().toList();
        return any.contains(Filter.EVERY) ? Filter.EVERY : new Filter.Any(any);
    }

    private Filter among(String name, List<JsonNode> values) {
        return noun.fields().stream()
                .filter(field -> field.name().equals(name) && field.unique())
                .findAny()
                .map(field -> among(new FieldClaims(noun, field), values))
                .orElse(Filter.EVERY);
    }

    private Filter among(FieldClaims field, List<JsonNode> values) {
        var until = field.completeUntil(keys.registry().fields()).orElse(null);
        var erased = field.erased();
        if (until == null
                || isScanCheaper(values.size())
                || values.stream()
                        .anyMatch(value -> !hasOneClaim(value)
                                || Matching.equal(field.field().shape(), erased, value))) {
            return Filter.EVERY;
        }
        var claims =
                values.stream().map(value -> field.claim(keys, "", value, 0)).toList();
        var found =
                await(Parallel.all(claims, Parallel.GENTLY, claim -> DuplicateValues.holders(store::claimant, claim)));
        var ids = new TreeSet<String>();
        for (int i = 0; i < claims.size(); i++) {
            var known = holders.computeIfAbsent(claims.get(i), _ -> new HashSet<>());
            known.addAll(found.get(i));
            ids.addAll(known);
        }
        if (ids.size() > MAX_IDS) {
            return Filter.EVERY;
        }
        var claimed = new Filter.Compare("id", Operator.IN, Json.of(ids));
        return until.equals(Instant.MAX) ? claimed : new Filter.Any(List.of(claimed, FieldClaims.writtenSince(until)));
    }

    private boolean isScanCheaper(int values) {
        int rows = values * ROWS_PER_LOOKUP;
        return values > FEW_VALUES
                && await(store.ids(noun.name(), Filter.EVERY, null, rows)).size() < rows;
    }

    /** Whether all values that equal an operand have its claim. */
    private static boolean hasOneClaim(JsonNode operand) {
        if (operand instanceof MailAddress) {
            // A mark may combine with a letter in only one of its cases.
            return kontor.sdk.MailAddress.isOne(operand.textValue())
                    && !COMBINING_MARK.matcher(operand.textValue()).find();
        }
        return operand.isTextual()
                || (operand.isNumber() && Math.abs((long) operand.decimalValue().scale()) <= MAX_SCALE);
    }
}
