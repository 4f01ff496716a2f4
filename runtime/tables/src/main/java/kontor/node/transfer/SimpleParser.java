package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * Parses each cell independently of the rest of its column.
 *
 * @param description describes the expected values
 * @param value parses a cell, or returns null if it is invalid
 */
record SimpleParser(String description, Function<String, @Nullable JsonNode> value) implements CellParser {
    private static final int MAX_LISTED = 40;
    private static final Set<String> TRUE =
            Set.of("true", "t", "yes", "y", "1", "on", "wahr", "ja", "j", "vrai", "oui", "verdadero", "si", "vero");
    private static final Set<String> FALSE =
            Set.of("false", "f", "no", "n", "0", "off", "falsch", "nein", "faux", "non", "falso");

    /** Accepts text unchanged. */
    static CellParser text() {
        return new SimpleParser("text", Json::of);
    }

    /** Parses the words that spreadsheets and people use for true and false. */
    static CellParser truth() {
        return new SimpleParser("true or false", cell -> {
            var word = switch (cell) {
                // MySQL writes a BIT as its byte.
                case "\0" -> "0";
                case "\1" -> "1";
                case "\\N" -> "";
                default -> FuzzyNames.plain(cell);
            };
            return TRUE.contains(word) ? Json.of(true) : FALSE.contains(word) ? Json.of(false) : null;
        });
    }

    /** Parses one of several present or former names, ignoring case, spaces and hyphens. */
    static CellParser choice(Shape.Choice choice) {
        var names = choice.names();
        Map<String, String> known = new HashMap<>();
        choice.aliases().forEach((former, name) -> known.put(FuzzyNames.plain(former), name));
        names.forEach(name -> known.put(FuzzyNames.plain(name), name));
        return new SimpleParser("one of " + String.join(", ", names), cell -> {
            var name = names.contains(cell) ? cell : known.get(FuzzyNames.plain(cell));
            return name == null ? null : Json.of(name);
        });
    }

    /** Parses the code of a currency in any case. The node checks that there is such a currency. */
    static CellParser currency() {
        return new SimpleParser("a currency such as CHF", cell -> Json.of(cell.toUpperCase(Locale.ROOT)));
    }

    /** Parses JSON, for structures that cannot be split into columns. */
    static CellParser json() {
        return new SimpleParser("JSON", SimpleParser::parsed);
    }

    /** Parses JSON if possible, and otherwise accepts the text. */
    static CellParser any() {
        return new SimpleParser("JSON or text", cell -> {
            var json = parsed(cell);
            return json == null ? Json.of(cell) : json;
        });
    }

    /** Parses a cell as JSON, or returns null. */
    static @Nullable JsonNode parsed(String cell) {
        try {
            var json = Json.parse(cell);
            return json.isMissingNode() ? null : json;
        } catch (KontorException e) {
            return null;
        }
    }

    @Override
    public JsonNode parse(String cell) {
        var found = value.apply(cell);
        if (found == null) {
            throw CellFormatException.expected(description, cell);
        }
        return found;
    }

    /** Quotes and joins names for a message. */
    static String listed(List<String> names) {
        return listed(names, Cells::quoted);
    }

    static String listed(List<String> names, Function<String, String> form) {
        var first = names.stream().limit(MAX_LISTED).map(form).collect(Collectors.joining(", "));
        return names.size() <= MAX_LISTED ? first : first + " and " + (names.size() - MAX_LISTED) + " more";
    }
}
