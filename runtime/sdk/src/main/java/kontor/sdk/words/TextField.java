package kontor.sdk.words;

import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.words.Condition.Operator;
import org.jetbrains.annotations.ApiStatus;

/** A text field. Comparisons are case-sensitive and literal, except for {@link #matches}. */
public final class TextField<E> extends OrderedField<E, String> {
    public TextField(Noun<E> noun, String name) {
        super(noun, name);
    }

    /** Matches if the field starts with the text. */
    public Condition<E> startsWith(String text) {
        return condition(Operator.STARTS_WITH, text);
    }

    /** Matches if the field contains the text. */
    public Condition<E> contains(String text) {
        return condition(Operator.CONTAINS, text);
    }

    /** Matches if the field contains the text, ignoring case and accents: {@code "beyonce"} finds "Beyoncé Live". No index serves it. */
    public Condition<E> matches(String text) {
        return condition(Operator.MATCHES, text);
    }

    /** Matches if the field {@linkplain #matches matches} each word of the text, in any order. Spaces and commas separate the words. */
    public Condition<E> matchesWords(String text) {
        return new Condition.All<>(wordsOf(text).stream().map(this::matches).toList());
    }

    /** Returns the words of a search. A text without any has one empty word, which every text contains. */
    @ApiStatus.Internal
    public static List<String> wordsOf(String text) {
        var words = Stream.of(text.split("(?U)[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
        return words.isEmpty() ? List.of("") : words;
    }
}
