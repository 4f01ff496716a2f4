package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.RowChanges;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** One attempt to put writes into one transaction, which is sent in one round trip. A write that is refused fails alone. */
final class Batch {
    /** Every statement of the writer finds its rows by their keys, whatever the statistics of a table that grows or churns say. */
    static final Sql SETTINGS = Sql.of("SELECT " + Writers.ENTER
            + ", set_config('lock_timeout', '1s', true), set_config('statement_timeout', '0', true)"
            + ", set_config('plan_cache_mode', 'force_generic_plan', true), set_config('jit', 'off', true)"
            + ", set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)"
            + ", set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true)"
            + ", set_config('enable_sort', 'off', true)");

    private final List<WriteQueue.Waiting> writes;
    private final Epochs epochs;
    private final int shards;
    private final boolean trusting;
    private final Changes changes;
    private final Map<WriteQueue.Waiting, KontorException> refused = new HashMap<>();
    private final Map<Integer, RowAccess.Head> heads = new HashMap<>();
    private Epochs.@Nullable Fence sent;

    /** Prepares an attempt that either {@linkplain Known trusts} the writes, or first reads all that they depend on. */
    Batch(List<WriteQueue.Waiting> writes, Epochs epochs, int shards, Changes changes, boolean trusting) {
        this.changes = changes;
        this.writes = writes;
        this.epochs = epochs;
        this.shards = shards;
        this.trusting = trusting;
    }

    /** Commits the writes that are not refused. Returns false, having sent nothing, if a refusal may rest on an assumption. */
    boolean commit(Session session, Catalog nouns) throws SQLException {
        var parts = WriteQueue.partsOf(writes);
        if (!trusting) {
            epochs.refresh(session, parts.stream().map(WriteQueue.Part::shard).collect(Collectors.toSet()));
        }
        var known = new Known(session, nouns);
        parts.stream()
                .filter(one -> epochs.owns(one.shard(), one.epoch()))
                .forEach(one -> known.expect(one.shard(), one.write(), trusting));
        for (var one : writes) {
            if (!plan(one, known) && trusting) {
                return false;
            }
        }
        if (!heads.isEmpty()) {
            var fence = epochs.new Fence(heads);
            var statements = new ArrayList<>(List.of(SETTINGS, fence.statement()));
            statements.addAll(changes.statements(known.assumedRuns));
            sent = fence;
            Database.atomically(session, statements);
            fence.passed();
        }
        return true;
    }

    private boolean plan(WriteQueue.Waiting one, Known known) throws SQLException {
        for (var part : one.parts()) {
            var refusal = plan(part, known);
            if (refusal != null) {
                if (!trusting && one.parts().size() > 1) {
                    // Its earlier parts are among the changes, so the writer must plan the others without it.
                    throw refusal;
                }
                refused.put(one, refusal);
                return false;
            }
        }
        return true;
    }

    private @Nullable KontorException plan(WriteQueue.Part one, Known known) throws SQLException {
        var stored = epochs.head(one.shard(), one.epoch());
        if (stored == null) {
            return Epochs.fenced(one.shard(), one.epoch());
        }
        var rows = new ShardAccess(one.shard(), shards, heads.getOrDefault(one.shard(), stored), known, changes);
        try {
            RowChanges.apply(one.write(), rows);
        } catch (KontorException e) {
            // Any other failure may have left half of the write among the changes.
            if (!Code.WRITE_CONFLICT.is(e.code())) {
                throw e;
            }
            return e;
        }
        heads.put(one.shard(), rows.head());
        return null;
    }

    /** Returns the fence of the transaction, if it may have reached the server. */
    Epochs.@Nullable Fence sent() {
        return sent;
    }

    /** Answers the writes, once the transaction is known to be committed. */
    void answer(Figures figures, long nanos) {
        if (sent != null) {
            figures.committed(writes.size() - refused.size(), changes.rows() + heads.size(), nanos);
        }
        writes.forEach(one -> one.end(refused.get(one)));
    }
}
