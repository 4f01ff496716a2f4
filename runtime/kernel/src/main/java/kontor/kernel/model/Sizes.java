package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Counts the bytes of JSON in UTF-8, without writing it. */
public final class Sizes {
    /** Twice the depth of JSON from outside, so that a rule can wrap whatever it is given. */
    private static final int MAX_DEPTH = 2 * Json.MAX_DEPTH;

    /** For each ASCII character, the number of bytes that escaping adds. */
    private static final byte[] ESCAPES = new byte[0x80];

    static {
        Arrays.fill(ESCAPES, 0, ' ', (byte) 5);
        "\b\t\n\f\r\"\\".chars().forEach(c -> ESCAPES[c] = 1);
    }

    private Sizes() {}

    /** Returns the size of a value as compact text, or 0 for null. */
    public static long of(@Nullable JsonNode node) {
        if (node == null) {
            return 0;
        }
        if (node instanceof TextNode || node instanceof BinaryNode) {
            return ofText(node.asText());
        }
        if (JsonText.isLong(node)) {
            return ofNumber(node.longValue());
        }
        if (!(node instanceof ContainerNode)) {
            return (node.isBigDecimal() ? Json.text(node) : node.asText()).length();
        }
        long sum = 2L + Math.max(0, node.size() - 1);
        for (var member : node.properties()) {
            sum += ofText(member.getKey()) + 1 + of(member.getValue());
        }
        if (node.isArray()) {
            for (var element : node) {
                sum += of(element);
            }
        }
        return sum;
    }

    private static int ofNumber(long number) {
        int characters = number < 0 ? 2 : 1;
        for (long left = number / 10; left != 0; left /= 10) {
            characters++;
        }
        return characters;
    }

    /** Whether a value of this size is nested more deeply than a rule may nest it. */
    public static boolean isTooDeep(JsonNode node, long bytes) {
        return bytes > 2L * MAX_DEPTH && isDeeperThan(node, MAX_DEPTH);
    }

    private static boolean isDeeperThan(JsonNode node, int levels) {
        if (node instanceof ContainerNode) {
            for (var member : node) {
                if (levels == 0 || isDeeperThan(member, levels - 1)) {
                    return true;
                }
            }
            return levels == 0;
        }
        return false;
    }

    /** Returns the error's text for a value that {@link #isTooDeep}. */
    public static String tooDeep(String what) {
        return what + " is nested more than " + MAX_DEPTH + " levels deep; make it flatter, or write it as text";
    }

    /** Returns the size of a string, including its quotes and escapes. */
    public static long ofText(String text) {
        long sum = text.length() + 2L;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                sum += ESCAPES[c];
            } else {
                sum += c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
            }
        }
        return sum;
    }
}
