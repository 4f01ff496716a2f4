package kontor.node.config;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import kontor.connectors.sql.SqlSettings;
import kontor.kernel.provision.Configured;
import kontor.kernel.provision.Need;
import kontor.kernel.provision.Resources;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;
import kontor.kernel.run.Databases;
import kontor.kernel.run.Provisions;

/**
 * The configured settings, secrets and data sources of the businesses.
 *
 * @param secrets each reads its file or variable when it is asked: only a node needs the values, a command does not
 */
public record ProvisionSettings(
        Settings settings, Map<String, Supplier<String>> secrets, Map<String, SqlSettings> sql) {
    /** Returns the configured names of each kind. */
    public Map<Configured, Set<String>> names() {
        return Map.of(
                Configured.SETTING,
                settings.names(),
                Configured.SECRET,
                secrets.keySet(),
                Configured.DATA_SOURCE,
                sql.keySet());
    }

    /** Returns a line for each need that this configuration does not meet. */
    public List<String> unmet(List<Need> needs) {
        return Need.unmet(needs, names(), settings);
    }

    /** Reads the secrets, and follows their files from now on. Refused (KON-1001) if one has no value. */
    public Provisions open() {
        var sources = new TreeMap<String, Supplier<String>>();
        secrets.forEach((name, reader) -> sources.put(name, new ReloadingSecrets<>(reader, System::nanoTime)));
        return new Provisions(settings, new Secrets(sources), new Resources(), Databases.NONE);
    }
}
