package kontor.store.postgres;

import java.util.List;
import java.util.stream.Collectors;
import kontor.store.sql.TableIndex;

/** An index of a noun's table. It is named after its columns, which a rename does not change. */
record NounIndex(NounTable table, TableIndex index) {
    static List<NounIndex> of(NounTable table) {
        return TableIndex.of(table.noun(), field -> table.holding(field).kind() != FieldColumn.Kind.JSON).stream()
                .map(index -> new NounIndex(table, index))
                .toList();
    }

    private List<FieldColumn> columns() {
        return index.declared().stream().map(table::holding).toList();
    }

    private boolean isOfIndexedField() {
        return index.declared().size() == 1 && table.indexed().containsAll(columns());
    }

    // Nodes of 0.3.0 drop each index that begins with "by" and is not that of an @Indexed field.
    String name() {
        if (index.isPermanent()) {
            return (index.equals(TableIndex.ID) ? "id" : "created") + table.number();
        }
        var first = table.number() + "_" + columns().getFirst().name();
        return isOfIndexedField()
                ? "by" + first
                : "ix" + first.substring(0, Math.min(first.length(), 30)) + "_" + Bodies.digest(order(false) + rows());
    }

    /** Returns what follows {@code CREATE INDEX}. */
    String definition() {
        return ViewChange.quoted(name()) + " ON " + table.relation() + "(" + order(false) + ")"
                + (hasAllRows() ? "" : " WHERE " + rows());
    }

    private boolean hasAllRows() {
        return index.isPermanent() || isOfIndexedField();
    }

    /** Returns the condition that a row has an entry. */
    String rows() {
        // Only a range of this index may imply its condition. Otherwise a planner without statistics takes the index
        // for tiny, and
        // reads all of it for any query, also for those of 0.3.0.
        return hasAllRows() ? "TRUE" : "(" + index.rows() + ")::int::boolean";
    }

    /** Returns the expressions of the index, as they follow {@code ORDER BY}. */
    String order(boolean descending) {
        var dialect = dialect();
        return index.fields().stream()
                .map(field -> field.equals("id")
                        ? (descending ? "id DESC" : "id")
                        : "(" + dialect.indexed(table.holding(field).comparable())
                                + (descending ? ") DESC NULLS LAST" : ") NULLS FIRST"))
                .collect(Collectors.joining(", "));
    }

    PostgresDialect dialect() {
        return new PostgresDialect(
                table,
                columns(),
                PostgresDialect.INDEXED_LENGTH / Math.max(1, index.declared().size()));
    }
}
