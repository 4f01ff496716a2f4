package kontor.harness.contender;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import kontor.harness.report.Sample;

/** A running program that is measured. Closing it ends its processes. */
public interface Contender extends AutoCloseable {
    /** Its name in tables. */
    String name();

    /** Its versions and settings. */
    String settings();

    /** Where it takes requests. */
    List<InetSocketAddress> addresses();

    /** Its processes, whose children count too. Fails if one of them has ended. */
    List<ProcessHandle> processes();

    /** Those of its processes that are the store of a cluster. */
    default List<ProcessHandle> store() {
        return List.of();
    }

    /** The PostgreSQL server that it commits to, if any. */
    default Optional<PostgresProcess> postgres() {
        return Optional.empty();
    }

    /** The totals that it counts itself, of commits, fsyncs or allocation, in the units of their figures. */
    Sample counters();

    /**
     * The bytes that it keeps once it is idle, without logs and space that it will use again; NaN if unknown. This may compact
     * its store, so it is not called between rounds.
     */
    double storedBytes();

    /** Durable increments, of the counter that {@code keys} gives for the number of a request. */
    Job track(LongUnaryOperator keys);

    /** Signups, each of a new customer. */
    Job signup();

    /** Signups of an account, one mail now and one in 14 days. Most peers have no larger one. */
    default Job smallSignup() {
        return signup();
    }

    /** Its order saga. */
    Shop shop();

    @Override
    void close();
}
