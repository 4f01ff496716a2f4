package kontor.testkit.virtual;

import java.time.Duration;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** The source of all nondeterminism in a virtual node. A rehearsal uses none, a simulation all of it. */
public interface Chance {
    /** No nondeterminism: tasks run in order, and nothing fails. */
    Chance NONE = new Chance() {};

    /** Chooses which of several pending tasks runs next. */
    default int next(int things) {
        return 0;
    }

    /** How many of the commands that wait for a shard go into one record, at least one. */
    default int batch(int waiting) {
        return waiting;
    }

    /**
     * Whether a shard holds decisions back for a larger record, as in a real node. Otherwise each is written at once, so that a
     * crash can follow it.
     */
    default boolean lingers() {
        return false;
    }

    /** Decides whether the shard or the node dies at a point. */
    default Fate fate(Point point) {
        return Fate.GOES_ON;
    }

    /** Decides the fate of a command that one shard sends to another. */
    default Passage passage() {
        return Passage.ARRIVES;
    }

    /** How long the store takes to report a write; null for immediately, with no other task in between. */
    default @Nullable Duration delay() {
        return null;
    }

    /** The same for a request on its way to an entity. */
    default @Nullable Duration transit() {
        return delay();
    }

    /** How long the search for the earlier messages of a wait takes. */
    default Duration searchTime() {
        return Duration.ZERO;
    }

    /** Whether that search fails, and has to be repeated. */
    default boolean searchFails() {
        return readFails();
    }

    /** Returns the refusal of the next write, or null if the store accepts it. */
    default @Nullable KontorException refusal() {
        return null;
    }

    /** Whether the next read of the store fails. */
    default boolean readFails() {
        return false;
    }

    /** Whether another shard is on another node, so that a step reaches it only as a message. */
    default boolean isRemote() {
        return false;
    }

    /** Whether the shards of a node share writes during transactions. Otherwise a crash can come between any two of their records. */
    default boolean joinsWrites() {
        return false;
    }

    /** Whether requests reach entities without their sender, as those of an older node do. */
    default boolean omitsSenders() {
        return false;
    }

    /** Whether a shard has died before an entity took the last step of one of its runs from the mailbox. */
    default boolean leavesStepBehind() {
        return false;
    }

    /** Whether an entity leaves memory now. */
    default boolean passivates() {
        return false;
    }

    /** How many due runs of a shard execute at a time. */
    default int wakeWindow() {
        return 10_000;
    }

    /** The bytes that a shard has for whole runs. With few, most runs wait in the store. */
    default long runMemory() {
        return Long.MAX_VALUE;
    }

    /** A number from 0 to 1 that spreads retries. */
    default double jitter() {
        return 0;
    }

    /** How long each action takes. With zero, consecutive actions happen at the very same instant. */
    default Duration blink() {
        return Duration.ZERO;
    }

    /** The outcome of a point. */
    enum Fate {
        GOES_ON,
        SHARD_DIES,
        NODE_DIES
    }

    /** The fate of a command between shards. */
    enum Passage {
        ARRIVES,
        IS_LOST,
        ARRIVES_TWICE
    }
}
