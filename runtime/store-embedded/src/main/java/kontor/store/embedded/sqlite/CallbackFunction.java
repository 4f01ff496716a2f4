package kontor.store.embedded.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A SQL function that passes a column's value to Java code. Each connection has one, which holds the callbacks of its current query. */
public final class CallbackFunction extends org.sqlite.Function {

    /** The function's name in SQL. Its arguments are the number of a callback and a column. */
    public static final String NAME = "k_ask";

    private final List<Callback> callbacks = new ArrayList<>();

    /** Maps a column's value to the function's result. */
    @FunctionalInterface
    public interface Callback {
        @Nullable
        Object apply(@Nullable Object value);
    }

    void clear() {
        callbacks.clear();
    }

    /** Adds a callback and returns its number. */
    public int add(Callback callback) {
        callbacks.add(callback);
        return callbacks.size() - 1;
    }

    @Override
    protected void xFunc() throws SQLException {
        switch (callbacks.get(value_int(0)).apply(argument())) {
            case null -> result();
            case Long whole -> result(whole);
            case Double real -> result(real);
            case Object text -> result(text.toString());
        }
    }

    private @Nullable Object argument() throws SQLException {
        return switch (value_type(1)) {
            case 1 -> value_long(1);
            case 2 -> value_double(1);
            case 5 -> null;
            default -> value_text(1);
        };
    }
}
