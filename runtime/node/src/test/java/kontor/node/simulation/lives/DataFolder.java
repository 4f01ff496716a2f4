package kontor.node.simulation.lives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.port.Store;
import kontor.kernel.release.ChangeReport;
import kontor.node.config.NodeConfig;
import kontor.node.release.Candidate;
import kontor.node.release.Deployments;
import kontor.node.simulation.AwaitedStore;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.PersonalStore;

/** An embedded store, to which each release is deployed as at the start of a node: checked, migrated and kept. */
final class DataFolder implements AutoCloseable {
    private final NodeConfig config;
    private final PersonalStore store;
    private Deployments deployments;

    DataFolder(Path folder, Candidate first) throws IOException {
        int shards = Office.SHAPE.shards();
        var file = Files.writeString(Files.createDirectory(folder).resolve("kontor.conf"), "kontor.shards = " + shards);
        this.config = NodeConfig.load(file, Map.of()).withData(folder.resolve("data"));
        this.store = PersonalStore.ofNode(
                EmbeddedStore.open(config.data(), List.of(), shards, Settings.standard()),
                new PersonalSettings(folder.resolve("keys"), List.of()));
        this.deployments = new Deployments(config, store, first);
    }

    Store store() {
        return AwaitedStore.of(store);
    }

    Deployments deployments() {
        return deployments;
    }

    ChangeReport deploy(Candidate next) {
        deployments.close();
        deployments = new Deployments(config, store, next);
        return deployments.firstReport();
    }

    @Override
    public void close() {
        deployments.close();
        store.close();
    }
}
