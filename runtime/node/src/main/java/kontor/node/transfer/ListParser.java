package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Parses a list in one cell: a JSON array, or elements with one separator for the whole column. */
final class ListParser implements CellParser {
    private static final String SEPARATORS = ";|\n,";

    private final String column;
    private final CellParser element;
    private final boolean numbers;
    private final TreeSet<Character> found = new TreeSet<>();
    private @Nullable Character separator;

    ListParser(String column, CellParser element, @Nullable Character separator) {
        this.column = column;
        this.element = element;
        this.numbers = element instanceof NumberParser;
        this.separator = separator;
    }

    private static @Nullable JsonNode json(String cell) {
        var list = cell.startsWith("[") ? SimpleParser.parsed(cell) : null;
        return list != null && list.isArray() ? list : null;
    }

    @Override
    public void inspect(String cell) {
        if (json(cell) != null) {
            return;
        }
        for (int i = 0; i < cell.length(); i++) {
            if (SEPARATORS.indexOf(cell.charAt(i)) >= 0) {
                found.add(cell.charAt(i));
            }
        }
        var between = separator == null ? numbers ? ";|\n" : SEPARATORS : separator.toString();
        parts(cell, between).forEach(element::inspect);
    }

    @Override
    public void settle(Questions questions) {
        if (separator == null && (found.size() > 1 || (numbers && found.contains(',')))) {
            var choices = new ArrayList<>(found);
            var answers = choices.stream().map(ListParser::name).toList();
            separator = choices.get(questions.choose(
                    "column '" + column + "' holds lists, and " + String.join(" or ", answers)
                            + " may separate their elements",
                    answers,
                    "say which, as in --lists '" + (choices.contains(';') ? ';' : choices.getFirst()) + "'"));
        } else if (separator == null && !found.isEmpty()) {
            separator = found.first();
        }
        element.settle(questions);
    }

    private static String name(char separator) {
        return separator == '\n' ? "a new line" : "'" + separator + "'";
    }

    /** Splits at any of these characters and drops empty parts. */
    private static List<String> parts(String cell, String separators) {
        var parts = new ArrayList<String>();
        for (var part : cell.split("[" + Pattern.quote(separators) + "]", -1)) {
            var text = Cells.trimmed(part);
            if (!text.isEmpty()) {
                parts.add(text);
            }
        }
        return parts;
    }

    @Override
    public JsonNode parse(String cell) {
        var json = json(cell);
        if (json != null) {
            return json;
        }
        var list = Json.list();
        (separator == null ? List.of(cell) : parts(cell, separator.toString()))
                .forEach(part -> list.add(element.parse(part)));
        return list;
    }

    @Override
    public String description() {
        var elements = "list of " + element.description();
        return separator == null ? elements : elements + ", separated by " + name(separator);
    }
}
