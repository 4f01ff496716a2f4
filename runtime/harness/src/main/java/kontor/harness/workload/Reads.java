package kontor.harness.workload;

import java.util.List;
import java.util.Map;
import java.util.Objects;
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
                    .map(kontor -> driver(session, kontor, traffic))
                    .toList();
            drivers.forEach(driver -> driver.warmUp(1, warmUp / kinds.size()));
            Driver.inTurns(drivers, table, label, Load.closed(1, session.options.round()));
            drivers.forEach(driver -> driver.checkResponses(label));
        });
    }

    /** Measures several ways to read the same, which share the warm-up and take turns. */
    static void compare(Session session, Table table, String label, Map<String, Driver> drivers) {
        drivers.values().forEach(driver -> driver.warmUp(1, session.options.warmUp() / drivers.size()));
        var names = List.copyOf(drivers.keySet());
        for (int round = 0; round < session.options.rounds(); round++) {
            for (var name : round % 2 == 0 ? names : names.reversed()) {
                var driver = Objects.requireNonNull(drivers.get(name));
                table.add(
                        label,
                        name,
                        driver.round(name + ", round " + (round + 1), Load.closed(1, session.options.round())));
            }
        }
        drivers.forEach((name, driver) -> driver.checkResponses(name));
    }

    static Driver driver(Session session, Kontor kontor, Traffic traffic) {
        return new Driver(session, kontor, new Job(traffic, () -> 0, "reads", null));
    }
}
