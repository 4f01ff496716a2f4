package kontor.kernel.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The pages of an {@code all}, {@code first} or {@code each} that are compensated together with their parent. The shard notes them in
 * the step that registers this compensation, which directly precedes theirs.
 *
 * @param step the step that has started them
 * @param pages at least as many as have been handed out
 * @param atOnce how many of them compensate at a time
 * @param only the pages that compensate because their step has stopped them; empty for all
 * @param keepsCompleted whether only the runs that had not completed compensate
 */
@ApiStatus.Internal
public record JointUndo(int step, int pages, int atOnce, List<Integer> only, boolean keepsCompleted) {
    public JointUndo(int step, int pages, int atOnce) {
        this(step, pages, atOnce, List.of(), false);
    }

    /** Returns the pages of the branches that a step has stopped, given in ascending order. */
    public static JointUndo ofStopped(int step, List<Integer> items) {
        return new JointUndo(step, items.getLast() + 1, items.getLast() + 1, items, false);
    }

    /** Returns the same pages, of which the runs that have completed stay in effect. */
    public JointUndo exceptCompleted() {
        return new JointUndo(step, pages, atOnce, only, true);
    }

    /** Returns the page with which each of the lanes begins that visit them. A lane goes on with every {@code lanes}th page before it. */
    public List<Integer> firstPages(int lanes) {
        return only.isEmpty()
                ? IntStream.rangeClosed(1, lanes).mapToObj(i -> pages - i).toList()
                : only.reversed();
    }

    /** Returns the pages that a registration names. */
    public static JointUndo of(StepRecord registration) {
        var noted = registration.outcome() instanceof Done(var value) ? value : Json.object();
        return new JointUndo(
                registration.index() + 1,
                noted.path("pages").asInt(),
                noted.path("atOnce").asInt());
    }

    /** Returns the pages that a run with these steps has registered and not compensated, in all line-ups of a batch. */
    public static List<JointUndo> pending(List<StepRecord> steps) {
        return Undo.unreversed(steps).stream()
                .filter(StepKind.UNDO_BRANCHES::is)
                .map(JointUndo::of)
                .toList();
    }

    /** Returns the registration for a step; null if its completed branches are kept. */
    public static @Nullable StepRecord registration(List<StepRecord> steps, int step) {
        return steps.stream()
                .filter(one -> one.index() == step - 1 && StepKind.UNDO_BRANCHES.is(one))
                .findFirst()
                .orElse(null);
    }

    /** Returns the pages that the marker of a compensation names; null if it names none. */
    public static @Nullable JointUndo stoppedIn(StepRecord marker) {
        return Undo.awaitsStopped(marker) ? Wire.of(marker.request().get(Undo.STOPPED), JointUndo.class) : null;
    }

    /** Lets a new marker name these pages. */
    public void addTo(StepRecord marker) {
        ((ObjectNode) marker.request()).set(Undo.STOPPED, Wire.tree(this));
    }

    /** Returns a copy of the registration that names these pages. */
    public StepRecord notedIn(StepRecord registration) {
        return registration.ended(
                new Done(Json.object().put("pages", pages).put("atOnce", atOnce)), registration.startedAt());
    }
}
