package kontor.store.embedded.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.archive.ArchiveRows;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Key;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.port.Store.Claim;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.VectorTable;
import org.jspecify.annotations.Nullable;

/** The reads of an archive, by the store's own lists of nouns and columns. */
public final class SqliteArchive implements ArchiveRows {
    private static final String CLAIMS =
            "SELECT n.name, u.field, u.value, u.id, u.version FROM k_unique u JOIN k_noun n USING(noun)";
    private static final String CLAIM_KEY = "((SELECT noun FROM k_noun WHERE name = ?), ?, ?)";

    private final NounCatalog nouns;
    private final ReaderPool readers;
    private final Map<String, SqliteNounTable> bare = new ConcurrentHashMap<>();

    public SqliteArchive(NounCatalog nouns, ReaderPool readers) {
        this.nouns = nouns;
        this.readers = readers;
    }

    private SqliteNounTable table(SqlConnection db, String noun) throws SQLException {
        var table = bare.get(noun);
        if (table == null) {
            table = NounCatalog.bare(db, noun)
                    .orElseThrow(
                            () -> new KontorException(Code.NOUN_NOT_IN_STORE, "the store has no noun '" + noun + "'"));
            bare.put(noun, table);
        }
        return table;
    }

    @Override
    public String storedName(String noun) {
        return nouns.get(noun).storedName();
    }

    @Override
    public CompletionStage<List<Item.Table>> tables() {
        return readers.read(db -> {
            var tables = new ArrayList<Item.Table>();
            for (var noun : NounCatalog.storedNames(db)) {
                tables.add(new Item.Table(
                        noun,
                        db.list(
                                "SELECT field FROM k_column JOIN k_noun n USING(noun) WHERE n.name = ?",
                                row -> row.getString(1),
                                noun)));
            }
            return tables;
        });
    }

    // In the order of the rows, which is that of their first events.
    @Override
    public CompletionStage<List<Head>> heads(String noun, @Nullable String after, int limit) {
        return readers.read(db -> {
            var table = table(db, noun);
            return db.list(
                    "SELECT id, _version, EXISTS(SELECT 1 FROM k_vector v WHERE v.noun = ? AND v.entity = n._row) FROM "
                            + table.relation() + " AS n WHERE _row > coalesce((SELECT _row FROM " + table.relation()
                            + " WHERE id = ?), 0) ORDER BY _row LIMIT ?",
                    row -> new Head(row.getString(1), row.getLong(2), row.getInt(3) != 0),
                    table.number(),
                    after,
                    limit);
        });
    }

    @Override
    public CompletionStage<List<EntityEvent>> events(String noun, String id, long after, int limit) {
        return readers.read(db -> EntityQueries.history(db, table(db, noun), id, after, limit));
    }

    @Override
    public CompletionStage<Optional<Item.Vector>> vector(String noun, String id) {
        return readers.read(db -> {
            var table = table(db, noun);
            return db.first(
                    "SELECT version, vector FROM k_vector WHERE noun = ? AND entity = (SELECT _row FROM "
                            + table.relation() + " WHERE id = ?)",
                    row -> new Item.Vector(noun, id, row.getLong(1), VectorTable.vector(row.getBytes(2))),
                    table.number(),
                    id);
        });
    }

    @Override
    public CompletionStage<List<Claim>> claims(Key.@Nullable Claimed after, int limit) {
        var order = " ORDER BY u.noun, u.field, u.value LIMIT ?";
        return readers.read(db -> after == null
                ? db.list(CLAIMS + order, SqliteArchive::claim, limit)
                : db.list(
                        CLAIMS + " WHERE (u.noun, u.field, u.value) > " + CLAIM_KEY + order,
                        SqliteArchive::claim,
                        after.noun(),
                        after.field(),
                        after.value(),
                        limit));
    }

    @Override
    public CompletionStage<Optional<Claim>> claim(Key.Claimed key) {
        return readers.read(db -> db.first(
                CLAIMS + " WHERE (u.noun, u.field, u.value) = " + CLAIM_KEY,
                SqliteArchive::claim,
                key.noun(),
                key.field(),
                key.value()));
    }

    private static Claim claim(ResultSet row) throws SQLException {
        return new Claim(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5));
    }
}
