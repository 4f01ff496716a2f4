package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * An issue of the newsletter.
 *
 * @param id the id
 * @param headline the headline
 * @param text the body
 * @param status the status
 */
@Noun(verbs = "approved")
public record Article(
        String id,
        String headline,
        String text,
        @Indexed @Nullable Status status) {
    /** The status of an article. */
    public enum Status {
        DRAFT,
        REJECTED,
        PUBLISHED
    }

    /** Returns a copy with this status. */
    public Article as(Status now) {
        return new Article(id, headline, text, now);
    }
}
