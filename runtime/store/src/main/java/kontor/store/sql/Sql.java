package kontor.store.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A statement, or a part of one.
 *
 * @param text the SQL
 * @param values the values of its parameters, in order
 */
public record Sql(String text, List<@Nullable Object> values) {
    /** Joins parts, each of which is a {@code Sql}, or a string of SQL without parameters. */
    public static Sql of(Object... parts) {
        var text = new StringBuilder();
        var values = new ArrayList<@Nullable Object>();
        for (var part : parts) {
            if (part instanceof Sql sql) {
                text.append(sql.text);
                values.addAll(sql.values);
            } else {
                text.append((String) part);
            }
        }
        return new Sql(text.toString(), values);
    }

    /** Joins parts with a word between each two. */
    static Sql join(String word, List<Sql> parts) {
        return of(parts.stream()
                .flatMap(part -> Stream.<Object>of(word, part))
                .skip(1)
                .toArray());
    }

    /** Returns a parameter with a value. */
    public static Sql value(@Nullable Object value) {
        return new Sql("?", Collections.singletonList(value));
    }

    /** Returns a further condition, such as {@code AND type = ?}, or nothing if there is no value. */
    public static Sql and(String comparison, @Nullable Object value) {
        return value == null ? of() : of(" AND ", comparison, value(value));
    }

    /** Returns a list in parentheses, with a parameter for each value. */
    public static Sql list(List<Object> values) {
        return new Sql("(" + String.join(", ", Collections.nCopies(values.size(), "?")) + ")", new ArrayList<>(values));
    }
}
