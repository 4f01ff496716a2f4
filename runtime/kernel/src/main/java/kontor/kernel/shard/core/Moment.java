package kontor.kernel.shard.core;

import java.time.Instant;

/**
 * The time of a decision. Its two parts differ only for a manual operation that has waited for its run to be read.
 *
 * @param clock when the shard decides; gates go by this
 * @param date the time that records show: for an operation and all that follows from it, when it was given
 */
public record Moment(Instant clock, Instant date) {
    public static Moment of(Instant clock) {
        return new Moment(clock, clock);
    }
}
