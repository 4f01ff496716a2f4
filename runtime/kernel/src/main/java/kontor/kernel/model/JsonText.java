package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HexFormat;

/**
 * Writes a tree as compact text, exactly as Jackson does, because stored hashes are computed from this text. A message
 * is written about ten times, in pieces of a few dozen bytes, and for those Jackson takes longer to set up a generator
 * than to write.
 */
final class JsonText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private JsonText() {}

    static String of(JsonNode node) {
        var text = new StringBuilder(128);
        write(node, text, 0);
        return text.toString();
    }

    private static void write(JsonNode node, StringBuilder text, int depth) {
        if (node instanceof TextNode) {
            quote(node.textValue(), text);
        } else if (node instanceof ObjectNode object && depth < Json.MAX_DEPTH) {
            writeMembers(object, text, depth + 1);
        } else if (node instanceof ArrayNode list && depth < Json.MAX_DEPTH) {
            writeElements(list, text, depth + 1);
        } else if (node instanceof IntNode || node instanceof LongNode) {
            text.append(node.longValue());
        } else if (node instanceof NullNode || node instanceof BooleanNode || node.isBigInteger()) {
            text.append(node.asText());
        } else if (node.isBigDecimal() && Math.abs((long) node.decimalValue().scale()) < 100) {
            text.append(node.decimalValue().toPlainString());
        } else {
            text.append(Json.generated(node));
        }
    }

    private static void writeMembers(ObjectNode object, StringBuilder text, int depth) {
        int empty = text.append('{').length();
        for (var member : object.properties()) {
            if (text.length() > empty) {
                text.append(',');
            }
            quote(member.getKey(), text);
            write(member.getValue(), text.append(':'), depth);
        }
        text.append('}');
    }

    private static void writeElements(ArrayNode list, StringBuilder text, int depth) {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
            write(list.get(i), i == 0 ? text : text.append(','), depth);
        }
        text.append(']');
    }

    private static void quote(String value, StringBuilder text) {
        text.append('"');
        int from = 0;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') {
                text.append(value, from, i).append(escape(c));
                from = i + 1;
            }
        }
        text.append(from == 0 ? value : value.substring(from)).append('"');
    }

    private static String escape(char c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\b' -> "\\b";
            case '\t' -> "\\t";
            case '\n' -> "\\n";
            case '\f' -> "\\f";
            case '\r' -> "\\r";
            default -> "\\u" + HEX.toHexDigits(c);
        };
    }
}
