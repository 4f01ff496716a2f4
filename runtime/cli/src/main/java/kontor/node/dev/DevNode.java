package kontor.node.dev;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kontor.kernel.release.ChangeReport;
import kontor.node.KontorNode;
import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** The node of a development session. It starts with the first code that can run, and each edit is deployed to it. */
final class DevNode implements AutoCloseable {
    /** How long Ctrl-C waits for executing runs. They continue after the next start, so a long call need not finish. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMillis(500);

    private final NodeConfig config;
    private @Nullable KontorNode node;
    private @Nullable CompiledProject code;

    DevNode(NodeConfig config) {
        // Otherwise deleting a rule together with its nouns would block development.
        this.config = config.withLostRules(true).withShutdown(SHUTDOWN_TIMEOUT);
    }

    /** Replaces the running code. Refused like {@link KontorNode#start}; the previous code then keeps running. */
    ChangeReport run(CompiledProject next) throws InterruptedException {
        ChangeReport report;
        try {
            if (node == null) {
                node = KontorNode.start(config, next.businesses());
                report = node.deployments().firstReport();
            } else {
                report = node.deploy(next.businesses());
            }
        } catch (RuntimeException refused) {
            next.close();
            throw refused;
        }
        if (code != null) {
            code.retire();
        }
        code = next;
        return report;
    }

    boolean isRunning() {
        return node != null;
    }

    /** Returns the node's URL. The node must be running. */
    String url() {
        return Objects.requireNonNull(node).url();
    }

    /** Shows the problems of the last edit in the console. */
    void show(List<String> problems) {
        if (node != null) {
            node.show(problems);
        }
    }

    @Override
    public void close() {
        if (node != null) {
            node.close();
            node = null;
        }
        if (code != null) {
            code.close();
            code = null;
        }
    }
}
