package kontor.node.cli;

import java.util.List;
import kontor.kernel.model.Json;
import kontor.node.cli.doctor.Doctor;
import kontor.node.cli.doctor.StripeChecks;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.store.spi.Diagnosis;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that a node can start and that its store is intact. */
@Command(
        name = "doctor",
        description = {
            "Check everything that a node needs: Java, configuration, businesses, data folder, store, port.",
            "",
            "Every hash chain is verified, which takes a while in a large store. The node must be"
                    + " stopped for that; on PostgreSQL or Cassandra, nodes may keep running. Exits with 1 if a check failed."
        },
        footer = {"", "Example: ./kontor doctor --conf conf/kontor.conf"})
final class DoctorCommand extends BaseCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Option(names = "--json", description = "Print one JSON object per check.")
    private boolean json;

    @Option(
            names = "--stripe",
            description = "Instead, play each payment path at Stripe with your test key. A live key is refused.")
    private boolean stripe;

    @Override
    int execute() {
        var progress = new Progress(err());
        var checks = stripe
                ? StripeChecks.examine(
                        folder.config().connectors().stripe(), path -> progress.update("Stripe: played " + path))
                : new Doctor(folder::config, progress).examine();
        progress.clear();
        if (json) {
            checks.forEach(check -> out().println(Json.text(Json.object()
                    .put("check", check.name())
                    .put("state", check.state().word())
                    .put("found", check.found())
                    .put("advice", check.advice()))));
        } else {
            show(checks);
        }
        return checks.stream().anyMatch(Diagnosis::isFailed) ? ExitCode.REFUSED : ExitCode.OK;
    }

    private void show(List<Diagnosis> checks) {
        var table = new TextTable("CHECK", "STATE", "FOUND");
        checks.forEach(check -> table.row(check.name(), check.state().word(), Text.plain(check.found())));
        table.print(out(), Screen.UNLIMITED);
        checks.stream()
                .filter(check -> !check.advice().isEmpty())
                .forEach(check -> out().println("\n" + check.name() + ": " + Text.plain(check.advice())));
    }
}
