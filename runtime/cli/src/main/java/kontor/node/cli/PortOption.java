package kontor.node.cli;

import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --port} of the commands that start a node. */
public final class PortOption {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port, 0 for any free one. Or KONTOR_HTTP_PORT.")
    private @Nullable Integer port;

    /** Returns the configuration with this port, if one was given. */
    public NodeConfig applyTo(NodeConfig config) {
        return port == null ? config : config.withPort(port);
    }
}
