package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;

/** Drops the writers' query plans regularly. One that was made for a table of three rows must not outlive them by the minute that autovacuum takes. */
final class PlanAges {
    private static final Duration LONGEST = Duration.ofSeconds(2);

    /** For each connection, the value of {@link System#nanoTime} at which it had no plans. */
    private final Map<PGConnection, Long> planned = Collections.synchronizedMap(new WeakHashMap<>());

    void discardIfOld(Session session) throws SQLException {
        var connection = session.connection().unwrap(PGConnection.class);
        long now = System.nanoTime();
        if (now - planned.computeIfAbsent(connection, _ -> now) > LONGEST.toNanos()) {
            planned.put(connection, now);
            session.update("DISCARD PLANS");
        }
    }
}
