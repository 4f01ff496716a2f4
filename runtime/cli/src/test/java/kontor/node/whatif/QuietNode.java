package kontor.node.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.port.Store;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.config.NodeConfig;
import kontor.store.journal.StoreExtension;

/**
 * A node in this process whose schedules run only when a test asks for it. Their ticks would otherwise
 * add messages to a test, depending on the time of day.
 */
final class QuietNode implements AutoCloseable {
    private static final String FEW_SHARDS = "kontor.shards = 8";

    private final KontorNode node;
    private final List<Store> stores = new ArrayList<>();

    QuietNode(Path folder, Sources sources) throws IOException, InterruptedException {
        this(folder, sources.jar(folder));
    }

    QuietNode(Path folder, Path jar) throws IOException, InterruptedException {
        this(folder, jar, FEW_SHARDS);
    }

    QuietNode(Path folder, Path jar, String settings) throws IOException, InterruptedException {
        this(folder, Businesses.load(List.of(jar)), settings);
    }

    QuietNode(Path folder, Businesses businesses, String settings) throws IOException, InterruptedException {
        var conf = Files.writeString(Files.createDirectories(folder).resolve("kontor.conf"), settings);
        var config =
                NodeConfig.load(conf, Map.of()).withData(folder.resolve("data")).withPort(0);
        // A paused node does not tick, so no tick can come before its schedule is paused.
        node = KontorNode.startPaused(config, businesses);
        joinedBy(node);
        for (var schedule : operator().get("/schedules").get("items")) {
            operator().write("POST", "/schedules/" + schedule.get("rule").asText() + "/pause", "");
        }
        operator().write("POST", "/resume", "");
    }

    /** Makes {@link #settle} also wait for the writes of a node of the same cluster. */
    void joinedBy(KontorNode member) {
        stores.add(StoreExtension.get(member.system()).store());
    }

    String url() {
        return node.url();
    }

    Operator operator() {
        return new Operator(url());
    }

    Store store() {
        return stores.getFirst();
    }

    void deploy(Path jar) {
        node.deploy(Businesses.load(List.of(jar)));
    }

    /** Sends a message, and waits for all its effects. */
    void happens(String type, String data) {
        operator().send(type, data);
        settle();
    }

    /** Waits until every run has ended, or waits for a future time or a message that has not been sent. */
    void settle() {
        Operator.await(new Quiescence(stores, node.config().node().shards())::unfinishedWork, Optional::isEmpty);
    }

    @Override
    public void close() {
        node.close();
    }
}
