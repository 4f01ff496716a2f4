package kontor.node.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Formats values for a terminal. */
public final class Text {
    /** The placeholder for a missing value. */
    public static final String NOTHING = "-";

    private static final int MIN_WRAPPED = 20;

    private Text() {}

    /** Formats a value on one line: text without quotes, {@code -} for null, JSON for anything else. */
    public static String of(@Nullable JsonNode value) {
        if (value == null || value.isMissingNode() || value.isNull()) {
            return NOTHING;
        }
        return plain(value.isTextual() ? value.textValue() : Json.text(value));
    }

    /** Formats a member's value on one line. */
    public static String of(JsonNode object, String member) {
        return of(object.get(member));
    }

    /** Formats every member as {@code name=value}. */
    public static String members(@Nullable JsonNode object) {
        if (object == null || !object.isObject()) {
            return of(object);
        }
        var members = new ArrayList<String>();
        object.properties().forEach(member -> members.add(plain(member.getKey()) + "=" + of(member.getValue())));
        return members.isEmpty() ? NOTHING : String.join(", ", members);
    }

    /** Escapes characters that could control the terminal, because stored data is untrusted. */
    public static String plain(String text) {
        if (text.codePoints().noneMatch(Text::isControl)) {
            return text;
        }
        var plain = new StringBuilder();
        text.codePoints().forEach(point -> {
            switch (point) {
                case '\n' -> plain.append("\\n");
                case '\t' -> plain.append("\\t");
                case '\r' -> plain.append("\\r");
                default -> {
                    if (isControl(point)) {
                        plain.append("\\u%04x".formatted(point));
                    } else {
                        plain.appendCodePoint(point);
                    }
                }
            }
        });
        return plain.toString();
    }

    // Control characters, bidirectional formatting characters, and line and paragraph separators.
    private static boolean isControl(int point) {
        return Character.isISOControl(point)
                || (point >= 0x202a && point <= 0x202e)
                || (point >= 0x2066 && point <= 0x2069)
                || point == 0x2028
                || point == 0x2029;
    }

    /** Truncates the text to this many characters, ending with an ellipsis if any were removed. */
    public static String shortened(String text, int max) {
        if (length(text) <= max) {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, Math.max(0, max - 1))) + "…";
    }

    /** Returns a text after a label, in lines of at most this width that break after a space or a comma if they can. */
    public static List<String> wrapped(String label, String text, int width) {
        var lines = new ArrayList<String>();
        int room = Math.max(MIN_WRAPPED, width - length(label));
        var prefix = label;
        var rest = text;
        while (length(rest) > room) {
            int limit = rest.offsetByCodePoints(0, room);
            int gap = Math.max(rest.lastIndexOf(' ', limit - 1), rest.lastIndexOf(',', limit - 1));
            int end = gap > 0 ? gap + 1 : limit;
            lines.add((prefix + rest.substring(0, end)).stripTrailing());
            rest = rest.substring(end);
            prefix = " ".repeat(length(label));
        }
        lines.add(prefix + rest);
        return lines;
    }

    /** Returns the length in code points. */
    public static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** {@code 1,234}. */
    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** {@code 1 row}, {@code 1,234 rows}. */
    public static String count(long number, String one) {
        return String.format(Locale.ROOT, "%,d %s%s", number, one, number == 1 ? "" : "s");
    }
}
