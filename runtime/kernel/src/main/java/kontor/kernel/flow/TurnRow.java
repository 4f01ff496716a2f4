package kontor.kernel.flow;

import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** What a recovery cannot derive from the runs that it lists about the order that the rules of a business share for a subject. */
@ApiStatus.Internal
public sealed interface TurnRow extends FlowRow {
    /** A rule of the business. */
    String rule();

    String subject();

    /**
     * A run that keeps its turn while its branches are at work.
     *
     * @param message tells its message from the others of its subject
     */
    record Parent(String run, String rule, String subject, Instant startedAt, long message) implements TurnRow {
        public static String nameOf(String run) {
            return "turn " + run;
        }

        @Override
        public String name() {
            return nameOf(run);
        }
    }

    /**
     * The place of an event that may still wake runs.
     *
     * @param number rises with each such event of the shard
     * @param after the last run that was in the order before it; null if there was none. Times do not tell, because a batch has only one
     */
    record Event(
            long number,
            String source,
            String id,
            String rule,
            String subject,
            Instant accepted,
            @Nullable String after)
            implements TurnRow {
        @Override
        public String name() {
            return "event " + number;
        }
    }
}
