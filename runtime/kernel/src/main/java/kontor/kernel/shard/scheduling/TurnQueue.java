package kontor.kernel.shard.scheduling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order of the runs for one subject: those of one rule, or those of all rules of a business that share their turns. The runs of one message have
 * the turn together. While all that have it wait for commands, they lend it to the commands of other runs, one at a time, because these may be the very
 * ones that they wait for.
 */
final class TurnQueue<M extends TurnQueue.Member> {
    private final List<M> holders = new ArrayList<>(1);
    private final SequencedSet<M> waiting = LinkedHashSet.newLinkedHashSet(1);
    private final SequencedSet<M> commands = LinkedHashSet.newLinkedHashSet(1);

    /** The waiting runs whose messages a holder has sent, which its own command must not pass. */
    private final Map<M, List<M>> sent = HashMap.newHashMap(0);

    /** How many lanes use it. */
    int lanes;

    /**
     * What decides whether a run may pass others.
     *
     * @param message identifies its message; zero if it shares the turn with no other run
     * @param isCommand whether another run waits for its answer, so that it may borrow the turn
     * @param strictRule its rule, if no other run of that may pass it while it lends its turn
     */
    record Claim(long message, boolean isCommand, @Nullable String strictRule) {
        /** That of a run which takes turns only within its rule. */
        static final Claim PLAIN = new Claim(0, false, null);
    }

    /** A run that may be in a queue. One that is in none needs no turn. */
    static class Member {
        final Claim claim;
        boolean waits;
        boolean lends;

        /** The run that must end first; null for most. Until then, all others may pass it. */
        @Nullable
        String heldBackBy;

        Member(Claim claim) {
            this.claim = claim;
        }

        boolean hasTurn() {
            return !waits;
        }
    }

    boolean isTaken() {
        return !holders.isEmpty();
    }

    List<M> holders() {
        return List.copyOf(holders);
    }

    /** Returns the runs that wait, in their order. */
    Stream<M> waiting() {
        return waiting.stream();
    }

    /** Returns the last run that passes a test, or null. */
    @Nullable
    M last(Predicate<M> test) {
        return Stream.concat(waiting.reversed().stream(), holders.reversed().stream())
                .filter(test)
                .findFirst()
                .orElse(null);
    }

    /** Adds a run at the end. It may get the turn at once, but no other run does. */
    void add(M run) {
        if (run.heldBackBy == null
                && (holders.isEmpty()
                        || (waiting.isEmpty() && sharesMessage(run))
                        || (run.claim.isCommand() && mayBorrow(run)))) {
            grant(run);
        } else {
            enqueue(run, false);
        }
    }

    /** Adds a run whose message a holder has sent. With a command, the holder's earlier messages may borrow the turn too, and go first. */
    void addSentBy(M holder, M run) {
        if (!run.claim.isCommand()) {
            add(run);
            sent.computeIfAbsent(holder, _ -> new ArrayList<>(1)).add(run);
        } else if (sent.remove(holder) instanceof List<M> earlier) {
            earlier.stream().filter(waiting::contains).forEach(commands::add);
            enqueue(run, false);
        } else {
            add(run);
        }
    }

    /** Adds a run just before another, and gives it that one's turn. */
    void addBefore(M other, M run) {
        if (other.hasTurn()) {
            putFirst(other);
            grant(run);
        } else {
            var earlier = waiting.stream().takeWhile(one -> one != other).toList();
            waiting.addFirst(run);
            run.waits = true;
            earlier.reversed().forEach(waiting::addFirst);
        }
    }

    /** Gives a run the turn beside those that have it. */
    void grant(M run) {
        waiting.remove(run);
        commands.remove(run);
        run.waits = false;
        holders.add(run);
    }

    private void enqueue(M run, boolean isFirst) {
        run.waits = true;
        for (var set : run.claim.isCommand() ? List.of(waiting, commands) : List.of(waiting)) {
            if (isFirst) {
                set.addFirst(run);
            } else {
                set.addLast(run);
            }
        }
    }

    /** Moves a run to the head of those that wait. One that has the turn gives it up, and another must be granted it. */
    void putFirst(M run) {
        holders.remove(run);
        enqueue(run, true);
    }

    /** Takes a run out, and returns those that get the turn. */
    List<M> remove(M run) {
        waiting.remove(run);
        commands.remove(run);
        holders.remove(run);
        sent.remove(run);
        run.waits = false;
        return handOn();
    }

    /** Notes whether a run waits for a command or a permit, and returns those that get the turn. */
    List<M> lend(M run, boolean lends) {
        run.lends = lends;
        return lends ? handOn() : List.of();
    }

    /** Notes which run holds a waiting one back, if any still does, and returns those that get the turn. */
    List<M> holdBack(M run, @Nullable String behind) {
        run.heldBackBy = behind;
        return handOn();
    }

    private List<M> handOn() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        var granted = new ArrayList<M>();
        for (var run = next(); run != null && (holders.isEmpty() || sharesMessage(run)); run = next()) {
            granted.add(run);
            grant(run);
        }
        if (allLend()) {
            commands.stream().filter(this::mayBorrow).findFirst().ifPresent(command -> {
                granted.add(command);
                grant(command);
            });
        }
        return granted;
    }

    private @Nullable M next() {
        for (var run : waiting) {
            if (run.heldBackBy == null) {
                return run;
            }
        }
        return null;
    }

    private boolean sharesMessage(M run) {
        return run.claim.message() != 0 && holders.stream().allMatch(one -> one.claim.message() == run.claim.message());
    }

    private boolean allLend() {
        return holders.stream().allMatch(one -> one.lends);
    }

    private boolean mayBorrow(M run) {
        var rule = run.claim.strictRule();
        return run.heldBackBy == null
                && allLend()
                && (rule == null || holders.stream().noneMatch(one -> rule.equals(one.claim.strictRule())));
    }
}
