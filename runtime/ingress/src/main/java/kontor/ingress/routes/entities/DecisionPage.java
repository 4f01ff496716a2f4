package kontor.ingress.routes.entities;

import io.helidon.http.HeaderNames;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.ingress.http.Reply;
import kontor.kernel.model.FileForm;
import kontor.sdk.builtin.Task;
import org.jspecify.annotations.Nullable;

/** The pages behind the link of a task. They have no script, and load nothing. */
final class DecisionPage {
    private static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
    private static final DateTimeFormatter DUE = DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);
    private static final Pattern FILE_LINK =
            Pattern.compile("https?://\\S+(/files/" + FileForm.ID + "/signed/[0-9a-f-]+)");

    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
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
            button { flex: 1 1 8rem; min-height: 3rem; border: 0; border-radius: .4rem; font: inherit; font-weight: 600;
                     color: #fff; background: #1f5fbf; cursor: pointer }
            button::first-letter, dt::first-letter { text-transform: uppercase }
            [role=alert] { font-weight: 600 }
            </style>
            """;

    private DecisionPage() {}

    private static List<String> choices(Task task) {
        return task.outcomes() == null
                ? List.of()
                : task.outcomes().stream()
                        .filter(one -> !one.equals(Task.EXPIRED))
                        .toList();
    }

    static Reply question(int status, Task task, @Nullable String problem) {
        var buttons = choices(task).stream()
                .map(one -> "<button name=\"outcome\" value=\"%1$s\">%1$s</button>".formatted(escape(one)))
                .collect(Collectors.joining());
        var free = task.outcomes() == null;
        return page(
                status,
                task.title(),
                (problem == null ? "" : "<p role=\"alert\">" + problem + "</p>")
                        + (task.data() == null ? "" : html(task.data()))
                        + "<form method=\"post\">"
                        + (free ? "<label>Your answer<input name=\"outcome\" maxlength=\"200\" required></label>" : "")
                        + "<label>Reason (optional)<textarea name=\"reason\" rows=\"3\" maxlength=\"5000\"></textarea></label>"
                        + "<div class=\"answers\">" + (free ? "<button>Send</button>" : buttons) + "</div></form>"
                        + "<small>"
                        + (task.due() == null ? "" : "Please answer by " + DUE.format(task.due()) + ". ")
                        + "An answer cannot be changed.</small>");
    }

    static Reply thanks(Task task, String outcome) {
        return page(200, "Thank you", about(task) + "<p>Your answer is recorded: " + strong(outcome) + "</p>");
    }

    static Reply received(Task task) {
        return page(
                202,
                "Thank you",
                about(task) + "<p>Your answer has arrived. Open this page later to see whether it counted.</p>");
    }

    static Reply answeredBefore(int status, Task task) {
        return page(
                status,
                "Already answered",
                about(task) + "<p>The answer was: " + strong(String.valueOf(task.outcome())) + "</p>");
    }

    /** Only a task that was withdrawn has a reason for its expiry. That reason is not for the reader. */
    static Reply expired(@Nullable Task task) {
        if (task != null && task.state() == Task.State.EXPIRED && task.reason() != null) {
            return page(
                    410, "This request has been withdrawn", about(task) + "<p>Your answer is no longer needed.</p>");
        }
        return page(
                410,
                "This link has expired",
                "<p>The time to answer is over. Please contact the sender of the mail.</p>");
    }

    static Reply invalid() {
        return page(
                404,
                "This link is not valid",
                "<p>Please open the whole link, as it is in the mail. If that does not help, contact its sender.</p>");
    }

    private static String about(Task task) {
        return "<p>" + escape(task.title()) + "</p>";
    }

    private static String strong(String text) {
        return "<strong>" + escape(text) + "</strong>";
    }

    private static String html(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .map(entry -> "<dt>" + html(entry.getKey()) + "</dt><dd>" + html(entry.getValue()) + "</dd>")
                        .collect(Collectors.joining("", "<dl>", "</dl>"));
            case Collection<?> list -> list.stream().map(DecisionPage::html).collect(Collectors.joining("<br>"));
            case BigDecimal number -> number.toPlainString();
            default -> text(value.toString());
        };
    }

    // The link is relative, so that a text from a stranger leads to no other server.
    private static String text(String text) {
        var file = FILE_LINK.matcher(text);
        return file.matches() ? "<a href=\"../.." + file.group(1) + "\">Download</a>" : escape(text);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static Reply page(int status, String heading, String content) {
        var rest = "<title>%1$s</title><main><h1>%1$s</h1>%2$s</main></html>".formatted(escape(heading), content);
        return Reply.text(status, "text/html; charset=utf-8", HEAD + rest)
                .with(HeaderNames.create("Content-Security-Policy"), POLICY)
                .with(HeaderNames.create("X-Content-Type-Options"), "nosniff")
                .with(HeaderNames.create("Referrer-Policy"), "no-referrer")
                .with(HeaderNames.CACHE_CONTROL, "no-store");
    }
}
