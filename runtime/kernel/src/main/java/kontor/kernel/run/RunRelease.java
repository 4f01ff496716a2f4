package kontor.kernel.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.Guarantees;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The release whose code a run follows.
 *
 * @param id the release; empty if the run began before releases were retained
 * @param moves its last moves, oldest first
 * @param stays why it did not move to the newest code when it last woke; null if it follows that code
 * @param forced how many of its steps count as done after a forced move, even if the code requests them with other
 *     values
 * @param guarantees those with which the run has begun, whichever code it follows. Internal to the runtime
 * @param resumedAt when its last attempt began that had to queue and had no step in doubt; null unless its time follows the present. Internal
 *     to the runtime
 * @param retryAt when it is retried, if it keeps its turn for longer than a timer that every recovery reads. Internal to the runtime
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RunRelease(
        String id,
        List<Move> moves,
        @Nullable String stays,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int forced,

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Guarantees.Absent.class)
        Guarantees guarantees,

        @Nullable Instant resumedAt,
        @Nullable Instant retryAt) {
    public static final RunRelease UNKNOWN = of("");

    private static final int MAX_MOVES = 20;

    /** A run went from one release to another. */
    public record Move(String from, String to, Instant at) {}

    public RunRelease {
        // Empty components are not stored.
        id = id == null ? "" : id;
        moves = moves == null ? List.of() : List.copyOf(moves);
        guarantees = guarantees == null ? Guarantees.NONE : guarantees;
    }

    /** Creates the release of a run without guarantees. */
    public RunRelease(String id, List<Move> moves, @Nullable String stays, int forced) {
        this(id, moves, stays, forced, Guarantees.NONE, null, null);
    }

    /** Returns the release of a new run. */
    public static RunRelease of(String id) {
        return new RunRelease(id, List.of(), null, 0);
    }

    /** Returns the release for the rows of this run's {@code each}, which replay its steps. */
    public RunRelease inherited() {
        return of(id).forcing(forced).with(guarantees);
    }

    public RunRelease movedTo(String release, Instant at) {
        var all = release.equals(id)
                ? moves
                : Stream.concat(moves.stream(), Stream.of(new Move(id, release, at)))
                        .toList();
        return new RunRelease(
                release,
                all.subList(Math.max(0, all.size() - MAX_MOVES), all.size()),
                null,
                forced,
                guarantees,
                resumedAt,
                retryAt);
    }

    public RunRelease staying(@Nullable String reason) {
        return new RunRelease(id, moves, reason, forced, guarantees, resumedAt, retryAt);
    }

    public RunRelease forcing(int steps) {
        return new RunRelease(id, moves, stays, steps, guarantees, resumedAt, retryAt);
    }

    @ApiStatus.Internal
    public RunRelease with(Guarantees given) {
        return new RunRelease(id, moves, stays, forced, given, resumedAt, retryAt);
    }

    @ApiStatus.Internal
    public RunRelease resumed(Instant at) {
        return new RunRelease(id, moves, stays, forced, guarantees, at, null);
    }

    @ApiStatus.Internal
    public RunRelease retrying(@Nullable Instant at) {
        return new RunRelease(id, moves, stays, forced, guarantees, resumedAt, at);
    }
}
