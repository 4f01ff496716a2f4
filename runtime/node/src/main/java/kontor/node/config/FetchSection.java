package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.connectors.fetch.FetchSettings;
import kontor.connectors.fetch.FetchSettings.Credential;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Reads {@code fetch}: the limits, allowed addresses and credentials of {@code api.fetch}. */
final class FetchSection {
    private FetchSection() {}

    static FetchSettings read(ConfigSource source) {
        var fetch = source.config().getConfig("fetch");
        var credentials = new LinkedHashMap<String, Credential>();
        for (var host : ConfigSource.names(fetch.getConfig("credentials"))) {
            credentials.put(
                    host,
                    credential(source, host, fetch.getConfig("credentials").getConfig(ConfigUtil.joinPath(host))));
        }
        var rewrite = new LinkedHashMap<String, String>();
        for (var from : ConfigSource.names(fetch.getConfig("rewrite"))) {
            rewrite.put(from, fetch.getConfig("rewrite").getString(ConfigUtil.joinPath(from)));
        }
        return new FetchSettings(
                fetch.getDuration("timeout"),
                Math.toIntExact(fetch.getBytes("max-answer")),
                fetch.getStringList("allow"),
                Map.copyOf(credentials),
                Map.copyOf(rewrite));
    }

    private static Credential credential(ConfigSource source, String host, Config config) {
        var value = source.secretIn(text(config, "variable", ""), text(config, "file", ""));
        if (value == null) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "fetch.credentials for '" + host
                            + "' has no value; name an environment variable that is set, or a file");
        }
        return new Credential(text(config, "header", "Authorization"), text(config, "prefix", "") + value);
    }

    private static String text(Config config, String key, String usual) {
        return config.hasPath(key) ? config.getString(key) : usual;
    }
}
