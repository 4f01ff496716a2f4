package kontor.node.cli.doctor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kontor.kernel.port.Roster;
import kontor.node.config.NodeConfig;
import kontor.node.config.Setting;
import kontor.pekko.ClusterSettings;
import kontor.sdk.KontorException;
import kontor.store.spi.Diagnosis;

/** Reports the settings that override defaults, with their origins, and those that have no effect. */
final class SettingChecks {
    private SettingChecks() {}

    static List<Diagnosis> of(NodeConfig config) {
        var checks = new ArrayList<Diagnosis>();
        // This comes first, because it is what reads the cluster's variables.
        if (config.cluster() != null) {
            checks.add(cluster(config.cluster()));
        }
        for (var setting : config.report().settings()) {
            if (isUsed(setting, config)) {
                checks.add(Diagnosis.ok(
                        "setting", setting.key() + " = " + setting.value() + ", from " + setting.origin()));
            }
        }
        config.report().remarks().forEach(remark -> checks.add(Diagnosis.note("setting", remark, "")));
        return checks;
    }

    // Only a note: commands do not join the cluster, and may run on any machine.
    private static Diagnosis cluster(Supplier<ClusterSettings> settings) {
        try {
            var found = settings.get();
            var self = "this node is " + found.host() + (found.port() == 0 ? ", on a free port" : ":" + found.port());
            return Diagnosis.ok("cluster", found.roster() == null ? self : self + "; " + listed(found.roster()));
        } catch (KontorException e) {
            return Diagnosis.note("cluster", e.toString(), "a node does not start here before this is corrected");
        }
    }

    private static String listed(Roster roster) {
        try (roster) {
            var running = roster.entries().stream()
                    .filter(entry -> !entry.expired())
                    .map(entry -> entry.node().address())
                    .toList();
            return "nodes find each other in the store, which lists "
                    + (running.isEmpty() ? "none that runs" : String.join(", ", running));
        } catch (KontorException e) {
            // The checks of the store say why.
            return "nodes find each other in the store";
        }
    }

    // --data overrides both file and variable, and the data folder's own check reports its path.
    private static boolean isUsed(Setting setting, NodeConfig config) {
        return !setting.key().equals("data") || config.data().equals(Path.of(setting.value()));
    }
}
