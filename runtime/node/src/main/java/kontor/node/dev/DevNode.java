package kontor.node.dev;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kontor.kernel.release.ChangeReport;
import kontor.node.KontorNode;
import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** The one node of this process. It is started with the first code that can run, and each edit is deployed to it. */
final class DevNode implements AutoCloseable {
    /** How long Ctrl-C waits for runs at work. They go on after the next start, so a long call need not be waited for. */
    private static final Duration LAST_STEPS = Duration.ofMillis(500);

    private final NodeConfig config;
    private @Nullable KontorNode node;
    private @Nullable Code code;

    DevNode(NodeConfig config) {
        // A rule that is deleted with its nouns would else stop the work.
        this.config = config.withLostRules(true).withShutdown(LAST_STEPS);
    }

    /** Runs this code instead of what runs now. Refused as {@link KontorNode#start} is; then the code before goes on. */
    ChangeReport run(Code next) throws InterruptedException {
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
            code.close();
        }
        code = next;
        return report;
    }

    boolean isRunning() {
        return node != null;
    }

    /** Where it listens; only while it runs. */
    String url() {
        return Objects.requireNonNull(node).url();
    }

    /** Shows in the console what is wrong with the last edit. */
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
