package kontor.node.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kontor.node.history.Bank;
import kontor.node.history.Nodes;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers on the embedded store lose no money when the node is killed among them, or is restored from a backup made among them. */
class TransfersKillNineIT {
    private static final int KILLS = Chaos.size(3, 20);
    private static final int BACKUPS = Chaos.size(1, 5);

    @Test
    void everyReadHasTheSameTotalAndEachBalanceItsAcknowledgedTransfers(@TempDir Path folder) throws IOException {
        var seed = Seeds.one(1);
        System.err.println("TransfersKillNineIT seed " + seed);
        var random = new Random(seed);
        var conf = Files.writeString(folder.resolve("kontor.conf"), "");
        var store = new BankStore(folder, Map.of("KONTOR_CONF", conf.toString()), List.of(Bank.COMPUTING.jar(folder)));
        var backups = new ArrayList<Path>();
        try (var node = NodeProcess.start(folder, store.businesses(), store.environment());
                var clients = new Nodes(List.of(node.url()));
                var bank = new Bank(clients, random)) {
            for (int kill = 0; kill < KILLS; kill++) {
                bank.awaitTransfers(20 + random.nextInt(100));
                if (kill < BACKUPS) {
                    backups.add(store.backUp(kill + ".db"));
                }
                node.kill();
                // No new transfer begins in a pause, so a plain list must have the total.
                node.restartWith("--paused");
                BankStore.showsTheTotalWhilePaused(node);
            }
            bank.awaitTransfers(20);
            bank.stopAndCheck();
            store.awaitNoReservation();
        }
        for (var backup : backups) {
            store.restoresWithTheSameTotal(backup);
        }
    }
}
