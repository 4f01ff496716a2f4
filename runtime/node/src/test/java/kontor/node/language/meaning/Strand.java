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

        /** Takes the events on which the body of a scope has acted. */
        record TakeFrom(int body) implements Inner {}
    }

    /** Its remaining statements and inner instructions. */
    final List<Object> todo = new ArrayList<>();

    /** Its compensations, in the order of their registration. */
    final List<List<?>> undos = new ArrayList<>();

    /** The events that none of its waits can receive any more. */
    final SortedSet<Integer> taken = new TreeSet<>();

    /** The events that it had taken when it last wrote or began to wait, before any compensation. */
    final SortedSet<Integer> handled = new TreeSet<>();

    /** The branches of the call at which it was stopped, and the bodies of its scopes. */
    final List<Integer> parts = new ArrayList<>();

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
        copy.handled.addAll(handled);
        copy.parts.addAll(parts);
        copy.isStopped = isStopped;
        copy.hasBegun = hasBegun;
        copy.since = since;
        copy.beforeScope = beforeScope;
        return copy;
    }

    List<?> key() {
        return List.of(todo, undos, taken, state, isStopped, hasBegun, since, handled, parts);
    }

    boolean hasEnded() {
        return state == State.COMPLETED || state == State.UNDONE;
    }

    void act() {
        if (state == State.RUNNING) {
            handled.addAll(taken);
        }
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
