package kontor.node;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.connectors.sql.JdbcUrl;
import kontor.connectors.sql.PooledDatabases;
import kontor.connectors.sql.SqlSettings;
import kontor.kernel.port.Meters;
import kontor.kernel.provision.Secrets;
import kontor.kernel.run.Databases;
import kontor.node.config.NodeConfig;
import kontor.node.restore.Timelines;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.DataFolder;
import kontor.store.files.PrivateFiles;
import kontor.store.personal.PersonalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the data sources of {@code api.sql} to a node's store and data folder. */
record NodeDatabases(NodeConfig config, PersonalStore store, Meters meters) implements PooledDatabases.Sealing {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDatabases.class);
    private static final Pattern FILE_NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");

    /** Opens no connection. Refused (KON-1001) if a password cannot be read. */
    Databases open(Secrets secrets) {
        return new PooledDatabases(
                config.provisions().sql().values(),
                new PooledDatabases.Node(
                        Timelines.storeOf(store.plain()), this, this::embedded, secrets, meters, PekkoNode.CLOCK));
    }

    private SqlSettings embedded(String name) {
        var remedy = "; configure kontor.sql." + name;
        if (!FILE_NAME.matcher(name).matches()) {
            throw new KontorException(
                    Code.INVALID_STEP,
                    "an embedded database is named '" + name + "'; expected up to 64 small letters, digits and '-'");
        }
        if (store.shared() && config.production()) {
            throw new KontorException(
                    Code.NOT_CONFIGURED,
                    "the nodes of a cluster cannot share the embedded database '" + name + "'" + remedy);
        }
        var file = config.data().toAbsolutePath().resolve("sql").resolve(name + ".db");
        try {
            PrivateFiles.make(config.data());
            Files.createDirectories(file.getParent());
        } catch (IOException e) {
            throw new KontorException(Code.SQL_UNREACHABLE, "the file " + file + " cannot be made: " + e + remedy, e);
        }
        if (store.shared()) {
            LOG.warn("each node has its own embedded database '{}', so a failover may write twice{}", name, remedy);
            DataFolder.loadSqlite(config.data());
        }
        LOG.info("the data source '{}' is not configured, and is the embedded database {}", name, file);
        return SqlSettings.of(name, new JdbcUrl("jdbc:sqlite:" + file.toUri()), config.retention());
    }

    @Override
    public JsonNode seal(Set<String> persons, JsonNode value) {
        return await(store.sealCopy(persons, value));
    }

    @Override
    public JsonNode open(JsonNode stored) {
        return await(store.openCopy(stored))
                .orElseThrow(() -> new KontorException(
                        Code.FORGOTTEN_WITH_WORK_LEFT,
                        "the transaction has committed, but its result was about a person who was erased"));
    }
}
