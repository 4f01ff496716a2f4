package kontor.node.cli;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.connectors.sql.SqlProbe;
import kontor.kernel.provision.Configured;
import kontor.kernel.provision.Need;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;
import kontor.node.config.NodeConfig;
import kontor.node.release.Candidate;
import kontor.sdk.KontorException;

/**
 * The settings, secrets and data sources that a release names and a configuration lacks.
 *
 * @param isCertain whether the configuration is known to be the node's
 */
record ConfigurationCheck(List<String> unmet, boolean isCertain) {
    /** Checks against the file that was given, which may have what a running node still lacks; otherwise against the node. */
    static ConfigurationCheck of(List<Need> needs, NodeConfig config, Map<Configured, Set<String>> ofNode) {
        var hasFile = config.report().file() != null;
        return hasFile || ofNode.isEmpty()
                ? new ConfigurationCheck(config.provisions().unmet(needs), hasFile)
                : new ConfigurationCheck(Need.unmet(needs, ofNode, Settings.NONE), true);
    }

    /** Adds the data sources that the release names and has no driver for, as far as their URLs are known here. */
    ConfigurationCheck withDrivers(Candidate release, NodeConfig config) {
        var all = new LinkedHashSet<>(unmet);
        for (var need : release.code().needs()) {
            var source = config.provisions().sql().get(need.name());
            try {
                if (need.kind() == Configured.DATA_SOURCE && source != null) {
                    var _ = new SqlProbe(source, release.loader(), new Secrets(Map.of()));
                }
            } catch (KontorException e) {
                all.add(e.toString());
            }
        }
        return new ConfigurationCheck(List.copyOf(all), isCertain);
    }

    boolean isSafe() {
        return unmet.isEmpty() || !isCertain;
    }

    List<String> lines() {
        return unmet.stream()
                .map(one -> isCertain ? "CONFIG   " + one : "config   " + one + " (name the node's file with --conf)")
                .toList();
    }
}
