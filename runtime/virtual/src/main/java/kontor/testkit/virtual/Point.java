package kontor.testkit.virtual;

import java.time.Instant;

/**
 * A moment at which a node may die. Memory is lost in any crash, so the only distinct moments are before and after each durable
 * write and each call of the outside world.
 *
 * @param kind before or after a write or a call
 * @param shard the active shard
 * @param what a description of the write or call
 * @param at the virtual time
 */
public record Point(Kind kind, int shard, String what, Instant at) {
    /** Before or after a write or a call. */
    public enum Kind {
        BEFORE_WRITE,
        AFTER_WRITE,
        BEFORE_CALL,
        AFTER_CALL;

        /** Returns the kind as a phrase, such as {@code after the write of}. */
        public String words() {
            return switch (this) {
                case BEFORE_WRITE -> "before the write of";
                case AFTER_WRITE -> "after the write of";
                case BEFORE_CALL -> "before the call of";
                case AFTER_CALL -> "after the call of";
            };
        }
    }

    @Override
    public String toString() {
        return kind.words() + " " + what;
    }
}
