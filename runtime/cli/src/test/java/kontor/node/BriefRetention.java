package kontor.node;

import java.time.Duration;
import java.time.Instant;
import kontor.kernel.port.Meters;
import kontor.kernel.purge.RetentionPeriods;
import kontor.node.config.NodeConfig;

/** Gives nouns and rules a retention period of a millisecond. The shortest that a request may set is an hour. */
public final class BriefRetention {
    private BriefRetention() {}

    /** Writes the periods directly into the store, which starts no clean-up. */
    public static void set(NodeConfig config, String... names) {
        var brief = new RetentionPeriods.Setting(Duration.ofMillis(1), null, Instant.now());
        try (var store = OpenStore.withoutNouns(config, Meters.NONE)) {
            for (var name : names) {
                NodePurges.periodsOf(store).update(periods -> periods.with(name, brief));
            }
        }
    }
}
