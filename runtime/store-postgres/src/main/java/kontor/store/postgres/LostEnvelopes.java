package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.function.IntPredicate;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.sql.Sql;

/**
 * Finds envelopes that have come from a commit which the database has lost. They arrive from node to node, so no mark covers them. Their
 * sender will use their numbers again, and a watermark for them would drop its next envelopes as duplicates.
 */
final class LostEnvelopes {
    private LostEnvelopes() {}

    /** Whether one of these writes takes an envelope that a shard of another node has neither in its outbox nor delivered. */
    static boolean areAmong(Session session, List<WriteQueue.Waiting> writes, IntPredicate isOwn) throws SQLException {
        var taken = new Unnest("shard int, peer int, sequence bigint");
        for (var write : writes) {
            for (var one : write.parts()) {
                for (var event : one.write() instanceof ShardRecord record ? record.events() : List.<ShardEvent>of()) {
                    // A joint write may post the envelope itself. If it has lost that shard, it is fenced.
                    if (event instanceof ShardEvent.Taken(var from, var sequence)
                            && !isOwn.test(from)
                            && !write.has(from)) {
                        taken.add(from, one.shard(), sequence);
                    }
                }
            }
        }
        var sql = Sql.of("SELECT FROM ", taken.sql(), """
                 WHERE NOT EXISTS (SELECT FROM {schema}.outbox o WHERE (o.shard, o.peer, o.sequence) = (u.shard, u.peer, u.sequence))
                AND NOT EXISTS (SELECT FROM {schema}.lane l WHERE (l.shard, l.peer) = (u.shard, u.peer) AND l.sent >= u.sequence)""");
        return taken.size() > 0 && !session.indexed(sql, _ -> true).isEmpty();
    }
}
