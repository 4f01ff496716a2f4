package kontor.testkit.virtual;

import java.time.Duration;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** What is left to chance in a virtual node. A rehearsal leaves nothing to it, a simulation everything. */
public interface Chance {
    /** Nothing: first come, first served, and nothing ever fails. */
    Chance NONE = new Chance() {};

    /** Which of several things that could happen next does. */
    default int next(int things) {
        return 0;
    }

    /** How many of the commands that wait for a shard go into one record, at least one. */
    default int batch(int waiting) {
        return waiting;
    }

    /** Whether a shard keeps decisions back for a larger record, as in a real node. Else each is written at once, so that a crash can follow it. */
    default boolean lingers() {
        return false;
    }

    /** What dies here. */
    default Fate fate(Point point) {
        return Fate.GOES_ON;
    }

    /** What becomes of something that one shard sends to another. */
    default Passage passage() {
        return Passage.ARRIVES;
    }

    /** How long the store takes to report a write, or a step to reach its entity; null for no time and nothing in between. */
    default @Nullable Duration delay() {
        return null;
    }

    /** Why the store refuses the next write; null where it takes it. */
    default @Nullable KontorException refusal() {
        return null;
    }

    /** Whether the next read of the store fails. */
    default boolean readFails() {
        return false;
    }

    /** Whether an entity leaves memory now. */
    default boolean passivates() {
        return false;
    }

    /** How many due runs of a shard are at work at a time. */
    default int wakeWindow() {
        return 10_000;
    }

    /** A number from 0 to 1 that spreads retries. */
    default double jitter() {
        return 0;
    }

    /** How long each thing takes. Without any, all that happens at a time happens at the very same instant. */
    default Duration blink() {
        return Duration.ZERO;
    }

    /** What dies. */
    enum Fate {
        GOES_ON,
        SHARD_DIES,
        NODE_DIES
    }

    /** What becomes of a parcel. */
    enum Passage {
        ARRIVES,
        IS_LOST,
        ARRIVES_TWICE
    }
}
