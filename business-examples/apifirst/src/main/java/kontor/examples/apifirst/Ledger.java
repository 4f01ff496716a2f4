package kontor.examples.apifirst;

import java.sql.Connection;
import java.sql.SQLException;
import kontor.sdk.builtin.Invoice;

/** The company's bookkeeping: plain JDBC, which knows nothing of runs and retries. */
final class Ledger {
    private Ledger() {}

    /** Books an invoice by double entry: the customer owes what the company has earned. */
    static void post(Connection connection, Invoice invoice) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("create table if not exists ledger"
                    + " (invoice varchar(400) not null, account varchar(40) not null, cents bigint not null)");
        }
        var cents = invoice.amount().movePointRight(2).longValueExact();
        enter(connection, invoice, "receivables", cents);
        enter(connection, invoice, "revenue", -cents);
    }

    private static void enter(Connection connection, Invoice invoice, String account, long cents) throws SQLException {
        try (var insert = connection.prepareStatement("insert into ledger values (?, ?, ?)")) {
            insert.setString(1, invoice.id());
            insert.setString(2, account);
            insert.setLong(3, cents);
            insert.executeUpdate();
        }
    }
}
