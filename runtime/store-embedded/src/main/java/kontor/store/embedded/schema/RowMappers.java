package kontor.store.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/** Maps result rows to the kernel's records. */
public final class RowMappers {
    /** The columns of {@link #message}. */
    public static final String MESSAGE =
            "m.id, m.source, m.type, m.subject, m.time, m.accepted, m.data, m.hash, m.cause, m.depth, m.reply";
    /** The columns of {@link PackedColumns#result}. */
    public static final String RESULT = "r.result, CASE typeof(r.result) WHEN 'blob' THEN m.data END";
    /** The columns of {@link #run}. */
    public static final String RUN =
            "r.id, r.shard, r.rule, m.source, m.id, m.type, m.subject, r.origin, r.row, r.state,"
                    + " r.attempts, r.fingerprint, r.started, r.ended, r.wake, r.error, r.operations, r.follows, "
                    + RESULT + ", r.queued";
    /** The number of columns in {@link #RUN}. */
    public static final int RUN_COLUMNS = 21;
    /** The columns of {@link #step}. */
    public static final String STEP = "step, kind, target, hash, request, outcome, started, ended, attempts";
    /** The columns of {@link #event}. */
    public static final String EVENT = "version, time, kind, change, cause, run, step, request, hash, previous";

    private RowMappers() {}

    /** Reads a message that is not derived from an event, as no pending message and no message with runs is. */
    public static Message message(ResultSet row, int from) throws SQLException {
        return message(
                row,
                from,
                PackedColumns.node(row.getObject(from + 6), Deflation.NO_BASE),
                PackedColumns.hash(row, from + 7),
                PackedColumns.cause(row, from + 8, row.getString(from)));
    }

    /** Reads a message that has its data, hash and cause from an event. */
    public static Message message(ResultSet row, int from, EntityEvent event) throws SQLException {
        return message(row, from, event.change(), event.hash(), event.cause());
    }

    private static Message message(ResultSet row, int from, JsonNode data, String hash, @Nullable Cause cause)
            throws SQLException {
        return new Message(
                row.getString(from),
                row.getString(from + 1),
                row.getString(from + 2),
                row.getString(from + 3),
                TimeColumns.readRequired(row, from + 4),
                TimeColumns.readRequired(row, from + 5),
                data,
                hash,
                cause,
                row.getInt(from + 9),
                JsonColumns.reply(row.getString(from + 10)));
    }

    public static RunRecord run(ResultSet row, int from) throws SQLException {
        var origin = JsonColumns.node(row.getString(from + 7));
        return new RunRecord(
                row.getString(from),
                row.getInt(from + 1),
                row.getString(from + 2),
                origin == null ? row.getString(from + 3) : origin.get("source").asText(),
                origin == null ? row.getString(from + 4) : origin.get("message").asText(),
                origin == null ? row.getString(from + 5) : origin.get("type").asText(),
                origin == null ? row.getString(from + 6) : origin.get("subject").asText(),
                row.getString(from + 8),
                state(row.getString(from + 9)),
                row.getInt(from + 10),
                PackedColumns.hash(row, from + 11),
                TimeColumns.readRequired(row, from + 12),
                TimeColumns.read(row, from + 13),
                TimeColumns.read(row, from + 14),
                JsonColumns.refused(row.getString(from + 15)),
                PackedColumns.result(row, from + 18),
                JsonColumns.operations(row.getString(from + 16)),
                JsonColumns.release(row.getString(from + 17)),
                row.getString(from + 20) instanceof String name ? PreviousAttempt.valueOf(name) : null);
    }

    public static RunState state(String word) {
        return RunState.valueOf(word.toUpperCase(Locale.ROOT));
    }

    public static StepText step(ResultSet row) throws SQLException {
        return new StepText(
                row.getInt(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                TimeColumns.readRequired(row, 7),
                TimeColumns.read(row, 8),
                row.getInt(9));
    }

    public static EntityEvent event(ResultSet row) throws SQLException {
        var run = row.getString(6);
        return new EntityEvent(
                row.getLong(1),
                TimeColumns.readRequired(row, 2),
                EntityEvent.Kind.valueOf(row.getString(3).toUpperCase(Locale.ROOT)),
                (ObjectNode) PackedColumns.node(row.getObject(4), Deflation.NO_BASE),
                PackedColumns.cause(row, 5, run),
                new StepKey(run, row.getInt(7), PackedColumns.hash(row, 8)),
                PackedColumns.hash(row, 9));
    }
}
