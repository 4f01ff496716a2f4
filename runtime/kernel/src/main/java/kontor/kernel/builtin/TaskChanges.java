package kontor.kernel.builtin;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Task;
import kontor.sdk.spi.TaskNotice;

/** Carries out the changes to an open task of which the run that waits for its answer does not hear. */
final class TaskChanges {
    /** Lets a run that has learned the new deadline be the one that ends its task. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    private TaskChanges() {}

    /** Asks the new assignee. The link of the former one is invalid, because its signature covers the address. */
    static void reassigned(String id) {
        var task = open(id).orElse(null);
        if (task != null && task.assignee() != null) {
            send(
                    $.Email.send,
                    Mail.text(task.assignee(), task.title(), TaskNotice.of(task).recorded()));
        }
    }

    /** Lets the task expire at its new deadline, which may come before the one that its run waits for. */
    static void rescheduled(Task task) {
        var left = Duration.between(now(), Objects.requireNonNull(task.due()).plus(HEAD_START));
        if (next($.Task.completed, $.Task.id.is(task.id()), left).isEmpty()
                && open(task.id())
                        .filter(current -> Objects.equals(task.due(), current.due()))
                        .isPresent()) {
            send($.Task.complete, new Task.Complete(task.id(), Task.EXPIRED, null));
        }
    }

    static void deleted(String id) {
        send($.Task.completed, new Task.Completed(id, Task.EXPIRED, "the task was deleted"));
    }

    private static Optional<Task> open(String id) {
        return db.find($.Task, id).filter(task -> task.state() == Task.State.OPEN);
    }
}
