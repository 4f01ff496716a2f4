package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.rows.RowAccess.Head;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * The shards that this node owns, and their rows in the table {@code shard}. Each transaction adds 1 to the {@code commits} of its shards,
 * provided that epoch and count are what this node knows. That is the fence, and it tells whether a commit without an answer took effect.
 */
final class Epochs {

    private static final String COLUMNS = "shard, epoch, commits, sequence, written_by";

    private final Map<Integer, Owned> owned = new ConcurrentHashMap<>();
    private final Set<Integer> everOwned = ConcurrentHashMap.newKeySet();
    private final Runnable onLostCommits;

    private record Owned(int shard, long epoch, long commits, Head head) {}

    Epochs(Runnable onLostCommits) {
        this.onLostCommits = onLostCommits;
    }

    boolean owns(int shard, long epoch) {
        var known = owned.get(shard);
        return known != null && known.epoch() == epoch;
    }

    boolean owns(int shard) {
        return owned.containsKey(shard);
    }

    boolean wasEverOwned(int shard) {
        return everOwned.contains(shard);
    }

    /** Returns the last record of a shard, or null unless this node owns it in this epoch. */
    @Nullable
    Head head(int shard, long epoch) {
        var known = owned.get(shard);
        return known != null && known.epoch() == epoch ? known.head() : null;
    }

    static KontorException fenced(int shard, long epoch) {
        return new KontorException(
                Code.FENCED, "epoch " + epoch + " of shard " + shard + " is over: it has been claimed again");
    }

    /** Begins new epochs, and returns them by shard. It waits for a transaction of the previous owner that has passed the fence. */
    Map<Integer, Long> own(Session session, Set<Integer> shards) throws SQLException {
        var epochs = new HashMap<Integer, Long>();
        for (var row : change(session, Sql.of("epoch = epoch + 1", among(shards)))) {
            owned.put(row.shard(), row);
            epochs.put(row.shard(), row.epoch());
        }
        everOwned.addAll(shards);
        return epochs;
    }

    private static List<Owned> change(Session session, Sql set) throws SQLException {
        var update = Sql.of("UPDATE {schema}.shard SET ", set, " RETURNING " + COLUMNS);
        return Database.atomically(session, List.of(Batch.SETTINGS, update), Epochs::row);
    }

    private static Sql among(Set<Integer> shards) {
        return Sql.of(
                " WHERE shard = ANY(",
                Sql.value(shards.stream().mapToInt(Integer::intValue).toArray()),
                ")");
    }

    private static Owned row(ResultSet row) throws SQLException {
        return new Owned(row.getInt(1), row.getLong(2), row.getLong(3), new Head(row.getLong(4), row.getLong(5)));
    }

    /** Asks the store whether an epoch is a shard's newest. Any thread may call it. */
    boolean isCurrent(Session session, int shard, long epoch) throws SQLException {
        boolean isCurrent = session.first(
                        "SELECT 1 FROM {schema}.shard WHERE shard = ? AND epoch = ?", _ -> true, shard, epoch)
                .isPresent();
        if (!isCurrent) {
            owned.computeIfPresent(shard, (_, known) -> known.epoch() == epoch ? null : known);
        }
        return isCurrent;
    }

    /**
     * Refuses a transaction of a node that has lost all its shards. Otherwise one of them cannot be claimed, or written, before the
     * transaction ends, so call it last.
     */
    void requireAny(Session session) throws SQLException {
        if (everOwned.isEmpty()) {
            return;
        }
        var lock = Sql.of(
                "SELECT 1 FROM {schema}.shard s, ",
                epochsOf(owned.values()),
                " WHERE shard = u.number AND epoch = u.own LIMIT 1 FOR SHARE OF s");
        if (session.query(lock, _ -> true).isEmpty()) {
            throw new KontorException(Code.FENCED, "all shards of this node have been claimed by others");
        }
    }

    private static Sql epochsOf(Collection<Owned> shards) {
        var rows = new Unnest("number int, own bigint");
        shards.forEach(one -> rows.add(one.shard(), one.epoch()));
        return rows.sql();
    }

    /** Reads the rows of shards again, and gives up those that another node has claimed. */
    void refresh(Session session, Set<Integer> shards) throws SQLException {
        session.query(Sql.of("SELECT " + COLUMNS + " FROM {schema}.shard", among(shards)), Epochs::row)
                .forEach(row -> adopt(row, row.commits()));
    }

    private void adopt(Owned row, long commitsFound) {
        owned.computeIfPresent(row.shard(), (_, known) -> {
            if (row.epoch() < known.epoch() || (row.epoch() == known.epoch() && commitsFound < known.commits())) {
                // A restore of only some tables leaves the marks as they are.
                onLostCommits.run();
                return null;
            }
            return row.epoch() == known.epoch() ? row : null;
        });
    }

    /** The passage of one transaction through the fence. */
    final class Fence {
        private final Map<Integer, Owned> after = new TreeMap<>();

        /** Takes the shards' last records as the transaction leaves them. A shard that was given up meanwhile fails the fence. */
        Fence(Map<Integer, Head> heads) {
            heads.forEach((shard, head) -> {
                var known = owned.getOrDefault(shard, new Owned(shard, -1, 0, head));
                after.put(shard, new Owned(shard, known.epoch(), known.commits() + 1, head));
            });
        }

        Sql statement() {
            var rows = new Unnest("shard int, epoch bigint, commits bigint, sequence bigint, written_by bigint");
            after.values()
                    .forEach(one -> rows.add(
                            one.shard(),
                            one.epoch(),
                            one.commits(),
                            one.head().sequence(),
                            one.head().epoch()));
            return Changes.exactly(
                    rows.size(),
                    new KeyedChange("{schema}.shard", rows, "t.shard = u.shard")
                            .update(
                                    "commits = u.commits, sequence = u.sequence, written_by = u.written_by",
                                    "t.epoch = u.epoch AND t.commits = u.commits - 1"));
        }

        void passed() {
            after.values().forEach(row -> adopt(row, row.commits()));
        }

        /**
         * Returns whether the transaction was committed, and makes sure that it cannot be later. Adding 2 closes the fence to a transaction
         * that is still on its way, may be repeated, and leaves the parity to tell. Being a commit, it also waits for the standbys.
         * If all its shards have new owners, only they know, and the answer is no.
         */
        boolean settle(Session session) throws SQLException {
            var isCommitted = false;
            for (var row : change(
                    session,
                    Sql.of(
                            "commits = commits + 2 FROM ",
                            epochsOf(after.values()),
                            " WHERE shard = u.number AND epoch = u.own"))) {
                var expected = Objects.requireNonNull(after.get(row.shard()));
                long beyond = row.commits() - 2 - expected.commits();
                isCommitted |= beyond >= 0 && beyond % 2 == 0;
                adopt(row, row.commits() - 2);
            }
            return isCommitted;
        }
    }
}
