package kontor.harness.workload;

import java.nio.file.Path;
import java.util.List;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;
import kontor.harness.system.Usage;
import kontor.kernel.model.Json;

/** {@code import}: the command imports a CSV file into a node that has just started, and then imports it again. */
record Imports(Session session, Path file, long size) {
    private static final long USUAL_SIZE = 100_000;

    static void run(Session session, Table table) {
        long size = session.options.size(USUAL_SIZE);
        var file = Folders.write(session.scratch.folder("import").resolve("contacts.csv"), Contacts.csv(size));
        var imports = new Imports(session, file, size);
        for (int round = 0; round < session.options.rounds(1); round++) {
            try (var stores = new Stores(session);
                    var lineup = new Lineup(session)) {
                var nodes = stores.start(lineup, List.of(session.sources.benchJar()));
                (round % 2 == 0 ? nodes : nodes.reversed()).forEach(kontor -> imports.twice(kontor, table));
            }
        }
    }

    private void twice(Kontor kontor, Table table) {
        var rows = Text.count(size, "row");
        var scale = new Scale(kontor);
        table.add(rows + ", all created", kontor.name(), once(kontor, "created").with(scale.growth(size)));
        table.add(rows + " again, all unchanged", kontor.name(), once(kontor, "unchanged"));
    }

    private Sample once(Kontor kontor, String outcome) {
        session.report.progress(kontor.name() + ": importing " + Text.count(size, "row"));
        Meter.settle(kontor);
        double commandsBefore = Usage.endedCommandsSeconds();
        var meter = new Meter(session, kontor);
        var output = kontor.node().call("import", "Contact", file.toString(), "--json");
        double seconds = meter.seconds();
        double command = Usage.endedCommandsSeconds() - commandsBefore;
        Meter.settle(kontor);
        var sample = meter.rateAndCosts(size, seconds).with(Figure.COMMAND_CPU, command * 1e6 / size);
        check(kontor, outcome, output);
        return sample;
    }

    private void check(Kontor kontor, String outcome, String output) {
        // Notes and progress come before the result.
        long reported =
                Json.parse(output.substring(output.indexOf('{'))).path(outcome).asLong();
        long stored = kontor.count("Contact", "{}");
        session.report.check(
                kontor.name(),
                reported == size && stored == size,
                Text.count(reported) + " " + outcome + " and " + Text.count(stored) + " stored, of "
                        + Text.count(size, "row"));
    }
}
