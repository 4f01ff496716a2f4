package kontor.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.config.NodeConfig;
import kontor.sdk.Business;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** A whole node in this process, with a free port and its own folder. Tests use it through its URL. */
public final class TestNode implements AutoCloseable {
    private final Path folder;
    private final boolean ownFolder;
    private final KontorNode node;

    private TestNode(Path folder, boolean ownFolder, Map<String, String> environment, Businesses businesses) {
        this.folder = folder;
        this.ownFolder = ownFolder;
        try {
            var file = environment.get("KONTOR_CONF");
            var config = NodeConfig.load(file == null ? null : Path.of(file), environment)
                    .withData(folder)
                    .withPort(Integer.parseInt(environment.getOrDefault("KONTOR_HTTP_PORT", "0")));
            this.node = KontorNode.start(config, businesses);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts a node with the SaaS business, in a folder that is deleted on close. */
    public static TestNode start() {
        return start(null, Map.of(), AcmeAnalytics.class);
    }

    /** Starts a node with these businesses, in a temporary folder unless one is given. */
    @SafeVarargs
    public static TestNode start(
            @Nullable Path folder, Map<String, String> environment, Class<? extends Business>... businesses) {
        return new TestNode(
                folder == null ? temporary() : folder, folder == null, environment, Businesses.of(List.of(businesses)));
    }

    /** Starts a node with a business's jar, in a folder that is deleted on close. */
    public static TestNode start(Path jar) {
        return new TestNode(temporary(), true, Map.of(), Businesses.load(List.of(jar)));
    }

    /** Starts a node with the businesses of a jar. */
    public static TestNode start(Path folder, Map<String, String> environment, Path jar) {
        return new TestNode(folder, false, environment, Businesses.load(List.of(jar)));
    }

    /** Starts a node with businesses that are loaded. */
    public static TestNode start(Path folder, Map<String, String> environment, Businesses businesses) {
        return new TestNode(folder, false, environment, businesses);
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("kontor-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String url() {
        return node.url();
    }

    public Path folder() {
        return folder;
    }

    public JournalStore store() {
        return node.store();
    }

    @Override
    public void close() {
        node.close();
        if (ownFolder) {
            delete();
        }
    }

    private void delete() {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
