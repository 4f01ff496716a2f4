package kontor.kernel.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.text.AsciiCase;
import kontor.kernel.where.Filter;
import kontor.kernel.where.MailAddress;
import kontor.kernel.where.Matching;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;

/**
 * A field of a row or a payload that must hold one of the values of a caller's claim.
 *
 * @param path its name, with dots to reach into records
 * @param isExact whether the case of a mail address counts
 */
record ClaimedField(String path, Shape shape, String claim, boolean isExact) {
    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]+@[^@\\s]+");

    boolean isList() {
        return shape instanceof Shape.ListOf;
    }

    /** Returns the shape that each value of the claim must have. */
    Shape element() {
        return shape instanceof Shape.ListOf(var element) ? element : shape;
    }

    /** Returns those values of the claim that the field can hold. */
    List<JsonNode> values(Map<String, List<String>> claims) {
        return claims.getOrDefault(claim, List.of()).stream()
                .filter(value -> !value.isEmpty())
                .map(value -> Fit.whole(Json.of(value), element(), ""))
                .filter(Fit.Result::fits)
                .map(Fit.Result::value)
                .distinct()
                .toList();
    }

    private boolean ignoresCase(JsonNode value) {
        return !isExact && ADDRESS.matcher(value.asText()).matches();
    }

    private boolean matches(JsonNode value, JsonNode given) {
        return value.equals(given)
                || (ignoresCase(value) && AsciiCase.lower(value.asText()).equals(AsciiCase.lower(given.asText())));
    }

    Filter filter(Map<String, List<String>> claims) {
        var values = values(claims);
        return values.stream().noneMatch(this::ignoresCase)
                ? among(values)
                : new Filter.Any(values.stream()
                        .map(value -> among(List.of(ignoresCase(value) ? new MailAddress(value.asText()) : value)))
                        .toList());
    }

    /** Like {@link #filter}, with exact comparisons, which a message can carry: an address matches as the claim or these records spell it. */
    Filter spelledAsIn(List<JsonNode> records, Map<String, List<String>> claims) {
        var values = values(claims);
        var spellings = records.stream()
                .map(record -> Matching.at(record, path))
                .flatMap(held -> held.isArray() ? held.valueStream() : Stream.of(held))
                .filter(held -> values.stream().anyMatch(value -> matches(value, held)));
        return among(Stream.concat(values.stream(), spellings).distinct().toList());
    }

    private Filter among(List<JsonNode> values) {
        if (values.isEmpty()) {
            return new Filter.Compare("id", Operator.IN, Json.list());
        }
        if (isList()) {
            return new Filter.Any(values.stream()
                    .<Filter>map(value -> new Filter.Compare(path, Operator.CONTAINS, value))
                    .toList());
        }
        return values.size() == 1
                ? new Filter.Compare(path, Operator.EQ, values.getFirst())
                : new Filter.Compare(path, Operator.IN, Json.list().addAll(values));
    }

    /** Returns the given value, or the claim's only one in place of JSON null. Refuses a value that is not the claim's. */
    JsonNode chosen(JsonNode given, Map<String, List<String>> claims, String pointer) {
        var values = values(claims);
        if (values.isEmpty()) {
            throw Refusal.at(
                    Code.DENIED_BY_POLICY,
                    pointer,
                    "'" + path + "' is set from the claim '" + claim
                            + "', which this caller lacks, or which does not count from its provider; see GET /auth/me and docs/policies.md#claims");
        }
        if (given.isNull() && values.size() > 1) {
            throw Refusal.at(
                    Code.BODY_MISFIT, pointer, "missing; expected one of the values of the claim '" + claim + "'");
        }
        var chosen = values.contains(given)
                ? given
                : values.stream()
                        .filter(value -> given.isNull() || matches(value, given))
                        .findFirst()
                        .orElse(null);
        if (chosen == null) {
            throw Refusal.at(
                    Code.DENIED_BY_POLICY,
                    pointer,
                    "'" + path + "' must be a value of the caller's claim '" + claim + "'"
                            + (values.size() == 1 ? "; leave it out" : ""));
        }
        return chosen;
    }

    /** Returns the JSON pointer of the field. */
    String pointer() {
        return "/" + path.replace('.', '/');
    }
}
