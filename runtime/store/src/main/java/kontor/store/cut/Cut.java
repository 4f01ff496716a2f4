package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.Parallel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Heartbeat;
import kontor.store.spi.NodeWatch;
import kontor.store.spi.Timing;

/**
 * Copies a shared store as it was at one instant, while its nodes write. The nodes survive a crash at any instant, so the store is
 * consistent whenever no write is in flight.
 *
 * <p>The copy reads everything while the nodes note the keys of their writes. It reads those keys again in shrinking rounds, and the last
 * few while the nodes hold new writes back. It counts only if every node then reports that its hold has lasted, and that the store still
 * has the epochs with which the copy began: so no other node has written, and no write is half applied. See docs/internals/cut.md.
 */
final class Cut {
    static final int ATTEMPTS = 5;

    /** The limits of an attempt's holds. All stay far below the 20 s after which a node gives up a caller's message. */
    private static final List<Duration> HOLDS =
            Stream.of(2, 2, 3, 3, 5, 5, 8, 8).map(Duration::ofSeconds).toList();

    /** If no node answers or signs for this long, none is running. */
    private static final Duration ROLL_CALL = Duration.ofSeconds(5);

    /** The time for which shards may be without an owner that answers; longer than a failover. */
    private static final Duration FAILOVER = Duration.ofSeconds(60);

    /** Shards that have kept their owners for this long have stopped moving: a busy cluster moves some in every second. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    /** The longest wait for moving shards. A joining node gets its share in about a minute. */
    private static final Duration MOVES = Duration.ofMinutes(3);

    /** A round of this length is short enough for callers to wait for the next. */
    private static final Duration SHORT_ROUND = Duration.ofMillis(200);

    private static final int ROUNDS_WITHOUT_GAIN = 3;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration SLOW_POLL = Duration.ofMillis(200);

    private final Shards store;
    private final int shards;
    private final Timing timing;
    private final Consumer<String> notice;
    private final Board board;
    private Duration longestHold = Duration.ZERO;

    /**
     * A consistent copy.
     *
     * @param moment an instant at which the store was as in the copy
     * @param nodes the number of nodes that were running
     * @param held the longest time for which their writes were held back
     */
    record Made<C>(C copy, Instant moment, int nodes, Duration held) {}

    /** @param notice receives a sentence when an attempt waits or is void */
    Cut(Shards store, Board board, int shards, Timing timing, Consumer<String> notice) {
        this.store = store;
        this.shards = shards;
        this.timing = timing;
        this.notice = notice;
        this.board = board;
    }

    /** Makes attempts until one is consistent. Refused with KON-3770 and KON-3771. */
    <C extends Copy> Made<C> make(Lead lead, Supplier<C> copies) {
        for (int attempt = 1; ; attempt++) {
            var roll = new Roll(board, lead.begin(), timing);
            if (attempt > 1) {
                awaitEndOfMoves(lead, roll);
            }
            var copy = copies.get();
            try {
                var moment = attempt(lead, roll, copy);
                return new Made<>(copy, moment, roll.size(), longestHold);
            } catch (Voided e) {
                // The nodes must not wait for the deletion.
                lead.release();
                copy.discard();
                if (attempt == ATTEMPTS) {
                    throw noCut(
                            ATTEMPTS + " copies were void, the last because " + e.getMessage()
                                    + "; check the cluster with ./kontor doctor, and try again when no node starts, stops or deploys");
                }
                notice.accept("the copy begins again (attempt " + (attempt + 1) + " of " + ATTEMPTS + "), because "
                        + e.getMessage());
            }
        }
    }

    private Instant attempt(Lead lead, Roll roll, Copy copy) {
        if (!awaitOwners(lead, roll)) {
            return withoutNodes(lead, copy);
        }
        copy.readAll(new Listening(lead, roll));
        for (var limit : HOLDS) {
            catchUp(roll, copy);
            var moment = hold(lead, roll, copy, limit);
            if (moment.isPresent()) {
                return moment.get();
            }
        }
        throw noCut("the last writes could not be read within "
                + HOLDS.getLast().toSeconds() + " s; try again under less load, or nearer to the store");
    }

    /**
     * Without this wait, the gradual moves to one joining node would use up all attempts. A node without shards is about to stop or to
     * receive some, and either would void the next copy too.
     */
    private void awaitEndOfMoves(Lead lead, Roll roll) {
        var began = timing.elapsed();
        var moves = new Heartbeat(timing::elapsed, roll.newestEpochs());
        boolean told = false;
        while (!timing.passed(MOVES, began)) {
            if (moves.hasStopped(roll.newestEpochs(), roll.hasNodeWithoutShards() ? FAILOVER : SETTLED)) {
                break;
            }
            timing.pause(SLOW_POLL);
            lead.check();
            roll.call();
            if (!told && timing.passed(SETTLED.multipliedBy(2), began)) {
                told = true;
                notice.accept("waiting until the shards have stopped moving between the nodes");
            }
        }
        if (told) {
            notice.accept("the wait has ended, and the copy begins");
        }
    }

