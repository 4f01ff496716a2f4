package kontor.sdk.words;

import java.time.Duration;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code all} and {@code first}: {@code atOnce(10).timeout(seconds(5)).partial()}.
 *
 * @param atOnce how many branches are under way at most; one that sleeps or waits counts too
 * @param timeout the time after which the branches that have not ended are stopped; null for none
 * @param isPartial whether a branch without a result gives null instead of an exception
 * @param completed whether the branches that have completed are compensated together with their parent
 * @param isChosen whether the author has chosen {@code completed}; otherwise the rule's edition does
 */
public record Branching(
        int atOnce, @Nullable Duration timeout, boolean isPartial, CompletedBranches completed, boolean isChosen) {
    /** The largest value of {@link #atOnce()}. */
    public static final int MOST_AT_ONCE = 1_000;

    /** A hundred branches at once, without a timeout. */
    public static final Branching DEFAULT = new Branching(100, null, false);

    private static final Duration LONGEST = Duration.ofDays(5 * 366);

    public Branching {
        if (atOnce < 1 || atOnce > MOST_AT_ONCE) {
            throw new KontorException(
                    Code.INVALID_BRANCHES, "atOnce(" + atOnce + "): expected a number from 1 to " + MOST_AT_ONCE);
        }
        if (timeout != null && (!timeout.isPositive() || timeout.compareTo(LONGEST) > 0)) {
            throw new KontorException(
                    Code.INVALID_BRANCHES,
                    "the timeout of the branches is " + timeout + "; expected more than zero, and at most five years");
        }
    }

    /** Creates options that say what becomes of the completed branches. */
    public Branching(int atOnce, @Nullable Duration timeout, boolean isPartial, CompletedBranches completed) {
        this(atOnce, timeout, isPartial, completed, true);
    }

    /** Creates options that leave the completed branches to the rule's edition. */
    public Branching(int atOnce, @Nullable Duration timeout, boolean isPartial) {
        this(atOnce, timeout, isPartial, CompletedBranches.KEEP, false);
    }

    /** Returns a copy that stops the branches after this time. */
    public Branching timeout(Duration limit) {
        return new Branching(atOnce, limit, isPartial, completed, isChosen);
    }

    /** Returns a copy with which a branch that fails, refuses or is late gives null. */
    public Branching partial() {
        return new Branching(atOnce, timeout, true, completed, isChosen);
    }

    /**
     * Returns a copy with which the completed branches execute their {@code undo}s when their parent is compensated, however much later.
     * They do so after the parent's later {@code undo}s, and before its earlier ones.
     */
    public Branching undoWithParent() {
        return new Branching(atOnce, timeout, isPartial, CompletedBranches.UNDO_WITH_PARENT);
    }

    /** Returns a copy with which a completed branch stays in effect when its parent fails. This is the default of edition 1, without its warning. */
    public Branching keepCompleted() {
        return new Branching(atOnce, timeout, isPartial, CompletedBranches.KEEP);
    }
}
