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

    /** An {@code all} or a {@code first}. It notes the winner, or that it has caught an exception. */
    record Fork(int label, boolean isFirst, List<List<Statement>> branches, int limit, boolean isCaught)
            implements Statement {}
}
