package kontor.node.language.meaning;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement of a drawn program. Times are whole days, and a limit of zero stands for none. Each label is unique in its program. */
sealed interface Statement {
    /** Notes its label and the day. */
    record Note(int label) implements Statement {}

    record Sleep(int days) implements Statement {}

    /** Sends a command that takes this long. */
    record Ask(int days) implements Statement {}

    /** Waits for an event, and notes its number. With a {@code parity}, it has a predicate. */
    record Next(int label, boolean isCue, @Nullable Integer parity, int limit) implements Statement {}

    record Undo(List<Statement> body) implements Statement {}

    record Refuse() implements Statement {}

    /** Waits for an event of either type, and notes its number. Its limit may be given as an instant. */
    record Select(int label, int limit, boolean isInstant) implements Statement {}

    /** Goes on in a new run. */
    record Continue() implements Statement {}

    /**
     * Starts branches. It notes the winner, the number of results, or that it has caught an exception.
     *
     * @param enough zero for all
     */
    record Fork(
            int label,
            Kind kind,
            List<List<Statement>> branches,
            int limit,
            boolean isCaught,
            int enough,
            boolean failsFast)
            implements Statement {
        Fork(int label, boolean isFirst, List<List<Statement>> branches, int limit, boolean isCaught) {
            this(label, isFirst ? Kind.FIRST : Kind.ALL, branches, limit, isCaught, 0, false);
        }

        enum Kind {
            ALL,
            FIRST,
            TOGETHER,
            /** Its only branch is the body, which a prompt cancels. */
            SCOPE
        }

        boolean isFirst() {
            return kind == Kind.FIRST;
        }

        int needed() {
            return isFirst() ? 1 : enough > 0 ? enough : branches.size();
        }
    }
}
