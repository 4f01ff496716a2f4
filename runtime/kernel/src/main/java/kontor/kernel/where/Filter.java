package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.sdk.words.Condition.Operator;
import org.jetbrains.annotations.ApiStatus;

/** A condition on rows, validated against the noun's fields, in the form that the stores and the kernel evaluate. */
public sealed interface Filter {
    /** Every row. */
    Filter EVERY = new All(List.of());

    /** Returns the field of each comparison. */
    @ApiStatus.Internal
    default Stream<String> fields() {
        return switch (this) {
            case Compare compare -> Stream.of(compare.field());
            case All(var filters) -> filters.stream().flatMap(Filter::fields);
            case Any(var filters) -> filters.stream().flatMap(Filter::fields);
            case Not(var negated) -> negated.fields();
        };
    }

    /** Returns a copy in which each comparison is replaced. */
    @ApiStatus.Internal
    default Filter replacing(Function<Compare, Filter> by) {
        return switch (this) {
            case Compare compare -> by.apply(compare);
            case All(var filters) ->
                new All(filters.stream().map(one -> one.replacing(by)).toList());
            case Any(var filters) ->
                new Any(filters.stream().map(one -> one.replacing(by)).toList());
            case Not(var negated) -> new Not(negated.replacing(by));
        };
    }

    /**
     * A comparison of one field, with MongoDB's semantics: a missing value is null; {@code NE} and {@code NIN} match
     * null; order comparisons never do; text operators but {@code MATCHES} are case-sensitive; {@code CONTAINS} tests for a
     * substring in text and for membership in a list.
     *
     * @param field the field's name, with dots to reach into a record; also {@code id}, {@code version},
     *     {@code createdAt} or {@code updatedAt}
     * @param operator the comparison
     * @param value the operand, in the field's normal form; an array for {@code IN} and {@code NIN}
     */
    record Compare(String field, Operator operator, JsonNode value) implements Filter {}

    /** Holds if all the filters hold, or if there are none. */
    record All(List<Filter> filters) implements Filter {}

    /** Holds if at least one of the filters holds, so never if there are none. */
    record Any(List<Filter> filters) implements Filter {}

    /** Holds if the filter does not. */
    record Not(Filter filter) implements Filter {}
}
