package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.message.Ids;
import kontor.store.personal.KeyStorageContract;
import kontor.store.spi.KeyStorage;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The persons' keys in a database, for a role that owns a schema and may create no other. */
@Tag("slow")
final class PostgresKeysTest extends KeyStorageContract {
    private static final String ADA = Ids.hash("ada");
    private static final String MESSAGE = Ids.hash("message");
    private static final byte[] ROOT = {1};

    private static String database;
    private static int schemas;

    private final String schema = "keys_" + ++schemas;

    @BeforeAll
    static void aRoleWithHastySettings() throws SQLException {
        database = PostgresServer.shared().newDatabase();
        administer("CREATE ROLE keeper LOGIN PASSWORD 'secret'; ALTER ROLE keeper SET synchronous_commit = off;"
                + " ALTER ROLE keeper SET default_transaction_isolation = serializable");
    }

    PostgresKeysTest() throws SQLException {
        administer("CREATE SCHEMA " + schema + " AUTHORIZATION keeper");
    }

    private static void administer(String sql) throws SQLException {
        try (var connection = PostgresServer.shared().connect(database);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    protected KeyStorage.Configured configured() {
        return withPassword("secret");
    }

    private KeyStorage.Configured withPassword(String password) {
        var url = PostgresUrl.parse(PostgresServer.shared().url(database) + "?user=keeper", password);
        return new PostgresKeys.In(PostgresSettings.of(url, schema), true);
    }

    @Test
    void aKeyIsCommittedSynchronouslyWhateverTheRoleSays() throws SQLException {
        try (var storage = configured().open(_ -> {})) {
            storage.addRoot(ROOT);
            administer(
                    "ALTER TABLE " + schema + ".person_keys ADD CHECK (current_setting('synchronous_commit') = 'on')");

            assertThat(storage.add(ADA, () -> ROOT)).isPresent();
        }
    }

    @Test
    void aStartNeedNotRepeatAnErasureThatIsComplete() {
        try (var storage = configured().open(_ -> {})) {
            storage.addRoot(ROOT);
            storage.link(ADA, MESSAGE);
            List.of(ADA, MESSAGE).forEach(storage::destroy);

            assertThat(storage.undestroyed(List.of(ADA, MESSAGE))).isEmpty();
        }
    }

    @Test
    void aNewerFormatIsRefused() throws SQLException {
        try (var storage = configured().open(_ -> {})) {
            storage.addRoot(ROOT);
            administer("UPDATE " + schema + ".person_keys_root SET format = 2");

            assertThatThrownBy(storage::root).asString().contains("KON-3603", "newer release");
        }
    }

    @Test
    void aWrongPasswordNamesTheSettingOfTheKeys() {
        assertThatThrownBy(() -> withPassword("mistyped").open(_ -> {}))
                .asString()
                .contains("KON-3801", "KONTOR_PERSONAL_POSTGRES_URL")
                .doesNotContain("mistyped");
    }
}
