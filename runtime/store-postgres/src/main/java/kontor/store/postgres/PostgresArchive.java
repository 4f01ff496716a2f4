package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.archive.ArchiveRows;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Key;
import kontor.kernel.backend.Columns;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.port.Store.Claim;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** The reads of an archive, by the store's own lists of nouns and columns. */
record PostgresArchive(Catalog nouns, Reads reads) implements ArchiveRows {
    private static final String CLAIMS =
            "SELECT n.name, c.field, c.value, c.id, c.version FROM {schema}.claim c JOIN {schema}.noun n USING (noun)";

    @Override
    public String storedName(String noun) {
        return nouns.get(noun).storedName();
    }

    @Override
    public Claim stored(Claim claim) {
        var table = nouns.get(claim.noun());
        return new Claim(
                table.storedName(), table.storedField(claim.field()), claim.value(), claim.id(), claim.version());
    }

    @Override
    public CompletionStage<List<Item.Table>> tables() {
        return reads.snapshot(session -> {
            var tables = new ArrayList<Item.Table>();
            for (var noun : Catalog.storedNames(session)) {
                var columns =
                        Catalog.columns(session, Catalog.require(session, noun).number());
                tables.add(new Item.Table(
                        noun, columns.stream().map(Columns.Stored::key).toList()));
            }
            return tables;
        });
    }

    @Override
    public CompletionStage<List<Head>> heads(String noun, @Nullable String after, int limit) {
        return reads.plain(session -> {
            var table = Catalog.require(session, noun);
            return session.indexed(
                    Sql.of(
                            "SELECT id, _version, (SELECT true FROM {schema}.vector v WHERE noun = " + table.number()
                                    + " AND v.id = n.id) FROM " + table.relation() + " n WHERE TRUE",
                            Sql.and("id > ", after),
                            " ORDER BY id LIMIT ",
                            Sql.value(limit)),
                    row -> new Head(Session.text(row, 1), row.getLong(2), row.getBoolean(3)));
        });
    }

    @Override
    public CompletionStage<List<EntityEvent>> events(String noun, String id, long after, int limit) {
        return reads.plain(session -> Events.page(session, Catalog.require(session, noun), id, after, limit));
    }

    @Override
    public CompletionStage<Optional<Item.Vector>> vector(String noun, String id) {
        return reads.plain(session -> session.first(
                "SELECT version, vector FROM {schema}.vector WHERE noun = ? AND id = ?",
                row -> new Item.Vector(noun, id, row.getLong(1), Embeddings.vector(row.getBytes(2))),
                Catalog.require(session, noun).number(),
                id));
    }

    @Override
    public CompletionStage<List<Claim>> claims(Key.@Nullable Claimed after, int limit) {
        return reads.plain(session -> session.indexed(
                Sql.of(
                        CLAIMS,
                        after == null ? "" : compared(" > ", after),
                        " ORDER BY c.noun, c.field, c.value LIMIT ",
                        Sql.value(limit)),
                PostgresArchive::claim));
    }

    @Override
    public CompletionStage<Optional<Claim>> claim(Key.Claimed key) {
        return reads.plain(session ->
                session.indexed(Sql.of(CLAIMS, compared(" = ", key)), PostgresArchive::claim).stream()
                        .findFirst());
    }

    private static Sql compared(String sign, Key.Claimed key) {
        return new Sql(
                " WHERE (c.noun, c.field, c.value)" + sign + "((SELECT noun FROM {schema}.noun WHERE name = ?), ?, ?)",
                List.of(key.noun(), key.field(), key.value()));
    }

    private static Claim claim(ResultSet row) throws SQLException {
        return new Claim(
                Session.text(row, 1), Session.text(row, 2), Session.text(row, 3), Session.text(row, 4), row.getLong(5));
    }
}
