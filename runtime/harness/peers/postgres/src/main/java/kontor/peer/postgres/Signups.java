package kontor.peer.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.peer.postgres.Accounts.update;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * The whole signup of the SaaS example in one transaction: the request under its id, an account with a unique address, a database and an
 * API key, each with its event, and the outbox entries for the mail, the Slack message and the end of the trial.
 */
final class Signups {
    private static final String TABLES = """
            create table request (id text primary key, type text not null, body jsonb not null, at timestamptz default now());
            create table address (email text primary key, account text not null);
            create table tenant_database (id text primary key, account text not null, status text not null);
            create index tenant_database_account on tenant_database (account);
            create table api_key (hash text primary key, account text not null, prefix text not null);
            create index api_key_account on api_key (account)""";
    private static final String SIGNUP = """
            insert into request (id, type, body) values (?, 'Customer.signup', ?::jsonb);
            insert into address values (?, ?);
            insert into account (id, email, plan) values (?, ?, 'starter');
            insert into tenant_database values (?, ?, 'ready');
            insert into api_key values (?, ?, ?);
            insert into event (account, kind, body) values
                (?, 'account created', ?::jsonb), (?, 'database created', to_jsonb(?::text)), (?, 'key created', to_jsonb(?::text));
            insert into outbox (kind, body, due) values
                ('mail', jsonb_build_object('to', ?::text, 'text', ?::text, 'html', ?::text), now()),
                ('slack', to_jsonb(?::text), now()),
                ('trial', ?::jsonb, now() + interval '14 days')""";

    /** Text and HTML together are as long as the example's welcome mail. */
    private static final String PARAGRAPH =
            "Your trial of the Analytics Platform has begun, and you can connect your first source of data now. ";

    private final DataSource pool;
    private final SecureRandom random = new SecureRandom();

    Signups(DataSource pool) throws SQLException {
        this.pool = pool;
        try (var connection = pool.getConnection()) {
            update(connection, TABLES);
            connection.commit();
        }
    }

    void signup(String id, String body) throws SQLException, NoSuchAlgorithmException {
        var email = id + "@example.com";
        var database = UUID.randomUUID().toString();
        var secret = new byte[32];
        random.nextBytes(secret);
        var key = HexFormat.of().formatHex(secret);
        var hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getBytes(UTF_8)));
        var text = "Welcome, " + email + ". " + PARAGRAPH.repeat(3);
        var html = "<html><body><h1>Welcome, " + email + "</h1>" + ("<p>" + PARAGRAPH + "</p>").repeat(12)
                + "</body></html>";
        try (var connection = pool.getConnection()) {
            update(
                    connection,
                    SIGNUP,
                    UUID.randomUUID().toString(),
                    body,
                    email,
                    id,
                    id,
                    email,
                    database,
                    id,
                    hash,
                    id,
                    key.substring(0, 8),
                    id,
                    body,
                    id,
                    database,
                    id,
                    hash,
                    email,
                    text,
                    html,
                    "New trial signup: " + email,
                    body);
            connection.commit();
        }
    }
}
