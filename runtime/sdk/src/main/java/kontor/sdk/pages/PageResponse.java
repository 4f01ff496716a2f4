package kontor.sdk.pages;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link PageRequest}. The node adds the head of the document with a plain style, and forbids scripts.
 *
 * @param status its HTTP status
 * @param html a {@code <title>} and the content; null for a redirect, and for the node's page about an invalid link
 * @param language the language of that content
 * @param location the target of a redirect
 */
public record PageResponse(
        int status,
        @Nullable String html,
        @Nullable Locale language,
        @Nullable String location) {
    /** Renders a template, as a step, and returns it with the status 200. */
    public static PageResponse of(Template page) {
        return new PageResponse(200, page.render(), page.locale(), null);
    }

    /** Returns a redirect, such as the one after a {@code POST}. The URL may be relative to the page. */
    public static PageResponse redirect(String url) {
        return new PageResponse(303, null, null, url);
    }

    /** Returns the page that says that a link is not valid. */
    public static PageResponse notFound() {
        return new PageResponse(404, null, null, null);
    }
}
