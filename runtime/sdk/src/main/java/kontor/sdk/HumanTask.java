package kontor.sdk;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.Task.Complete;
import kontor.sdk.builtin.Task.Completed;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.TaskNotice;
import org.jspecify.annotations.Nullable;

/** Implements {@code user.decide} with ordinary steps: a task, a wait, a reminder and a deadline. */
final class HumanTask {
    private HumanTask() {}

    static Decision of(Question question) {
        // The deadline counts from the present, however long the run took to get here.
        if (question.deadline() != null) {
            Run.current().readClock();
        }
        Instant due = question.deadline() == null ? null : now().plus(question.deadline());
        var task = db.create($.Task, task(question, due));
        mail(task, task.title());
        var answer = awaitWithReminder(question, task, due);
        return answer.map(completed -> new Decision(completed.id(), completed.outcome(), completed.reason()))
                .orElseGet(() -> expire(task));
    }

    private static Task task(Question question, @Nullable Instant due) {
        return new Task(
                Do.newId(),
                question.kind(),
                question.title(),
                question.about(),
                question.assignee(),
                Task.State.OPEN,
                question.outcomes(),
                null,
                null,
                question.data(),
                due);
    }

    private static void mail(Task task, String subject) {
        if (task.assignee() != null) {
            send(
                    $.Email.send,
                    Mail.text(task.assignee(), subject, TaskNotice.of(task).recorded()));
        }
    }

    private static Optional<Completed> awaitWithReminder(Question question, Task task, @Nullable Instant due) {
        if (question.reminder() != null
                && (due == null || now().plus(question.reminder()).isBefore(due))) {
            var early = awaitAnswer(task, now().plus(question.reminder()));
            if (early.isPresent()) {
                return early;
            }
            mail(task, "Reminder: " + task.title());
        }
        return awaitAnswer(task, due);
    }

    private static Optional<Completed> awaitAnswer(Task task, @Nullable Instant until) {
        var ofThisTask = $.Task.id.is(task.id());
        return until == null
                ? Optional.of(next($.Task.completed, ofThisTask))
                : next($.Task.completed, ofThisTask, Duration.between(now(), until));
    }

    // Expiry goes through the rule that handles a person's answer, so that rule decides which came first.
    private static Decision expire(Task task) {
        Task last;
        try {
            last = send($.Task.complete, new Complete(task.id(), Task.EXPIRED, null));
        } catch (KontorException answered) {
            last = db.get($.Task, task.id());
        }
        return new Decision(last.id(), last.outcome() == null ? Task.EXPIRED : last.outcome(), last.reason());
    }
}
