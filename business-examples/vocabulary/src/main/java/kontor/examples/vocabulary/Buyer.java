package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/** A person who searches for content. */
@Noun
public interface Buyer {
    /**
     * A buyer's search.
     *
     * @param buyer the buyer's id
     * @param text the query, in free text
     * @param maxPrice the highest price, null for no limit
     */
    @Verb(value = "searches", reply = SearchResults.class)
    record Search(
            @Subject String buyer, String text, @Nullable BigDecimal maxPrice) {}
}
