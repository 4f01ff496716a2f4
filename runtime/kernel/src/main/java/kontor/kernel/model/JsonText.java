package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Reads and writes JSON text with a mapper.
 *
 * <p>It writes a tree itself, exactly as Jackson does, because stored hashes are computed from this text. A message is
 * written about ten times, in pieces of a few dozen bytes, and for those Jackson takes longer to set up a generator than
 * to write.
 */
final class JsonText {
    /** The maximum nesting depth of JSON from outside. */
    static final int MAX_DEPTH = 64;

    /** A place in Jackson's messages. */
    private static final Pattern PLACE = Pattern.compile("\\[Source: [^]]*line: (\\d+), column: (\\d+)]");

    /** The parts of Jackson's messages that name its settings, which a sender cannot change. */
    private static final Pattern SETTING = Pattern.compile(": enable `[^`]*` to allow|, from `[^`]*`"
            + "| \\(not recognized as one since [^)]*\\)| \\(bound as `[^`]*`\\): not allowed as per `[^`]*`");

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** The builders that are not in use. Growing a new one takes three times the bytes of its text, and each run has a new thread. */
    private static final Queue<StringBuilder> IDLE = new ConcurrentLinkedQueue<>();

    private static final int MAX_IDLE_CHARS = 64 * 1024;

    private JsonText() {}

    static String of(JsonMapper mapper, JsonNode node) {
        if (isLong(node)) {
            return Long.toString(node.longValue());
        }
        var text = Objects.requireNonNullElseGet(IDLE.poll(), StringBuilder::new);
        write(mapper, node, text, 0);
        var written = text.toString();
        if (text.capacity() <= MAX_IDLE_CHARS) {
            text.setLength(0);
            IDLE.add(text);
        }
        return written;
    }

    private static void write(JsonMapper mapper, JsonNode node, StringBuilder text, int depth) {
        if (node instanceof TextNode) {
            quote(node.textValue(), text);
        } else if (node instanceof ObjectNode object && depth < MAX_DEPTH) {
            writeMembers(mapper, object, text, depth + 1);
        } else if (node instanceof ArrayNode list && depth < MAX_DEPTH) {
            writeElements(mapper, list, text, depth + 1);
        } else if (isLong(node)) {
            text.append(node.longValue());
        } else if (node instanceof NullNode || node instanceof BooleanNode || node.isBigInteger()) {
            text.append(node.asText());
        } else if (node.isBigDecimal() && Math.abs((long) node.decimalValue().scale()) < 100) {
            text.append(node.decimalValue().toPlainString());
        } else {
            text.append(generated(mapper, node));
        }
    }

    /** Whether a value is a whole number of at most 64 bits. Sums are kept as BigInteger, whose own text is costly. */
    static boolean isLong(JsonNode node) {
        return node.isIntegralNumber() && node.canConvertToLong();
    }

    private static void writeMembers(JsonMapper mapper, ObjectNode object, StringBuilder text, int depth) {
        int empty = text.append('{').length();
        for (var member : object.properties()) {
            if (text.length() > empty) {
                text.append(',');
            }
            quote(member.getKey(), text);
            write(mapper, member.getValue(), text.append(':'), depth);
        }
        text.append('}');
    }

    private static void writeElements(JsonMapper mapper, ArrayNode list, StringBuilder text, int depth) {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
            write(mapper, list.get(i), i == 0 ? text : text.append(','), depth);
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

    /** Writes compact text with Jackson's generator. */
    private static String generated(JsonMapper mapper, JsonNode node) {
        try {
            return mapper.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    // --- reading

    static JsonNode read(JsonMapper mapper, String text) {
        try {
            return mapper.readTree(text);
        } catch (JsonProcessingException e) {
            throw malformed(e);
        }
    }

    static JsonNode read(JsonMapper mapper, byte[] utf8) {
        try {
            var node = mapper.readTree(utf8);
            if (node instanceof MissingNode) {
                throw new KontorException(Code.MALFORMED_REQUEST, "the body is empty; expected JSON");
            }
            return node;
        } catch (JsonProcessingException e) {
            throw malformed(e);
        } catch (IOException e) {
            throw new KontorException(Code.MALFORMED_REQUEST, "the body could not be read as UTF-8 JSON");
        }
    }

    private static KontorException malformed(JsonProcessingException e) {
        var at = e.getLocation();
        var where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        var problem = PLACE.matcher(e.getOriginalMessage()).replaceAll("line $1, column $2");
        return new KontorException(
                Code.MALFORMED_REQUEST,
                "not JSON" + where + ": " + SETTING.matcher(problem).replaceAll(""));
    }
}
