package kontor.kernel.message;

import java.util.List;
import java.util.stream.Stream;

/**
 * A row of an {@code each} whose run has failed or was refused.
 *
 * @param row the row's id
 * @param run its run
 * @param code the error code with which the run ended
 */
public record RowFailure(String row, String run, String code) {
    /** The maximum number of failures that are named; the others are only counted. */
    public static final int MOST = 5;
    /** A failure whose row is no longer known. */
    public static final RowFailure UNKNOWN = new RowFailure("", "", "");

    /** Joins two lists, up to the number of failures that are stored. */
    public static List<RowFailure> joined(List<RowFailure> one, List<RowFailure> other) {
        return Stream.concat(one.stream(), other.stream())
                .distinct()
                .limit(MOST)
                .toList();
    }
}
