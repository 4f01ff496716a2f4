package kontor.node.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that identify a node: its configuration, data folder and businesses. */
public final class FolderOptions {
    @Option(
            names = "--conf",
            paramLabel = "FILE",
            description = "The configuration file; conf/kontor.conf explains every key. You can also set KONTOR_CONF.")
    private @Nullable Path conf;

    @Option(names = "--data", paramLabel = "FOLDER", description = "The data folder. You can also set KONTOR_DATA.")
    private @Nullable Path data;

    @Option(
            names = "--business",
            paramLabel = "JAR",
            description = "A jar with a business or a vocabulary; may be given several times.")
    private List<Path> businesses = new ArrayList<>();

    @Option(
            names = "--fallback-business",
            hidden = true,
            description = "A jar to load only if no business is named. The launcher offers the examples this way.")
    private List<Path> fallbacks = new ArrayList<>();

    boolean hasData() {
        return data != null;
    }

    boolean hasConf() {
        return conf != null;
    }

    /** Reads the configuration. Refused with KON-1001 if it is invalid. */
    public NodeConfig config() {
        var environment = System.getenv();
        var named = environment.get("KONTOR_CONF");
        var file = conf != null ? conf : named == null || named.isBlank() ? null : Path.of(named);
        var config = NodeConfig.load(file, environment).withBusinesses(businesses);
        if (config.businesses().isEmpty()) {
            config = config.withBusinesses(fallbacks);
        }
        return data == null ? config : config.withData(data);
    }
}
