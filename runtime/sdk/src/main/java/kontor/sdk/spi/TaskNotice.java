package kontor.sdk.spi;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import kontor.sdk.builtin.Task;
import org.jspecify.annotations.Nullable;

/**
 * The mail that asks a person to decide a task. It has two forms. A run sends the {@linkplain #recorded recorded} one,
 * which must never change, because waiting runs replay that step. It becomes a {@linkplain #letter letter} when the
 * mail is composed.
 *
 * @param task the task's id
 * @param title the matter to be decided
 * @param answers the possible answers, such as {@code approved or rejected}
 * @param due the deadline
 */
public record TaskNotice(
        String task, String title, String answers, @Nullable Instant due) {
    private static final String ANSWER = "\n\nAnswer with ";
    private static final Pattern END = Pattern.compile(
            ": POST /db/Task/([^/\\s]+)/complete \\{\"outcome\": \"\\.\\.\\.\"}(?:\nPlease answer by (\\S+Z)\\.)?\\z");
    private static final DateTimeFormatter DUE = DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    /** Returns the notice of a task. */
    public static TaskNotice of(Task task) {
        var answers = task.outcomes() == null ? "your answer" : String.join(" or ", task.outcomes());
        return new TaskNotice(task.id(), task.title(), answers, task.due());
    }

    /** Returns the notice whose recorded form this text is; empty for any other mail. */
    public static Optional<TaskNotice> in(String body) {
        var end = END.matcher(body);
        int answer = end.find() ? body.lastIndexOf(ANSWER, end.start() - ANSWER.length()) : -1;
        if (answer < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TaskNotice(
                    end.group(1),
                    body.substring(0, answer),
                    body.substring(answer + ANSWER.length(), end.start()),
                    end.group(2) == null ? null : Instant.parse(end.group(2))));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns the text in the run's step. */
    public String recorded() {
        return title + ANSWER + answers + ": POST /db/Task/" + task + "/complete {\"outcome\": \"...\"}"
                + (due == null ? "" : "\nPlease answer by " + due + ".");
    }

    /** Returns the text for the person; {@code link} is null if the node makes no links. */
    public String letter(@Nullable String link) {
        var where = link == null
                ? "You find it under Tasks in the console."
                : "Give your answer on this page:\n" + link
                        + "\n\nAnyone who has this link can answer in your name, so please do not pass it on.";
        return title + "\n\nYour decision is needed: " + answers + ".\n"
                + (due == null ? "" : "Please answer by " + DUE.format(due) + ".\n") + "\n" + where + "\n";
    }
}
