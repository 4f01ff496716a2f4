package kontor.sdk.words;

import kontor.sdk.words.Condition.Operator;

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
}
