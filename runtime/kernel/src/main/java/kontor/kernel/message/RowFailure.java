package kontor.kernel.message;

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
}