    /** Waits until every shard has an owner that notes its writes, and returns false if no node is running. */
    private boolean awaitOwners(Lead lead, Roll roll) {
        var since = timing.elapsed();
        var sequences = sequences();
        var nodes = new NodeWatch(board.journal(), timing);
        boolean told = false;
        while (true) {
            lead.check();
            roll.call();
            var unowned = roll.unowned(shards);
            if (unowned.isEmpty() && !roll.isBusy()) {
                roll.close();
                return true;
            }
            // Shards that move on without a word belong to older nodes, which a claim would disturb.
            if (roll.isEmpty() && nodes.isSilentFor(ROLL_CALL) && sequences.equals(sequences())) {
                roll.close();
                return false;
            }
            if (!unowned.isEmpty() && timing.passed(FAILOVER, since)) {
                throw noCut(
                        unowned.size() + " of " + shards + " shards, such as shard " + unowned.getFirst()
                                + ", have no owner that answers; all nodes must be ready and have this version of Kontor, or all be stopped");
            }
            if (!told && !roll.isEmpty() && timing.passed(ROLL_CALL, since)) {
                told = true;
                notice.accept(
                        unowned.isEmpty()
                                ? "waiting for a node that prunes or migrates"
                                : "waiting for the owners of " + unowned.size() + " shards");
            }
            timing.pause(SLOW_POLL);
        }
    }

    private List<Long> sequences() {
        return await(Parallel.all(allShards(), store::sequence));
    }

    private List<Integer> allShards() {
        return IntStream.range(0, shards).boxed().toList();
    }

    // A claim applies the entries that a dead owner has left half applied, and fences a frozen one.
    private Instant withoutNodes(Lead lead, Copy copy) {
        var epochs = await(Parallel.all(allShards(), Parallel.GENTLY, store::own));
        copy.readAll(lead::check);
        var moment = lastReading(copy);
        var kept = await(Parallel.all(allShards(), shard -> store.stillOwns(shard, epochs.get(shard))));
        if (kept.contains(false)) {
            throw new Voided("a node has claimed shard " + kept.indexOf(false));
        }
        return moment;
    }

    private void catchUp(Roll roll, Copy copy) {
        int fewest = Integer.MAX_VALUE;
        for (int withoutGain = 0; withoutGain < ROUNDS_WITHOUT_GAIN; ) {
            copy.flush();
            copy.readUnreported();
            var began = timing.elapsed();
            roll.listen();
            var keys = roll.takeTouched();
            copy.readAgain(keys);
            if (!timing.passed(SHORT_ROUND, began)) {
                return;
            }
            withoutGain += keys.size() < fewest * 0.9 ? 0 : 1;
            fewest = Math.min(fewest, keys.size());
        }
    }

    /** Reads the last keys while the nodes hold their writes, and returns the moment if all of them held long enough. */
    private Optional<Instant> hold(Lead lead, Roll roll, Copy copy, Duration limit) {
        var began = timing.elapsed();
        int hold = lead.hold(limit);
        Optional<Instant> moment = Optional.empty();
        while (moment.isEmpty() && !roll.anyLapsed(hold) && !timing.passed(limit, began)) {
            roll.listen();
            copy.readAgain(roll.takeTouched());
            if (roll.allHold(hold)) {
                moment = Optional.of(lastReading(copy));
            } else {
                timing.pause(POLL);
            }
        }
        lead.release();
        var held = timing.elapsed().minus(began);
        longestHold = Stream.of(longestHold, held.compareTo(limit) < 0 ? held : limit)
                .max(Duration::compareTo)
                .orElseThrow();
        while (moment.isPresent() && !roll.allKept(hold) && !roll.anyLapsed(hold)) {
            timing.pause(POLL);
            lead.check();
            roll.listen();
        }
        return moment.filter(_ -> roll.allKept(hold));
    }

    // A command may write several documents, so the reading is repeated until nothing has changed around it.
    private Instant lastReading(Copy copy) {
        var moment = timing.now();
        while (copy.readUnreported()) {
            moment = timing.now();
        }
        return moment;
    }

    private static KontorException noCut(String problem) {
        return new KontorException(Code.NO_CONSISTENT_CUT, "no backup was made: " + problem);
    }

    /** Reads the reports between pages, so that a void copy ends early. */
    private final class Listening implements Runnable {
        private final Lead lead;
        private final Roll roll;
        private Duration last = timing.elapsed();

        Listening(Lead lead, Roll roll) {
            this.lead = lead;
            this.roll = roll;
        }

        @Override
        public void run() {
            if (timing.passed(SLOW_POLL.multipliedBy(5), last)) {
                lead.check();
                roll.listen();
                last = timing.elapsed();
            }
        }
    }
}
