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
 * @param join when the call ends before all its branches have
 */
public record Branching(
        int atOnce,
        @Nullable Duration timeout,
        boolean isPartial,
        CompletedBranches completed,
        boolean isChosen,
        Join join) {
    /** The largest value of {@link #atOnce()}. */
    public static final int MOST_AT_ONCE = 1_000;

    /** A hundred branches at once, without a timeout. */
    public static final Branching DEFAULT = new Branching(100, null, false);

    private static final Duration LONGEST = Duration.ofDays(5 * 366);

    /**
     * When a call ends early.
     *
     * @param enough the number of results that end it; zero if only the kind of the call decides
     * @param failsFast whether a branch that fails or refuses ends it
     * @param leavesOthers whether the branches that are under way then go on
     */
    public record Join(int enough, boolean failsFast, boolean leavesOthers) {
        /** The call does not end early. */
        public static final Join PLAIN = new Join(0, false, false);
    }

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
        this(atOnce, timeout, isPartial, completed, true, Join.PLAIN);
    }

    /** Creates options that leave the completed branches to the rule's edition. */
    public Branching(int atOnce, @Nullable Duration timeout, boolean isPartial) {
        this(atOnce, timeout, isPartial, CompletedBranches.KEEP, false, Join.PLAIN);
    }

    /** Returns a copy that stops the branches after this time. */
    public Branching timeout(Duration limit) {
        return new Branching(atOnce, limit, isPartial, completed, isChosen, join);
    }

    /** Returns a copy with which a branch that fails, refuses or is late gives null. */
    public Branching partial() {
        return new Branching(atOnce, timeout, true, completed, isChosen, join);
    }

    /**
     * Returns a copy with which the completed branches execute their {@code undo}s when their parent is compensated, however much later.
     * They do so after the parent's later {@code undo}s, and before its earlier ones.
     */
    public Branching undoWithParent() {
        return new Branching(atOnce, timeout, isPartial, CompletedBranches.UNDO_WITH_PARENT, true, join);
    }

    /** Returns a copy with which a completed branch stays in effect when its parent fails. This is the default of edition 1, without its warning. */
    public Branching keepCompleted() {
        return new Branching(atOnce, timeout, isPartial, CompletedBranches.KEEP, true, join);
    }

    /**
     * Returns a copy with which {@code all} ends once this many branches have completed. It stops the others, whose results are null, and throws as soon
     * as too few are left.
     */
    public Branching enough(int results) {
        if (results < 1) {
            throw new KontorException(Code.INVALID_BRANCHES, "enough(" + results + "): expected at least 1");
        }
        return with(new Join(results, join.failsFast(), join.leavesOthers()));
    }

    /** Returns a copy with which the first branch that fails or refuses stops the others. */
    public Branching failFast() {
        return with(new Join(join.enough(), true, join.leavesOthers()));
    }

    /** Returns a copy with which a call that ends early does not stop the other branches. No branch is then compensated with its parent. */
    public Branching leavingOthers() {
        return with(new Join(join.enough(), join.failsFast(), true));
    }

    private Branching with(Join other) {
        return new Branching(atOnce, timeout, isPartial, completed, isChosen, other);
    }
}
