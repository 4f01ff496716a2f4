package kontor.node.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.release.ChangeReport;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.config.NodeConfig;

/** A node in this process whose business is swapped while it runs. */
public final class Stage implements AutoCloseable {
    private final Path folder;

    private final KontorNode node;

    public Stage(Path folder, Sources first) throws IOException, InterruptedException {
        this(folder, first, "kontor.shards = 8");
    }

    public Stage(Path folder, Sources first, String settings) throws IOException, InterruptedException {
        this(folder, first.jar(folder), settings);
    }

    public Stage(Path folder, Path jar, String settings) throws IOException, InterruptedException {
        this.folder = folder;
        var config = NodeConfig.load(Files.writeString(conf(), settings), Map.of())
                .withData(folder.resolve("data"))
                .withPort(0);
        this.node = KontorNode.start(config, Businesses.load(List.of(jar)));
    }

    Path conf() {
        return folder.resolve("kontor.conf");
    }

    public KontorNode node() {
        return node;
    }

    public Operator operator() {
        return new Operator(node.url());
    }

    public ChangeReport deploy(Sources next) {
        return deploy(next.jar(folder));
    }

    public ChangeReport deploy(Path jar) {
        return node.deploy(Businesses.load(List.of(jar)));
    }

    @Override
    public void close() {
        node.close();
    }
}
