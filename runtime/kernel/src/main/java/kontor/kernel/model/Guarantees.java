package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;
import java.util.stream.Stream;
import kontor.sdk.Rule.Guarantee;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The guarantees of a rule, or those with which a run has begun. Every such run stores them, so each is one bit. */
@ApiStatus.Internal
public record Guarantees(@JsonValue int bits) {
    public static final Guarantees NONE = new Guarantees(0);
    public static final Guarantees ALL = NONE.with(Guarantee.values());

    /** Runs of earlier versions lack it, and their recorded steps may depend on the time from before a command. */
    private static final int TIME_AFTER_WAITS = 1;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Guarantees of(int bits) {
        return new Guarantees(bits);
    }

    // The numbers are stored, so they must not follow the order of the constants.
    private static int bitOf(Guarantee guarantee) {
        int place = switch (guarantee) {
            case SUBJECT_ORDER -> 1;
            case NO_LOST_UPDATES -> 2;
            case CURRENT_TIME -> 3;
            case KEEP_REJECTED_EVENTS -> 4;
            case UNDO_BRANCHES -> 5;
            case AWAIT_STOPPED_BRANCHES -> 6;
            case EARLIEST_EVENT_WINS -> 7;
            case EACH_THROWS -> 8;
            case TICKS_WHILE_WAITING -> 9;
            case NO_INVENTED_ZEROS -> 10;
        };
        return 1 << place;
    }

    public boolean has(Guarantee guarantee) {
        return (bits & bitOf(guarantee)) != 0;
    }

    public Guarantees with(Guarantee... more) {
        return of(Stream.of(more).mapToInt(Guarantees::bitOf).reduce(bits, (all, one) -> all | one));
    }

    /** Returns a copy in which each chosen guarantee is on or off. */
    public Guarantees after(Map<Guarantee, Boolean> choices) {
        int next = bits;
        for (var choice : choices.entrySet()) {
            next = choice.getValue() ? next | bitOf(choice.getKey()) : next & ~bitOf(choice.getKey());
        }
        return of(next);
    }

    /** Whether {@code now()} moves after a command, and at the start of a branch or row. */
    public boolean movesTimeAfterWaits() {
        return (bits & TIME_AFTER_WAITS) != 0 || has(Guarantee.CURRENT_TIME);
    }

    public Guarantees withTimeAfterWaits() {
        return of(bits | TIME_AFTER_WAITS);
    }

    /** Lets Jackson leave out an empty set, so that the records of edition 1 do not grow. */
    public static final class Absent {
        @Override
        @SuppressWarnings("EqualsBrokenForNull") // Jackson asks whether to leave a value out by calling this.
        public boolean equals(@Nullable Object value) {
            return NONE.equals(value);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }
}
