package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.Sink;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Reads a noun's rows by the store's own list of columns, without the noun's Java record. */
final class RawRows {
    private static final Pattern TIME = Pattern.compile("[T:]|\\d-");

    private RawRows() {}

    static void scan(SqlConnection db, String noun, @Nullable String after, Sink<String, JsonNode> sink)
            throws SQLException {
        var relation = db.first("SELECT relation FROM k_noun WHERE name = ?", row -> row.getString(1), noun)
                .orElseThrow(() -> new KontorException(Code.NOUN_NOT_IN_STORE, "the store has no noun '" + noun + "'"));
        var columns = db.list(
                "SELECT c.field, c.kind, c.name FROM k_column c JOIN k_noun n USING(noun) WHERE n.name = ?",
                row -> new NounColumn(
                        row.getString(1),
                        new Shape.Any(),
                        NounColumn.Kind.valueOf(Columns.plainKind(row.getString(2))),
                        row.getString(3),
                        false),
                noun);
        var select = "SELECT id"
                + columns.stream().map(column -> ", " + column.quoted()).collect(Collectors.joining()) + " FROM "
                + NounColumn.quoted(relation) + " WHERE id > ? AND _deleted = 0 ORDER BY id LIMIT ?";
        db.readWhile(
                new Sql(select, List.of(after == null ? "" : after, sink.most())),
                row -> sink.add(row.getString(1), state(columns, row)));
    }

    private static JsonNode state(List<NounColumn> columns, ResultSet row) throws SQLException {
        var state = Json.object().put("id", row.getString(1));
        for (int i = 0; i < columns.size(); i++) {
            var column = columns.get(i);
            var value = row.getObject(i + 2);
            // Decimals share their kind with durations and most times. A year reads as a number, which fits it, too.
            var isTime = column.kind() == NounColumn.Kind.KEYED
                    && TIME.matcher(String.valueOf(value)).find();
            state.set(column.field(), isTime ? Json.of(value) : column.json(value));
        }
        return state;
    }
}
