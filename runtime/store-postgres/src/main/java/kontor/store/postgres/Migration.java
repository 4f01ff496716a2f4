package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import kontor.kernel.backend.Columns;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Brings one noun's table to the noun's record, under {@link Tables#lock}. Columns are added, and never dropped or retyped. The indexes of an
 * existing table are left to {@link IndexBuild}.
 */
final class Migration {
    // Leaves room for numbers and suffixes within PostgreSQL's 63 bytes.
    private static final int MAX_NAME = 40;

    private final Session session;
    private final NounModel noun;
    private final boolean mayChange;

    Migration(Session session, NounModel noun, boolean mayChange) {
        this.session = session;
        this.noun = noun;
        this.mayChange = mayChange;
    }

    NounTable run() throws SQLException {
        var storedName = Columns.key(noun.names(), noun.name(), Catalog.storedNames(session));
        var found = Catalog.stored(session, storedName);
        var bare = found.isPresent() ? found.get() : create();
        var table = new NounTable(bare.number(), noun, storedName, bare.name(), columns(bare, found.isEmpty()));
        if (mayChange) {
            if (found.isEmpty()) {
                Indexes.create(session, table);
            }
            prepareClaims(table);
        }
        return table;
    }

    private void change(String sql, @Nullable Object... values) throws SQLException {
        if (!mayChange) {
            throw new KontorException(
                    Code.SCHEMA_OUTDATED,
                    "the table of " + noun.name()
                            + " lacks what this release needs; start a node, or run ./kontor schema");
        }
        session.update(sql, values);
    }

    private static String plain(String name) {
        var plain = name.replaceAll("[^A-Za-z0-9]", "_");
        return plain.substring(0, Math.min(plain.length(), MAX_NAME));
    }

    // Half-empty pages would be wasted on facts. Elsewhere the room lets an update stay on its page.
    private NounTable create() throws SQLException {
        int number = session.first("SELECT coalesce(max(noun), 0) + 1 FROM {schema}.noun", row -> row.getInt(1))
                .orElseThrow();
        var name = "n" + number + "_" + plain(noun.name()).toLowerCase(Locale.ROOT);
        change("INSERT INTO {schema}.noun VALUES (?, ?, ?)", number, noun.name(), name);
        change("""
                CREATE TABLE {schema}.%1$s(id text COLLATE "C" CONSTRAINT id%2$s PRIMARY KEY, _version bigint NOT NULL,
                  _created numeric, _updated numeric NOT NULL, _deleted int NOT NULL, _hash text NOT NULL)
                  WITH (fillfactor = %3$s);
                CREATE INDEX created%2$s ON {schema}.%1$s(_created NULLS FIRST)""".formatted(name, number, noun.fact() ? 100 : 80));
        return new NounTable(number, noun, noun.name(), name, List.of());
    }

    private List<FieldColumn> columns(NounTable table, boolean isNew) throws SQLException {
        var stored = new Columns(Catalog.columns(session, table.number()), isNew);
        var taken = new HashSet<>(session.query(
                "SELECT attname FROM pg_attribute WHERE attrelid = '" + table.relation() + "'::regclass",
                row -> row.getString(1)));
        taken.addAll(List.of("_before", "_changed"));
        var columns = new ArrayList<FieldColumn>();
        for (var field : noun.fields()) {
            var kind = FieldColumn.Kind.recorded(field.shape());
            var plan = stored.plan(field, kind);
            var name = plan.kept() == null ? Columns.freeName(plain(field.name()), taken::add) : plan.kept();
            var column =
                    new FieldColumn(field.name(), plan.key(), field.shape(), FieldColumn.Kind.of(field.shape()), name);
            if (plan.kept() == null) {
                add(table, column, kind + plan.suffix(), plan.needsFilling(), !isNew && field.required());
            }
            columns.add(column);
        }
        return columns;
    }

    private void add(NounTable table, FieldColumn column, String kind, boolean needsFilling, boolean isRequired)
            throws SQLException {
        var additions = new StringJoiner(", ");
        column.types()
                .forEach((name, type) ->
                        additions.add("ADD " + name + " " + type + (type.equals("text") ? " COLLATE \"C\"" : "")));
        change("ALTER TABLE " + table.relation() + " " + additions);
        change(
                """
                INSERT INTO {schema}.noun_column VALUES (?, ?, ?, ?, ?, CASE WHEN ? THEN clock_timestamp() END, 'NONE')
                ON CONFLICT (noun, field) DO UPDATE
                SET kind = excluded.kind, name = excluded.name, filled = excluded.filled, added = excluded.added""",
                table.number(),
                column.storedField(),
                kind,
                column.name(),
                !needsFilling,
                needsFilling || isRequired);
    }

    // The claims of a field that ceases to be unique stay for the nodes of the previous release, and go when it is
    // unique again.
    private void prepareClaims(NounTable table) throws SQLException {
        var unique = Catalog.uniqueFields(table);
        change("""
                UPDATE {schema}.noun_column SET claims = 'NONE' WHERE noun = ? AND claims <> 'NONE' AND field <> ALL(?::text[]);
                WITH begun AS (UPDATE {schema}.noun_column SET claims = 'BEGUN'
                  WHERE noun = ? AND claims = 'NONE' AND field = ANY(?::text[]) RETURNING noun, field)
                DELETE FROM {schema}.claim c USING begun WHERE c.noun = begun.noun AND c.field = begun.field""", table.number(), unique, table.number(), unique);
    }
}
