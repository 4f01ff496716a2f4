package kontor.peer.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import javax.sql.DataSource;

/** Transfers: each is one transaction that locks both wallets in the order of their ids, and has an event for each. */
final class Wallets {
    private static final String TABLE = "create table wallet (id text primary key, cents bigint not null)";
    private static final String OPEN = """
            insert into wallet select 'w' || lpad(n::text, 9, '0'), ?::bigint from generate_series(0, ?::bigint - 1) n""";
    private static final String EVENTS =
            "insert into event (account, kind, body) values (?, 'debited', ?::jsonb), (?, 'credited', ?::jsonb)";
    private static final String LOCK = "select id, cents from wallet where id in (?, ?) order by id for update";
    private static final String MOVE =
            "update wallet set cents = cents + case when id = ? then -1 else 1 end where id in (?, ?)";

    private final DataSource pool;

    Wallets(DataSource pool) throws SQLException {
        this.pool = pool;
        try (var connection = pool.getConnection()) {
            Accounts.update(connection, TABLE);
            connection.commit();
        }
    }

    int open(String count, String cents) throws SQLException {
        try (var connection = pool.getConnection()) {
            int opened = Accounts.update(connection, OPEN, cents, count);
            Accounts.update(connection, "analyze wallet");
            connection.commit();
            return opened;
        }
    }

    /** Moves one cent, and returns the payer's new balance; empty if a wallet is missing or would be overdrawn. */
    OptionalLong transfer(String from, String to, String body) throws SQLException {
        try (var connection = pool.getConnection()) {
            // The events come first, so that the locks are held as briefly as possible.
            Accounts.update(connection, EVENTS, from, body, to, body);
            long balance = lock(connection, from, to);
            if (balance < 1) {
                connection.rollback();
                return OptionalLong.empty();
            }
            Accounts.update(connection, MOVE, from, from, to);
            connection.commit();
            return OptionalLong.of(balance - 1);
        }
    }

    /** Returns the payer's balance, or 0 if a wallet is missing. */
    private static long lock(Connection connection, String from, String to) throws SQLException {
        try (var statement = connection.prepareStatement(LOCK)) {
            statement.setString(1, from);
            statement.setString(2, to);
            try (var rows = statement.executeQuery()) {
                long balance = 0;
                int found = 0;
                for (; rows.next(); found++) {
                    balance = rows.getString(1).equals(from) ? rows.getLong(2) : balance;
                }
                return found == 2 ? balance : 0;
            }
        }
    }
}
