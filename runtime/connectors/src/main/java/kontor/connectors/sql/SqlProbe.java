package kontor.connectors.sql;

import java.sql.Connection;
import java.sql.SQLException;
import kontor.kernel.provision.Secrets;
import kontor.kernel.sql.SqlSession;
import kontor.kernel.sql.StepTable;
import kontor.sdk.KontorException;

/** Tries a data source before a step needs it. It leaves nothing in the database. */
public final class SqlProbe {
    private final SqlSettings settings;
    private final DriverSource driver;
    private final Secrets secrets;

    /** Finds the driver. Refused (KON-4610) if the release has none for the URL. */
    public SqlProbe(SqlSettings settings, ClassLoader release, Secrets secrets) {
        this.settings = settings;
        this.secrets = secrets;
        this.driver = new DriverSource(settings, release, secrets);
    }

    /** Whether connecting could disturb a node that has the database open. */
    public boolean isInProcess() {
        return settings.url().isInProcess();
    }

    /** Connects, and returns the database's product and version. Refused with KON-4611 or KON-4612. */
    public String connect() {
        try (var connection = driver.getConnection()) {
            var product = connection.getMetaData();
            return product.getDatabaseProductName() + " " + product.getDatabaseProductVersion();
        } catch (SQLException e) {
            throw driver.unreachable(e);
        }
    }

    /** Returns whether the table of keys exists. Refused (KON-4613) if it could neither be read nor created. */
    public boolean hasTable() {
        try (var connection = driver.getConnection()) {
            return hasTable(connection);
        } catch (SQLException e) {
            throw driver.unreachable(e);
        }
    }

    private boolean hasTable(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        var dialect = settings.url().dialect().orThatOf(connection);
        var session = new SqlSession(connection, dialect);
        var table = new StepTable(settings.table(), dialect);
        if (table.isReadable(session)) {
            return true;
        }
        try {
            table.tryCreating(session);
            return false;
        } catch (SQLException e) {
            var refusal = table.unusable(e);
            throw new KontorException(refusal.code(), secrets.struck(String.valueOf(refusal.getMessage())));
        }
    }
}
