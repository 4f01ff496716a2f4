package kontor.vocabulary;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/**
 * Extracts the Javadoc of records for the generated words. Compiled classes have no Javadoc, and yield empty strings.
 */
final class Javadocs {
    private static final Pattern BLOCK_TAG = Pattern.compile("(?m)^\\s*@");
    private static final Pattern SENTENCE = Pattern.compile("^.*?\\.(?=\\s|$)");
    private static final Pattern LINK = Pattern.compile("\\{@link(?:plain)?\\s+([^}\\s]+)(?:\\s+([^}]+))?}");

    private final Elements elements;

    Javadocs(Elements elements) {
        this.elements = elements;
    }

    /** Returns the first sentence of an element's Javadoc. */
    String firstSentence(Element element) {
        var comment = elements.getDocComment(element);
        if (comment == null) {
            return "";
        }
        var text = collapseSpaces(BLOCK_TAG.split(comment, 2)[0]);
        var sentence = SENTENCE.matcher(text);
        return sanitized(sentence.find() ? sentence.group() : text);
    }

    /** Returns the {@code @param} text of a record's component. */
    String param(Element record, String component) {
        var comment = elements.getDocComment(record);
        if (comment == null) {
            return "";
        }
        for (var block : BLOCK_TAG.splitAsStream(comment).toList()) {
            var words = block.strip().split("\\s+", 3);
            if (words.length == 3 && words[0].equals("param") && words[1].equals(component)) {
                return sanitized(collapseSpaces(words[2]));
            }
        }
        return "";
    }

    private static String collapseSpaces(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /**
     * Turns links into code, because their targets may not resolve in the generated class. Drops text with an unclosed
     * tag, which would break the page.
     */
    private static String sanitized(String text) {
        var plain = LINK.matcher(text).replaceAll(link -> {
            var label = link.group(2) == null ? link.group(1).replace('#', '.') : link.group(2);
            return Matcher.quoteReplacement("{@code " + label + "}");
        });
        var open = plain.chars().filter(c -> c == '{').count();
        var closed = plain.chars().filter(c -> c == '}').count();
        return open == closed && !plain.contains("<pre") ? plain : "";
    }
}
