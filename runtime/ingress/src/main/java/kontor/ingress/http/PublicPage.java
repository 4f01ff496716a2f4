package kontor.ingress.http;

import static kontor.kernel.text.Html.escape;

import io.helidon.http.HeaderNames;
import java.util.Locale;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The frame of the pages behind secret links, for people without an account. They have no script, and load nothing. */
@ApiStatus.Internal
public final class PublicPage {
    private static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /** A business's own page may show its logo, and its forms may lead on to a payment provider. */
    private static final String TEMPLATE_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src https: data:; base-uri 'none'; frame-ancestors 'none'";

    public static final String RETRY_SECONDS = "10";

    private static final String HEAD = """
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="robots" content="noindex">
            <style>
            :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
            main { max-width: 34rem; margin: 2.5rem auto; padding: 0 .75rem; overflow-wrap: anywhere }
            h1 { font-size: 1.4rem; line-height: 1.3 }
            dl { display: grid; grid-template-columns: fit-content(40%) 1fr; gap: .4rem 1rem; margin: 0 }
            dt, small { opacity: .75 }
            dd { margin: 0; white-space: pre-wrap }
            label { display: block; margin-top: 1.25rem }
            textarea, input { box-sizing: border-box; width: 100%; padding: .5rem; font: inherit }
            .answers { display: flex; flex-wrap: wrap; gap: .75rem; margin: 1rem 0 }
            button, .answers a { flex: 1 1 8rem; min-height: 3rem; border: 0; border-radius: .4rem; font: inherit; font-weight: 600;
                     color: #fff; background: #1f5fbf; cursor: pointer }
            .answers a { display: grid; place-items: center; text-decoration: none }
            button::first-letter, dt::first-letter { text-transform: uppercase }
            [role=alert] { font-weight: 600 }
            </style>
            """;

    private PublicPage() {}

    public static Reply invalid() {
        return page(
                404,
                "This link is not valid",
                "<p>Please open the whole link, as it is in the mail. If that does not help, contact its sender.</p>");
    }

    public static Reply tryAgain(int status) {
        return page(
                        status,
                        "Please try again in a moment",
                        "<p>This page is not available right now. Nothing that you have already done is lost.</p>"
                                + button("", "Try again"))
                .with(HeaderNames.RETRY_AFTER, RETRY_SECONDS);
    }

    /** Replaces a problem, whose text is for developers, with a page. Returns any other reply as it is. */
    public static Reply insteadOfProblem(Reply reply) {
        if (!Problems.TYPE.equals(reply.header(HeaderNames.CONTENT_TYPE)) || reply.status() == 405) {
            return reply;
        }
        var seconds = Objects.requireNonNullElse(reply.header(HeaderNames.RETRY_AFTER), RETRY_SECONDS);
        return reply.status() == 400 || reply.status() == 404
                ? invalid()
                : tryAgain(reply.status()).replacing(HeaderNames.RETRY_AFTER, seconds);
    }

    /** Returns a link that looks like a button. A form could not lead on to another site. */
    public static String button(String url, String label) {
        return "<div class=\"answers\"><a href=\"%s\">%s</a></div>".formatted(escape(url), escape(label));
    }

    /** Returns a page; the heading is text, and the content is HTML. */
    public static Reply page(int status, String heading, String content) {
        var rest = "<title>%1$s</title><main><h1>%1$s</h1>%2$s</main></html>".formatted(escape(heading), content);
        return document(status, "en", rest, POLICY);
    }

    /** Returns a page around the output of a template. */
    public static Reply rendered(int status, @Nullable Locale language, String html) {
        return document(status, language == null ? "en" : language.toLanguageTag(), html + "</html>", TEMPLATE_POLICY);
    }

    public static Reply redirect(String url) {
        return page(303, "Redirect", button(url, "Continue")).with(HeaderNames.LOCATION, url);
    }

    private static Reply document(int status, String language, String rest, String policy) {
        return Reply.text(
                        status,
                        "text/html; charset=utf-8",
                        "<!doctype html>\n<html lang=\"" + language + "\">\n" + HEAD + rest)
                .with(HeaderNames.create("Content-Security-Policy"), policy)
                .with(HeaderNames.create("X-Content-Type-Options"), "nosniff")
                .with(HeaderNames.create("Referrer-Policy"), "no-referrer")
                .with(HeaderNames.CACHE_CONTROL, "no-store");
    }
}
