package kontor.node.config;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's effective settings and their origins, for {@code doctor} and the log.
 *
 * @param file the configuration file, or null if there is none
 * @param inFile the file's values that differ from the defaults
 * @param inEnvironment the values of environment variables by key, each added when it is read
 * @param remarks warnings about possible mistakes
 */
public record ConfigReport(
        @Nullable String file, List<Setting> inFile, Map<String, Setting> inEnvironment, List<String> remarks) {
    /** Returns all settings that override a default, sorted by key. A variable takes precedence over the file. */
    public List<Setting> settings() {
        var all = new TreeMap<String, Setting>();
        inFile.forEach(setting -> all.put(setting.key(), setting));
        all.putAll(inEnvironment);
        return List.copyOf(all.values());
    }

    /** Returns the values that differ from the defaults. Both arguments are relative to {@code kontor}. */
    static List<Setting> values(Config all, Config usual) {
        return all.entrySet().stream()
                .filter(entry -> !usual.hasPath(entry.getKey())
                        || !usual.getValue(entry.getKey()).equals(entry.getValue()))
                .map(entry -> new Setting(
                        entry.getKey(),
                        String.valueOf(entry.getValue().unwrapped()),
                        entry.getValue().origin().description()))
                .toList();
    }
}
