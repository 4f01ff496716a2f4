package kontor.node.config;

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
        var credentials = new LinkedHashMap<String, Credential>();
        source.entries("fetch.credentials").forEach(entry -> credentials.put(entry.name(), credential(entry)));
        var rewrite = new LinkedHashMap<String, String>();
        var prefixes = source.section("fetch.rewrite");
        for (var from : prefixes.root().keySet()) {
            rewrite.put(from, prefixes.getString(ConfigUtil.joinPath(from)));
        }
        return new FetchSettings(
                source.duration("fetch.timeout"),
                Math.toIntExact(source.bytes("fetch.max-answer")),
                source.list("fetch.allow"),
                Map.copyOf(credentials),
                Map.copyOf(rewrite));
    }

    private static Credential credential(ConfigSource entry) {
        var value = entry.secret("file");
        if (value == null) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "fetch.credentials for '" + entry.name()
                            + "' has no value; name an environment variable that is set, or a file");
        }
        return new Credential(entry.text("header"), entry.text("prefix") + value);
    }
}
