package kontor.harness.workload;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import kontor.harness.contender.Build;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;

/** The folder of a node with many rows. A fill takes minutes, so workloads share it, and with {@code --reuse} calls do. */
record Dataset(Path folder) {
    /** Returns the folder, after filling it if it is not complete. */
    static Dataset of(Session session, Table table, Build build, String noun, long size, Consumer<Kontor> fill) {
        var parent = Objects.requireNonNullElse(session.options.reuse, session.scratch.root());
        var dataset = new Dataset(parent.toAbsolutePath().resolve(build.name() + "-" + noun + "-" + size));
        if (!Files.exists(dataset.marker())) {
            Folders.delete(dataset.folder);
            try (var lineup = new Lineup(session)) {
                var kontor = lineup.kontorIn(build, dataset.folder);
                var meter = new Meter(session, kontor);
                fill.accept(kontor);
                table.add("importing " + Text.count(size, "row"), build.name(), meter.rateAndCosts(size));
            }
            dataset.markComplete();
        }
        return dataset;
    }

    private Path marker() {
        return folder.resolve("complete");
    }

    void markComplete() {
        Folders.write(marker(), "");
    }

    /** Has it filled again, should the work that begins now not end. */
    void markIncomplete() {
        Folders.delete(marker());
    }
}
