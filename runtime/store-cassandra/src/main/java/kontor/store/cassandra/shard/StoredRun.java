package kontor.store.cassandra.shard;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.Objects;
import kontor.kernel.backend.Recovery;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.EarlierNodes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * A run as it is stored in {@code k_run}.
 *
 * @param run the run
 * @param position the position of its message
 * @param n its number among its message's runs, from 1
 * @param type the type of its message
 */
public record StoredRun(RunRecord run, long position, int n, String type) {
    private static final String COLUMNS = "SELECT id, position, n, type, body, result FROM " + ShardTables.RUN;
    public static final String BY_ID = COLUMNS + " WHERE id = ? AND step = " + ShardTables.RUN_ROW;
    /** Reads up to {@link Lookups#KEYS_PER_QUERY} runs at once. */
    static final String BY_IDS = COLUMNS + " WHERE id IN ? AND step = " + ShardTables.RUN_ROW;

    public static StoredRun of(Row row) {
        var run = EarlierNodes.own(Wire.read(ShardTables.bytes(row, "body"), RunRecord.class));
        var result = row.getByteBuffer("result") == null ? null : Json.parseOwn(ShardTables.bytes(row, "result"));
        return new StoredRun(
                run.with(run.state(), run.endedAt(), run.wakeAt(), run.error(), result),
                row.getLong("position"),
                row.getInt("n"),
                ShardTables.string(row, "type"));
    }

    /** Encodes a run without its result. The result has its own column, because JSON null differs from no result. */
    static byte[] body(RunRecord run) {
        return Wire.write(
                EarlierNodes.shared(run).with(run.state(), run.endedAt(), run.wakeAt(), run.error(), null),
                RunRecord.class);
    }

    /** Returns when a suspended run is due, or null if it is not suspended or has no wake-up time. */
    static @Nullable Instant due(RunRecord run) {
        var timer = Recovery.timer(run);
        return timer == null ? null : timer.at();
    }

    /** Returns whether a state is written to the list of runs. Running and completed are not: most runs have them. */
    public static boolean isIndexed(RunState state) {
        return state != RunState.RUNNING && state != RunState.COMPLETED;
    }

    /** Returns the encoded result, or null if the run has none. */
    static byte @Nullable [] result(RunRecord run) {
        return run.result() == null
                ? null
                : ShardTables.utf8(Objects.requireNonNull(Json.text(run.result()), "a text"));
    }
}
