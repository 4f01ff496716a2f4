package kontor.node;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.connectors.sql.JdbcUrl;
import kontor.connectors.sql.PooledDatabases;
import kontor.connectors.sql.SqlSettings;
import kontor.files.PrivateFiles;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Store;
import kontor.kernel.provision.Secrets;
import kontor.kernel.run.Databases;
import kontor.node.config.NodeConfig;
import kontor.node.move.EmbeddedDatabases;
import kontor.node.move.SqlFiles;
import kontor.node.move.SqlReplica;
import kontor.node.restore.Timelines;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.DataFolder;
import kontor.store.personal.PersonalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the data sources of {@code api.sql} to a node's store and data folder. */
record NodeDatabases(NodeConfig config, PersonalStore store, Meters meters, Map<String, SqlReplica> replicas)
        implements PooledDatabases.Sealing {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDatabases.class);

    NodeDatabases(NodeConfig config, PersonalStore store, Meters meters) {
        this(config, store, meters, new ConcurrentHashMap<>());
    }

    /** Connects to no server. Refused with KON-1001 if a password cannot be read, and KON-3728 if an embedded database is lost. */
    Databases open(Secrets secrets) {
        recorded().requirePresent();
        try {
            recorded().record();
        } catch (KontorException e) {
            // A node with a full disk still serves reads.
            if (!Store.lacksRoom(e)) {
                throw e;
            }
        }
        for (var name : recorded().names()) {
            try {
                replicate(name);
            } catch (KontorException e) {
                LOG.warn(
                        "the steps on the embedded database '{}' fail until it can be backed up: {}",
                        name,
                        e.toString());
            }
        }
        return new PooledDatabases(
                config.provisions().sql().values(),
                new PooledDatabases.Node(
                        Timelines.storeOf(store.plain()), this, this::embedded, secrets, meters, PekkoNode.CLOCK),
                this::updateReplica);
    }

    private void replicate(String name) {
        if (recorded().needsReplica(name)) {
            replicas.computeIfAbsent(name, _ -> reported(name, () -> recorded().replicate(name)));
        }
    }

    private void updateReplica(String name) {
        var replica = replicas.get(name);
        if (replica != null) {
            reported(name, replica::update);
        }
    }

    private <T> T reported(String name, Supplier<T> copying) {
        try {
            var result = copying.get();
            store.reportReplica(name, null);
            return result;
        } catch (KontorException e) {
            store.reportReplica(name, e);
            throw e;
        }
    }

    private EmbeddedDatabases recorded() {
        return new EmbeddedDatabases(config, store.plain());
    }

    private SqlSettings embedded(String name) {
        var remedy = "; configure kontor.sql." + name;
        if (!SqlFiles.isName(name)) {
            throw new KontorException(
                    Code.INVALID_STEP,
                    "an embedded database is named '" + name + "'; expected up to 64 small letters, digits and '-'");
        }
        if (store.shared() && config.production()) {
            throw new KontorException(
                    Code.NOT_CONFIGURED,
                    "the nodes of a cluster cannot share the embedded database '" + name + "'" + remedy);
        }
        var file = SqlFiles.fileOf(SqlFiles.folderIn(config.data().toAbsolutePath()), name);
        recorded().requirePresent();
        try {
            create(file);
        } catch (IOException e) {
            throw new KontorException(Code.SQL_UNREACHABLE, "the file " + file + " cannot be made: " + e + remedy, e);
        }
        replicate(name);
        recorded().record();
        if (store.shared()) {
            LOG.warn("each node has its own embedded database '{}', so a failover may write twice{}", name, remedy);
            DataFolder.loadSqlite(config.data());
        }
        LOG.info("the data source '{}' is not configured, and is the embedded database {}", name, file);
        // With this mode, a later connection does not replace a deleted file with an empty one.
        var parameters = "?mode=rw" + (replicas.containsKey(name) ? "&" + SqlReplica.KEEP_JOURNAL : "");
        return SqlSettings.of(name, new JdbcUrl("jdbc:sqlite:" + file.toUri() + parameters), config.retention());
    }

    // Before the store records it, so that a crash leaves no record of a database that has never existed.
    private void create(Path file) throws IOException {
        if (!Files.exists(file)) {
            PrivateFiles.make(config.data());
            var folder = Files.createDirectories(SqlFiles.folderIn(config.data()));
            Files.createFile(file);
            PrivateFiles.syncName(file);
            PrivateFiles.syncPath(folder);
        }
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
