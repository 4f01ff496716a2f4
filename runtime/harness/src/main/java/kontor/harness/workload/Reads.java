package kontor.harness.workload;

import java.util.List;
import java.util.Map;
import kontor.harness.contender.Job;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.load.Traffic;
import kontor.harness.report.Table;

/** Measures requests that only read: one at a time, with every response checked. */
final class Reads {
    private Reads() {}

    /** Measures each kind of request, which share the warm-up, on nodes that take turns. */
    static void measure(Session session, Table table, List<Kontor> nodes, Map<String, Traffic> kinds, double warmUp) {
        kinds.forEach((label, traffic) -> {
            var drivers = nodes.stream()
                    .map(kontor -> new Driver(session, kontor, new Job(traffic, () -> 0, "reads", null)))
                    .toList();
            drivers.forEach(driver -> driver.warmUp(1, warmUp / kinds.size()));
            Driver.inTurns(drivers, table, label, Load.closed(1, session.options.round()));
            drivers.forEach(driver -> driver.checkResponses(label));
        });
    }
}
