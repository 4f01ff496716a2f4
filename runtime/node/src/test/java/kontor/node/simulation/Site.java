package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.connectors.webhook.SenderSettings;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Model;
import kontor.kernel.model.Timeline;
import kontor.kernel.run.OwnCode;
import kontor.kernel.webhook.Outgoing;
import kontor.node.config.WebhookSettings;
import kontor.node.release.StoreInventory;
import kontor.node.webhook.NodeWebhooks;
import kontor.node.webhook.SubscriptionNames;
import kontor.pekko.LiveModel;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.PersonalStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;

/** A data folder and the virtual node that runs on it, through deployments and restores. */
final class Site implements AutoCloseable {
    static final Instant START = Instant.parse("2026-11-02T09:00:00Z");
    static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(3, 2, 2, Duration.ofMinutes(30));

    private static final WebhookSettings WEBHOOKS =
            new WebhookSettings(Map.of(), new SenderSettings(List.of(Partners.HOST), Duration.ofMinutes(5)));

    private final Path folder;
    private final Club club;
    private final Partners partners;
    private final Map<Release, BusinessCode> codes = new HashMap<>();
    private Shelf shelf = Shelf.EMPTY;
    private Path data;
    private Model model;
    private PersonalStore store;
    private NodeWebhooks webhooks;
    private VirtualNode node;
    private int copies;

    record Backup(Path file, Shelf shelf) {}

    Site(Path folder, Club club, Release release, Partners partners, Chance chance, Witness witness) {
        this.folder = folder;
        this.club = club;
        this.partners = partners;
        this.data = folder.resolve("data");
        this.store = open();
        rollOut(release, START);
        this.node = new VirtualNode(SHAPE, model, AwaitedStore.of(store), new World(), chance, witness, START);
    }

    Path folder() {
        return folder;
    }

    VirtualNode node() {
        return node;
    }

    Model model() {
        return model;
    }

    PersonalStore store() {
        return store;
    }

    /** Kills the node, and starts it with a release. */
    void deploy(Release release) {
        close();
        store = open();
        restart(release);
    }

    Backup backUp() {
        var file = folder.resolve("backup-" + copies++ + ".db");
        await(store.backup(file.toString()));
        return new Backup(file, shelf);
    }

    /** Kills the node, and starts it on a backup with today's keys. */
    void restore(Backup backup, Release release) throws IOException {
        close();
        data = Files.createDirectory(folder.resolve("data-" + copies++));
        Files.copy(backup.file(), data.resolve("kontor.db"));
        store = open();
        shelf = backup.shelf().after(new Timeline.Restore("mark" + copies, await(store.lastPosition()), node.now()));
        restart(release);
    }

    private PersonalStore open() {
        return PersonalStore.ofNode(
                EmbeddedStore.open(data, List.of(), SHAPE.shards(), Settings.standard()),
                new PersonalSettings(folder.resolve("keys"), List.of()));
    }

    private void restart(Release release) {
        rollOut(release, node.now());
        node = node.successor(model, AwaitedStore.of(store));
        shelf.catalog().releases().forEach(kept -> node.keep(kept.id(), shelf.kept(kept)));
    }

    private void rollOut(Release release, Instant now) {
        var code = codes.computeIfAbsent(release, club::code);
        new SubscriptionNames(store.plain()).keep(shelf.in(new StoreInventory(store)), shelf.model(release.id(), code));
        shelf = shelf.with(release.id(), code, now);
        model = shelf.model(release.id(), code);
        store.adopt(model);
        webhooks = new NodeWebhooks(WEBHOOKS, store, new LiveModel(model, new NoCatalog()), false);
    }

    private final class World implements Outside {
        @Override
        public JsonNode call(Witness.Call call) throws Exception {
            return call.connector().equals(Outgoing.CONNECTOR)
                    ? webhooks.connector().call(call.operation(), call.request(), call.key())
                    : partners.answer(call);
        }

        @Override
        public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
            return ScopedValue.where(Partners.CURRENT, partners).call(code::execute);
        }
    }

    @Override
    public void close() {
        webhooks.close();
        store.close();
    }

    /** The connector of webhooks reads only the newest model. */
    private static final class NoCatalog implements LiveModel.Releases {
        @Override
        public Model load(String id, Model newest) {
            throw new UnsupportedOperationException("the virtual node keeps the releases");
        }

        @Override
        public CompletionStage<Void> catchUp() {
            return CompletableFuture.allOf();
        }
    }
}
