package kontor.sdk;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.Task.Complete;
import kontor.sdk.builtin.Task.Completed;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.TaskNotice;
import org.jspecify.annotations.Nullable;

/** Implements {@code user.decide} with ordinary steps: a task, a wait, a reminder and a deadline. Both follow later changes of the task. */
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
        return follow(task, question.reminder() == null ? null : now().plus(question.reminder()), due);
    }

    private static Decision follow(Task created, @Nullable Instant firstReminder, @Nullable Instant firstDue) {
        var task = created;
        var reminder = firstReminder;
        var due = firstDue;
        while (true) {
            boolean reminds = reminder != null && (due == null || reminder.isBefore(due));
            var answer = awaitAnswer(task, reminds ? reminder : due);
            if (answer.isPresent()) {
                return new Decision(
                        answer.get().id(), answer.get().outcome(), answer.get().reason());
            }
            var current = Run.current().mayFind() ? db.find($.Task, task.id()).orElse(null) : task;
            if (current == null || current.state() != Task.State.OPEN) {
                return current == null ? new Decision(task.id(), Task.EXPIRED, null) : decision(current);
            }
            boolean isRescheduled = !Objects.equals(current.due(), task.due());
            if (reminds) {
                mail(current, "Reminder: " + current.title());
                reminder = null;
            } else if (!isRescheduled) {
                return expire(task);
            }
            due = isRescheduled ? current.due() : due;
            task = current;
        }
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
        return decision(last);
    }

    private static Decision decision(Task closed) {
        return new Decision(closed.id(), closed.outcome() == null ? Task.EXPIRED : closed.outcome(), closed.reason());
    }
}
