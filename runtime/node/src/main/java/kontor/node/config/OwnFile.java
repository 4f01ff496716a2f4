package kontor.node.config;

import com.typesafe.config.ConfigException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Internal: reads the configuration of one of two stores in a process, whose variables cannot speak for both. */
public final class OwnFile {
    private OwnFile() {}

    /** Like {@link NodeConfig#load}, but a variable counts only for a key that the file does not set. */
    public static NodeConfig load(Path file, Map<String, String> environment) {
        var variables = new HashMap<>(environment);
        try {
            var own = new ConfigFile(file).config();
            var set = own.resolveWith(
                    own.withFallback(Declaration.OF_NODE.defaults().atKey("kontor"))
                            .resolve());
            Declaration.OF_NODE.keys().forEach((key, declared) -> {
                // A copy of conf/kontor.conf sets many keys to nothing.
                if (set.hasPath("kontor." + key) && !"".equals(set.getAnyRef("kontor." + key))) {
                    variables.remove(declared.variable());
                    variables.remove(declared.contentVariable());
                }
            });
        } catch (ConfigException e) {
            // Loading the file reports what is wrong with it.
            return NodeConfig.load(file, environment);
        }
        return NodeConfig.load(file, variables);
    }
}
