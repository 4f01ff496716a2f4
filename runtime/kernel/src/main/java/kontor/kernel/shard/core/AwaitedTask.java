package kontor.kernel.shard.core;

import java.time.Instant;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Task;
import org.jspecify.annotations.Nullable;

/** Recognises the steps of {@code user.decide}, so that a task ends with the run that waits for it. */
public final class AwaitedTask {
    private static final String TASKS = $.Task.name() + "/";
    private static final String REASON = "the run that waited for the answer has been stopped";

    private AwaitedTask() {}

    /** Returns the step that created the task which a run still waits for after another step; null if there is none. */
    static @Nullable StepRecord after(@Nullable StepRecord task, StepRecord step) {
        if (StepKind.CREATE.is(step) && step.target().startsWith(TASKS)) {
            return step.outcome() instanceof Outcome.Done ? step : null;
        }
        boolean keepsWaiting = task != null
                && switch (StepKind.of(step)) {
                    case SEND -> step.target().equals($.Email.send.name());
                    case FIND -> step.target().equals(task.target());
                    case NEXT -> step.target().equals($.Task.completed.name()) && !isAnswered(step);
                    default -> false;
                };
        return keepsWaiting ? task : null;
    }

    private static boolean isAnswered(StepRecord wait) {
        return wait.outcome() instanceof Outcome.Done(var message) && !message.isNull();
    }

    /** Returns the message that lets the task expire. It takes the id of the step that created the task, which sent none. */
    public static Message withdrawal(StepRecord task, RunRecord run, Message cause, Instant now) {
        var id = task.target().substring(TASKS.length());
        var type = $.Task.complete.name();
        var data = Json.of(new Task.Complete(id, Task.EXPIRED, REASON));
        return Message.of(
                        run.id() + "." + task.index(),
                        Message.RUNS,
                        type,
                        id,
                        now,
                        data,
                        Ids.hash(type, id, Json.text(data)))
                .causedBy(Cause.ofStep(cause, run.id(), run.rule(), task.index()));
    }
}
