package kontor.node.language.meaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import kontor.node.language.meaning.Statement.Fork;
import org.jspecify.annotations.Nullable;

/** A run or a branch in the {@link Interpreter}. It is mutable, and copied for each choice. */
final class Strand {
    static final int NEVER = Integer.MAX_VALUE;

    enum State {
        RUNNING,
        COMPENSATING,
        COMPLETED,
        /** It has refused or was stopped, and has compensated. */
        UNDONE
    }

    /** An instruction that no program has: it follows from another. */
    sealed interface Inner {
        /** Writes a line. */
        record Write(int label, String what) implements Inner {}

        /** Waits for the results of branches. */
        record Join(Fork fork, List<Integer> branches) implements Inner {}

        /** Waits until branches have compensated. */
        record Await(List<Integer> branches) implements Inner {}

        /** Compensates branches that have completed. */
        record UndoBranches(List<Integer> branches) implements Inner {}
    }

    /** Its remaining statements and inner instructions. */
    final List<Object> todo = new ArrayList<>();

    /** Its compensations, in the order of their registration. */
    final List<List<?>> undos = new ArrayList<>();

    /** The events that none of its waits can receive any more. */
    final SortedSet<Integer> taken = new TreeSet<>();

    State state = State.RUNNING;
    boolean isStopped;
    boolean hasBegun;

    /** In the body of a scope and its branches, the events that the scope could not be cancelled by; null elsewhere. */
    @Nullable
    Set<Integer> beforeScope;

    /** The day on which its present wait began; -1 if it is in none. */
    int since = -1;

    Strand copy() {
        var copy = new Strand();
        copy.todo.addAll(todo);
        copy.undos.addAll(undos);
        copy.taken.addAll(taken);
        copy.state = state;
        copy.isStopped = isStopped;
        copy.hasBegun = hasBegun;
        copy.since = since;
        copy.beforeScope = beforeScope;
        return copy;
    }

    List<?> key() {
        return List.of(todo, undos, taken, state, isStopped, hasBegun, since);
    }

    boolean hasEnded() {
        return state == State.COMPLETED || state == State.UNDONE;
    }

    /** Replaces its present instruction. */
    void proceed(Object... next) {
        todo.removeFirst();
        todo.addAll(0, List.of(next));
        since = -1;
    }

    void compensate() {
        todo.clear();
        undos.reversed().forEach(todo::addAll);
        undos.clear();
        state = State.COMPENSATING;
        isStopped = false;
        since = -1;
    }
}
