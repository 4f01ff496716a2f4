package kontor.kernel.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The release whose code a run follows.
 *
 * @param id the release; empty if the run began before releases were retained
 * @param moves its last moves, oldest first
 * @param stays why it did not move to the newest code when it last woke; null if it follows that code
 * @param forced how many of its steps count as done after a forced move, even if the code requests them with other
 *     values
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RunRelease(
        String id,
        List<Move> moves,
        @Nullable String stays,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int forced) {
    public static final RunRelease UNKNOWN = of("");

    private static final int MAX_MOVES = 20;

    /** A run went from one release to another. */
    public record Move(String from, String to, Instant at) {}

    public RunRelease {
        // Empty components are not stored.
        id = id == null ? "" : id;
        moves = moves == null ? List.of() : List.copyOf(moves);
    }

    /** Returns the release of a new run. */
    public static RunRelease of(String id) {
        return new RunRelease(id, List.of(), null, 0);
    }

    /** Returns the release for the rows of this run's {@code each}, which replay its steps. */
    public RunRelease inherited() {
        return of(id).forcing(forced);
    }

    public RunRelease movedTo(String release, Instant at) {
        var all = release.equals(id)
                ? moves
                : Stream.concat(moves.stream(), Stream.of(new Move(id, release, at)))
                        .toList();
        return new RunRelease(release, all.subList(Math.max(0, all.size() - MAX_MOVES), all.size()), null, forced);
    }

    public RunRelease staying(String reason) {
        return new RunRelease(id, moves, reason, forced);
    }

    public RunRelease forcing(int steps) {
        return new RunRelease(id, moves, stays, steps);
    }
}
