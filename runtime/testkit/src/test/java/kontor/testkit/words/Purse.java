package kontor.testkit.words;

import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Unique;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Money that somebody has.
 *
 * @param id the id
 * @param cents the balance
 * @param seen the numbers of the requests that have changed it, in order
 * @param tag a label that no other purse has
 */
@Noun
public record Purse(
        String id,
        @AtLeast(0) long cents,
        List<Long> seen,
        @Unique @Nullable String tag) {
    /**
     * A request about some purses.
     *
     * @param number the request's number
     * @param purses their ids; money flows from the first to the others
     * @param cents the amount for each
     */
    @Verb({
        "opened",
        "paid",
        "regretted",
        "forked",
        "hurried",
        "filled",
        "drained",
        "audited",
        "levelled",
        "tagged",
        "labelled",
        "marked"
    })
    public record Request(long number, List<String> purses, long cents) {}
}
