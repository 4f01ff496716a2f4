package kontor.kernel.sql;

import java.sql.Connection;

/** The body of a transaction or a query, with the conversion of its result. */
@FunctionalInterface
public interface SqlWork<T> {
    T on(Connection connection) throws Exception;
}
