package kontor.ingress.routes.entities;

import static kontor.ingress.http.PublicPage.page;
import static kontor.kernel.text.Html.escape;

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

/** The pages behind the link of a task. */
final class DecisionPage {
    private static final DateTimeFormatter DUE = DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);
    private static final Pattern FILE_LINK =
            Pattern.compile("https?://\\S+(/files/" + FileForm.ID + "/signed/[0-9a-f-]+)");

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
}
