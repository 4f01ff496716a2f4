package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.testkit.contract.StoreFixtures;
import kontor.testkit.postgres.PostgresServer;
import kontor.testkit.postgres.ScramSecret;

/** Schemas in a database whose owner is no superuser, and whose defaults and collation are not those that a store needs. */
final class Schemas {
    static final String PASSWORD = "s3cret";
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    static final String DATABASE = database();

    private Schemas() {}

    private static String database() {
        admin(
                "postgres",
                "CREATE ROLE depot LOGIN PASSWORD '" + ScramSecret.of(PASSWORD) + "'",
                "CREATE DATABASE depot OWNER depot TEMPLATE template0 " + languageCollation(),
                "ALTER DATABASE depot SET synchronous_commit = off",
                "ALTER DATABASE depot SET default_transaction_isolation = serializable");
        return "depot";
    }

    // The PostgreSQL 15 of conda-forge is built without ICU, so it sorts by a language of the operating system.
    private static String languageCollation() {
        var query = """
                SELECT collprovider = 'i', collcollate FROM pg_collation
                WHERE collprovider = 'i' OR collcollate ~* '^[a-z]+_[a-z]+[.]utf-?8$' ORDER BY 1 DESC, 2""";
        try (var connection = PostgresServer.shared().connect("postgres");
                var statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            if (!row.next()) {
                throw new IllegalStateException("this test needs the collation of a language, but PostgreSQL has no ICU"
                        + " and the system has no such locale; install one, for example en_US.UTF-8");
            }
            return row.getBoolean(1) ? "LOCALE_PROVIDER icu ICU_LOCALE 'de'" : "LOCALE '" + row.getString(2) + "'";
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    static void admin(String database, String... statements) {
        try (var connection = PostgresServer.shared().connect(database);
                var statement = connection.createStatement()) {
            for (var sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    static PostgresUrl url(String user, String password, int port, String database) {
        return PostgresUrl.parse("postgres://" + user + ":" + password + "@127.0.0.1:" + port + "/" + database, null);
    }

    /** Returns the settings of a schema that does not exist yet. */
    static PostgresSettings fresh() {
        return PostgresSettings.of(
                url("depot", PASSWORD, PostgresServer.shared().port(), DATABASE), "s" + NUMBERS.incrementAndGet());
    }

    static PostgresStore open(PostgresSettings settings, NounModel... nouns) {
        return PostgresStore.open(settings, List.of(nouns), StoreFixtures.SHARDS, Meters.NONE);
    }

    /** Runs statements, and returns the first column of the last result. */
    static List<String> query(PostgresSettings settings, String sql) {
        try (var connection = new Connector(settings).getConnection()) {
            return new Session(connection, settings.schema()).query(sql, row -> row.getString(1));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
