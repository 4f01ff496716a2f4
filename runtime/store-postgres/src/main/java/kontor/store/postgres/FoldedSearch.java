package kontor.store.postgres;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.text.Folding;
import kontor.store.sql.Sql;

/**
 * {@code $matches} as a regular expression that lists the variants of each letter. PostgreSQL's own {@code lower} and {@code unaccent}
 * depend on the server's locale and extensions, and would give other results than the other stores.
 */
final class FoldedSearch {
    private static final String MARKS = "[" + literal(Folding.FIRST_MARK) + "-" + literal(Folding.LAST_MARK) + "]*";

    /** The planes above this one have no letters with case or accents, but ideographs that are equivalent to others. */
    private static final int LAST_FOLDED = 0x2ffff;

    /** For each folded text, the other code points that fold to it. */
    private static final Map<String, List<Integer>> VARIANTS = IntStream.rangeClosed(0, LAST_FOLDED)
            .filter(point -> Character.isDefined(point) && !Folding.of(point).equals(Character.toString(point)))
            .boxed()
            .collect(Collectors.groupingBy(point -> Folding.of(point.intValue())));

    /** The texts of two letters to which single ones fold, such as "ss". */
    private static final List<String> DIGRAPHS = VARIANTS.keySet().stream()
            .filter(folded -> folded.codePointCount(0, folded.length()) > 1)
            .sorted()
            .toList();

    private FoldedSearch() {}

    /** Returns the condition that a stored text contains the wanted one. It is NULL if the stored text is. */
    static Sql in(Sql stored, String wanted) {
        var folded = Folding.of(wanted);
        var spelled = stored;
        // The wanted text may begin or end inside a digraph, so those are spelled out first.
        for (var digraph : DIGRAPHS) {
            if (digraph.chars().anyMatch(letter -> folded.indexOf(letter) >= 0)) {
                spelled = Sql.of(
                        "regexp_replace(",
                        spelled,
                        ", ",
                        Sql.value("[" + variants(digraph) + "]"),
                        ", ",
                        Sql.value(digraph),
                        ", 'g')");
            }
        }
        var pattern = folded.codePoints().mapToObj(FoldedSearch::letter).collect(Collectors.joining(MARKS));
        return Sql.of(spelled, " ~ ", Sql.value(pattern));
    }

    private static String letter(int point) {
        var letter = Character.toString(point);
        var own = Texts.escape(letter)
                .codePoints()
                .mapToObj(FoldedSearch::literal)
                .collect(Collectors.joining());
        return VARIANTS.containsKey(letter) ? "[" + own + variants(letter) + "]" : own;
    }

    private static String variants(String folded) {
        return VARIANTS.getOrDefault(folded, List.of()).stream()
                .map(FoldedSearch::literal)
                .collect(Collectors.joining());
    }

    private static String literal(int point) {
        return "\\U%08x".formatted(point);
    }
}
