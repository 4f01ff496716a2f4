package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.where.Filter;
import kontor.store.sql.Dialect.Selected;

/** The queries for some fields of all rows that match a filter. */
public final class FieldQuery {
    private final List<Selected> fields;
    private final Sql rest;

    public FieldQuery(Dialect dialect, Filter where, List<String> paths) {
        this.fields = paths.stream().map(dialect::selected).toList();
        var selected = Sql.of();
        for (var field : fields) {
            selected = Sql.of(selected, ", ", field.sql());
        }
        this.rest = Sql.of(selected, WhereSql.from(dialect, where));
    }

    /** Selects 1 and the fields, for each row. */
    public Sql rows() {
        return Sql.of("SELECT 1", rest);
    }

    /** Selects the number of rows and the only field, for each of its values. */
    public Sql counts() {
        return Sql.of("SELECT count(*)", rest, " GROUP BY 2");
    }

    /** Returns the fields of a row of either result. */
    public List<JsonNode> fields(ResultSet row) throws SQLException {
        var values = new ArrayList<JsonNode>(fields.size());
        for (var field : fields) {
            values.add(field.json().apply(row.getObject(2 + values.size())));
        }
        return values;
    }
}
