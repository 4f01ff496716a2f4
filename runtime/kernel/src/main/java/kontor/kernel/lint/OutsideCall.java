package kontor.kernel.lint;

import java.util.List;
import kontor.kernel.guard.Reach;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A call on the wrong side of a step: one that reaches the world from outside a step's body, a word inside a body,
 * or {@code secret} outside one. A word inside the lambda of {@code db.atomically} is misplaced, too.
 *
 * @param rule the rule; null for constructors and static initialisers that run when the businesses are loaded
 * @param reach how it reaches the world; null for a word
 * @param call such as {@code DriverManager.getConnection}
 * @param file the business's source file that makes the call, or that enters the library which does
 * @param line the line in that file; 0 if unknown
 * @param path the methods that lead to the call, the rule's first
 * @param inLibrary whether a library makes the call, perhaps only under conditions that never hold
 * @param inTransaction whether the lambda of {@code db.atomically} makes the call
 */
public record OutsideCall(
        @Nullable String rule,
        @Nullable Reach reach,
        String call,
        String file,
        int line,
        List<String> path,
        boolean inLibrary,
        boolean inTransaction) {
    static final String SECRET = "secret";

    /** Creates a call that is made outside any transaction. */
    public OutsideCall(
            @Nullable String rule,
            @Nullable Reach reach,
            String call,
            String file,
            int line,
            List<String> path,
            boolean inLibrary) {
        this(rule, reach, call, file, line, path, inLibrary, false);
    }

    public Code code() {
        return reach == null ? Code.MISPLACED_WORD : Code.CALL_OUTSIDE_STEP;
    }

    /** Whether loading the businesses changes something outside, or opens a way to it that any rule may use. */
    public boolean isEffectOfLoading() {
        return rule == null && reach != null && reach.hasEffect() && !inLibrary;
    }

    /** Whether a replay of a rule may reach outside because of this call. */
    public boolean affectsReplayOf(String name) {
        return isEffectOfLoading() || (reach != null && name.equals(rule));
    }

    /** Returns the call with its place, such as {@code Files.delete (Shop.java:12)}. */
    public String located() {
        return call + " (" + file + ":" + line + ")";
    }

    /** Returns the consequence and the remedy. */
    public String advice() {
        if (isWordInTransaction()) {
            return "It fails there. Write through tx, read before the transaction, and send after it";
        }
        if (reach == null) {
            return call.equals(SECRET)
                    ? "It fails there. Move it into step(...) or resource(...)"
                    : "It fails there. Use it before or after the step, and pass values in and out";
        }
        if (rule != null) {
            return "Every replay executes it again. Move it into " + reach.place();
        }
        return "Every node and command that loads the release executes it. Move it into resource(...), or in a rule into "
                + reach.place();
    }

    private boolean isWordInTransaction() {
        return inTransaction && reach == null && !call.equals(SECRET);
    }

    private String what() {
        if (reach != null) {
            return reach.what() + " outside a step";
        }
        if (isWordInTransaction()) {
            return "uses an SDK operation inside the lambda of db.atomically(...)";
        }
        return call.equals(SECRET) ? "reads a secret outside a step" : "uses an SDK operation inside a step's body";
    }

    /** Returns the warning, which begins with its code. */
    @Override
    public String toString() {
        return code() + " " + (rule == null ? "a constructor or static initialiser" : "rule " + rule) + " "
                + what() + ": "
                + located() + (path.size() > 1 ? ", by way of " + String.join(" > ", path) : "") + ". " + advice();
    }
}
