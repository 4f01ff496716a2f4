package kontor.harness.system;

import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A reason why a benchmark cannot go on, for the person who started it. */
public final class BenchException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private BenchException(Code code, String detail, @Nullable Throwable cause) {
        super(code + " " + detail, cause);
    }

    /** A program or file that the benchmark needs is not there. */
    public static BenchException missing(String detail) {
        return new BenchException(Code.BENCH_PART_MISSING, detail, null);
    }

    /** A process has ended, refuses a request, or makes no progress. */
    public static BenchException failed(String detail) {
        return new BenchException(Code.BENCH_PROCESS_FAILED, detail, null);
    }

    /** The same, with its cause. */
    public static BenchException failed(String detail, Throwable cause) {
        return new BenchException(Code.BENCH_PROCESS_FAILED, detail + ": " + cause, cause);
    }
}
