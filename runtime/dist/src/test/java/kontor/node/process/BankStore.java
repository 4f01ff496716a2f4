package kontor.node.process;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.model.Json;
import kontor.node.change.Operator;
import kontor.node.config.NodeConfig;
import kontor.node.history.Bank;
import kontor.node.history.Nodes;
import kontor.node.restore.UnappliedCommits;

/**
 * The store of a {@link Bank}, as its operator sees it.
 *
 * @param folder that of one of its nodes
 * @param environment that of the same node, which names a configuration file
 */
record BankStore(Path folder, Map<String, String> environment, List<Path> businesses) {
    /** Backs the store up under a name, which ends in {@code .db} if the store is embedded. */
    Path backUp(String name) throws IOException {
        var backup = folder.resolve(name);
        NodeProcess.command(folder, environment, List.of("backup", backup.toString(), "--data", data().toString()));
        return backup;
    }

    private Path data() {
        return folder.resolve("data");
    }

    /** Restores a backup on a single node, and checks the total before and after its pause ends. */
    void restoresWithTheSameTotal(Path backup) throws IOException {
        var conf = environment.get("KONTOR_CONF");
        var restored =
                new BankStore(Files.createTempDirectory(folder, "restored"), Map.of("KONTOR_CONF", conf), businesses);
        var printed = kontor(
                "restore",
                "--from",
                backup.toString(),
                "--data",
                restored.data().toString(),
                "--conf",
                conf);
        assertThat(printed.exit()).as(printed.err()).isZero();
        try (var node = NodeProcess.start(restored.folder, businesses, restored.environment);
                var clients = new Nodes(List.of(node.url()))) {
            showsTheTotalWhilePaused(node);
            assertThat(Bank.audit(clients)).isEqualTo(Bank.TOTAL);
            restored.awaitNoReservation();
        }
    }

    /** Checks plain reads of a node that has just started paused, and resumes it. */
    static void showsTheTotalWhilePaused(NodeProcess node) throws IOException {
        assertThat(Bank.sum(Json.parse(node.get("/db/Wallet").body()).get("items")))
                .isEqualTo(Bank.TOTAL);
        var export = kontor("export", "Wallet", "--url", node.url().toString());
        assertThat(Bank.sum(export.out().lines().map(Json::parse).toList())).isEqualTo(Bank.TOTAL);
        assertThat(node.post("/resume", "").statusCode()).isEqualTo(200);
    }

    void awaitNoReservation() {
        var config = NodeConfig.load(Path.of(environment.get("KONTOR_CONF")), environment)
                .withData(data());
        Operator.await(() -> transactionRows(config), List::isEmpty);
    }

    private List<TransactionRow> transactionRows(NodeConfig config) {
        try (var store = config.store().forReading(config.site(), Files.createTempDirectory(folder, "copy"))) {
            return UnappliedCommits.rows(store);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
