package kontor.peer.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** The business: each request is one transaction with its event, and mails go through an outbox. */
final class Accounts {
    private static final String TABLES = """
            create table account (id text primary key, usage bigint not null default 0, email text, plan text);
            create table event (
                seq bigserial primary key, account text not null, kind text not null, body jsonb, at timestamptz default now());
            create table outbox (seq bigserial primary key, kind text, body jsonb, due timestamptz not null, done timestamptz);
            create index outbox_due on outbox (due) where done is null;
            create table delivery (seq bigint primary key, kind text not null, body jsonb not null, at timestamptz default now())""";
    private static final String EVENT = "insert into event (account, kind, body) values (?, ?, ?::jsonb)";
    private static final String INCREMENT = """
            insert into account (id, usage) values (?, 1)
            on conflict (id) do update set usage = account.usage + 1 returning usage""";
    private static final String CREATE =
            "insert into account (id, email, plan) values (?, ?, 'pro') on conflict (id) do nothing";
    private static final String MAILS = """
            insert into outbox (kind, body, due)
            values ('welcome', ?::jsonb, now()), ('trial', ?::jsonb, now() + interval '14 days')""";
    // The whole signup also keeps a record of each delivery, with its event.
    private static final String SEND = """
            with sent as (
                update outbox set done = now() where seq in (
                    select seq from outbox where done is null and due <= now() order by due limit 500 for update skip locked)
                returning seq, kind, body),
            delivered as (
                insert into delivery (seq, kind, body) select * from sent where kind in ('mail', 'slack') returning seq, kind),
            noted as (insert into event (account, kind, body) select seq, 'delivered', to_jsonb(kind) from delivered)
            select count(*) from sent""";
    private static final Duration POLL = Duration.ofMillis(100);

    private final DataSource pool;

    Accounts(DataSource pool) throws SQLException {
        this.pool = pool;
        try (var connection = pool.getConnection()) {
            update(connection, TABLES);
            connection.commit();
        }
    }

    long track(String id, String body) throws SQLException {
        try (var connection = pool.getConnection();
                var increment = connection.prepareStatement(INCREMENT)) {
            update(connection, EVENT, id, "tracked", body);
            increment.setString(1, id);
            try (var row = increment.executeQuery()) {
                row.next();
                long usage = row.getLong(1);
                connection.commit();
                return usage;
            }
        }
    }

    void signup(String id, String body) throws SQLException {
        try (var connection = pool.getConnection()) {
            update(connection, CREATE, id, id + "@example.com");
            update(connection, EVENT, id, "created", body);
            update(connection, MAILS, body, body);
            connection.commit();
        }
    }

    /** Marks the mails that are due as sent, for ever. Like the other contenders, it talks to no mail server. */
    void sendMails() {
        while (true) {
            int sent;
            try (var connection = pool.getConnection();
                    var send = connection.prepareStatement(SEND);
                    var count = send.executeQuery()) {
                count.next();
                sent = count.getInt(1);
                connection.commit();
            } catch (SQLException e) {
                System.err.println("the outbox cannot be read: " + e);
                sent = 0;
            }
            if (sent == 0) {
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    static int update(Connection connection, String sql, String... values) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }
}
