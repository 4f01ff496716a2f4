package kontor.node.cli;

import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --port} of the commands that start a node. */
public final class PortOption {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port, or 0 for any free port. You can also set KONTOR_HTTP_PORT.")
    private @Nullable Integer port;

    /** Returns the configuration with this port, if one was given. */
    public NodeConfig applyTo(NodeConfig config) {
        return port == null ? config : config.withPort(port);
    }
}
