package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kontor.store.postgres.ReportView.Column;

/**
 * Makes one view in the database show a {@link ReportView}. People grant a view and build on it, so it is never dropped, and a column keeps
 * its place and its type for good. When a field changes its type, its column steps aside as {@code name:type}.
 */
final class ViewChange {
    private final Session session;
    private final String relation;
    private final ReportView wanted;

    /** A column that the view has. */
    private record Present(String name, String type) {
        String field() {
            return name.split(":", 2)[0];
        }

        // The spelt-out names of the timestamps would not fit.
        String aside() {
            return field() + ":" + type.replace(" with time zone", "tz").replace(" without time zone", "");
        }
    }

    ViewChange(Session session, String relation, ReportView wanted) {
        this.session = session;
        this.relation = relation;
        this.wanted = wanted;
    }

    /** Creates or replaces the view, and returns the columns that have stepped aside. */
    List<String> apply() throws SQLException {
        var present = present(session, relation);
        var columns = new ArrayList<>(present.stream().map(this::continued).toList());
        var aside = rename(present, columns, true);
        rename(present, columns, false);
        wanted.columns().stream()
                .filter(column ->
                        columns.stream().noneMatch(other -> other.name().equals(column.name())))
                .forEachOrdered(columns::add);
        // The planner removes the subquery with the mark.
        session.update("CREATE OR REPLACE VIEW " + relation + " AS SELECT "
                + columns.stream().map(ViewChange::selected).collect(Collectors.joining(", ")) + " FROM (SELECT "
                + ReportValues.literal(wanted.mark()) + " AS mark) kontor, " + wanted.from());
        describe();
        return aside;
    }

    private static List<Present> present(Session session, String relation) throws SQLException {
        return session.query(
                "SELECT attname, format_type(atttypid, NULL) FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0"
                        + " ORDER BY attnum",
                row -> new Present(row.getString(1), row.getString(2)),
                relation);
    }

    /** Returns the current columns of a view, for a query in which it is named {@code t}. */
    static List<Column> columnsOf(Session session, String relation) throws SQLException {
        return present(session, relation).stream()
                .filter(column -> column.name().equals(column.field()))
                .map(column -> new Column(column.name(), column.type(), "t." + quoted(column.name())))
                .toList();
    }

    private void describe() throws SQLException {
        var comment = session.query(
                "SELECT coalesce(obj_description(to_regclass(?), 'pg_class'), '')", row -> row.getString(1), relation);
        if (!wanted.description().isEmpty() && !StoredView.isCustom(comment.getFirst())) {
            session.update("COMMENT ON VIEW " + relation + " IS " + ReportValues.literal(wanted.comment()));
        }
    }

    private Column continued(Present present) {
        var source = source(present.field()).orElse(null);
        if (source == null) {
            return new Column(present.name(), present.type(), "NULL");
        }
        if (source.type().equals(present.type())) {
            return new Column(present.field(), present.type(), source.value());
        }
        var holdsAll = present.type().equals(ReportValues.TEXT)
                || (present.type().equals("numeric") && source.type().equals("bigint"));
        return new Column(present.aside(), present.type(), holdsAll ? source.value() : "NULL");
    }

    private Optional<Column> source(String name) {
        return wanted.columns().stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .or(() -> wanted.columns().stream()
                        .filter(column -> column.formerNames().contains(name))
                        .findFirst());
    }

    // After a rollback one column returns to the name that another leaves, so those that step aside go first.
    private List<String> rename(List<Present> present, List<Column> columns, boolean aside) throws SQLException {
        var renamed = new ArrayList<String>();
        for (int i = 0; i < present.size(); i++) {
            var old = present.get(i);
            var name = columns.get(i).name();
            if (!name.equals(old.name()) && name.equals(old.aside()) == aside) {
                session.update(
                        "ALTER VIEW " + relation + " RENAME COLUMN " + quoted(old.name()) + " TO " + quoted(name));
                renamed.add(name);
            }
        }
        return renamed;
    }

    // A column cannot change its collation either. With that of the tables, joins use their indexes.
    private static String selected(Column column) {
        return "(" + column.value() + ")::" + column.type()
                + (column.type().startsWith(ReportValues.TEXT) ? " COLLATE \"C\"" : "") + " AS "
                + quoted(column.name());
    }

    static String relation(String schema, String name) {
        return quoted(schema) + "." + quoted(name);
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
