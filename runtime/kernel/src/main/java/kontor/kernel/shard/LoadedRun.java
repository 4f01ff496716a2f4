package kontor.kernel.shard;

import java.util.List;
import java.util.TreeSet;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Undo;
import org.jspecify.annotations.Nullable;

/** A run in memory: at work, or waiting for its turn. */
final class LoadedRun {
    RunRecord run;
    final Message message;
    /** The steps with which it was started. */
    final List<StepRecord> steps;

    final Start start;
    long token;
    private final TreeSet<Integer> open = new TreeSet<>();
    private int last = -1;
    private boolean undos;
    private @Nullable StepRecord compensationMarker;

    /** How the attempt before has ended. */
    enum Start {
        /** There was none, or it was suspended: nothing past the record was tried. */
        FIRST,
        /** It failed, and has recorded what it did. */
        RETRY,
        /** It was cut off. */
        INTERRUPTED
    }

    LoadedRun(RunRecord run, Message message, List<StepRecord> steps, Start start) {
        this.run = run;
        this.message = message;
        this.steps = steps;
        this.start = start;
        steps.forEach(this::note);
    }

    Ticket ticket() {
        return new Ticket(run, message, steps, start == Start.FIRST, start == Start.INTERRUPTED);
    }

    /** A step was recorded. */
    void note(StepRecord step) {
        last = Math.max(last, step.index());
        if (step.outcome() == null) {
            open.add(step.index());
        } else {
            open.remove(step.index());
        }
        switch (step.kind()) {
            case Undo.REGISTERED -> undos = true;
            case Undo.BEGUN -> compensationMarker = step;
            case Undo.DONE -> {
                // What came before is over, whether it was ever known or not.
                open.clear();
                undos = false;
                compensationMarker = null;
            }
            default -> {
                // Nothing to do with undoing.
            }
        }
    }

    /** The outcome of a step that was under way has come. */
    void answered(int step) {
        open.remove(step);
    }

    boolean isOpen(int step) {
        return open.contains(step);
    }

    /** Whether the author has said how to undo what was done. */
    boolean hasUndos() {
        return undos;
    }

    /** The mark of its undoing, null when it is not being undone. */
    @Nullable
    StepRecord compensationMarker() {
        return compensationMarker;
    }

    /** Where the mark of its undoing goes. */
    int nextStep() {
        return last + 1;
    }

    /** The first step whose outcome is not known; where the next one goes when all are. */
    int firstOpen() {
        return open.isEmpty() ? nextStep() : open.first();
    }
}
