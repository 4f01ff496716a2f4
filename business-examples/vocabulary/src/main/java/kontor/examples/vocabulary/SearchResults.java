package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.util.List;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * The results of a buyer's search.
 *
 * @param id the id
 * @param buyer the buyer's id
 * @param text the query
 * @param results the hits, nearest first
 */
@Noun
public record SearchResults(String id, @Indexed String buyer, String text, List<Hit> results) {
    /**
     * One result.
     *
     * @param content the content's id
     * @param title its title
     * @param price its price
     * @param score the similarity, at most 1
     */
    public record Hit(
            String content,
            @Nullable String title,
            @Nullable BigDecimal price,
            double score) {}

    /**
     * Shows the results to a buyer.
     *
     * @param buyer the buyer's id
     * @param text the query
     * @param results the hits
     */
    @Verb(value = "show", reply = SearchResults.class)
    public record Show(@Subject String buyer, String text, List<Hit> results) {}
}
