package kontor.store.postgres;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Rows as one array for each column, so that one statement with a constant text takes any number of them. */
final class Unnest {
    private final List<String> columns;
    private final List<@Nullable Object[]> rows = new ArrayList<>();

    /** Takes columns as {@code id text, version bigint}. */
    Unnest(String columns) {
        this.columns = List.of(columns.split(", ", -1));
    }

    Unnest add(@Nullable Object... values) {
        rows.add(values);
        return this;
    }

    int size() {
        return rows.size();
    }

    /** Returns the rows as the table {@code u} of a FROM clause. */
    Sql sql() {
        var arrays = new StringJoiner(", ", "unnest(", ")");
        var names = new StringJoiner(", ", " AS u(", ")");
        var values = new ArrayList<@Nullable Object>();
        for (var column : columns) {
            int space = column.indexOf(' ');
            names.add(column.substring(0, space));
            arrays.add("?::" + column.substring(space + 1) + "[]");
            values.add(column.endsWith(" bytea") ? bytes(values.size()) : texts(values.size()));
        }
        return new Sql(arrays.toString() + names, values);
    }

    private byte[][] bytes(int column) {
        return rows.stream().map(row -> (byte[]) row[column]).toArray(byte[][]::new);
    }

    private @Nullable String[] texts(int column) {
        var texts = new @Nullable String[rows.size()];
        for (int i = 0; i < texts.length; i++) {
            var value = rows.get(i)[column];
            texts[i] = value instanceof Instant time ? Times.of(time).toString() : Objects.toString(value, null);
        }
        return texts;
    }
}
