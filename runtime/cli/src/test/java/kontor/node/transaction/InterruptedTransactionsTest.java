package kontor.node.transaction;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.transaction.HeldStore.idOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.model.Json;
import kontor.kernel.port.Futures;
import kontor.node.KontorNode;
import kontor.node.Patience;
import kontor.node.change.Operator;
import kontor.node.history.Bank;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup that holds two transfers: one that is only prepared, and one that has debited its payer but not credited its payee. */
@Tag("slow")
final class InterruptedTransactionsTest {
    private static final String PAYER = idOn(1, "payer");
    private static final int PAYEES_SHARD = 2;
    private static final String PAYEE = idOn(PAYEES_SHARD, "payee");
    private static final String LENDER = idOn(3, "lender");
    private static final String BORROWER = idOn(4, "borrower");
    private static final List<String> WALLETS = List.of(PAYER, PAYEE, LENDER, BORROWER);
    private static final String REMARK = "Committed transactions that are not fully applied: 1.";

    @TempDir
    static Path folder;

    private static Path jar;
    private static String backup;

    @BeforeAll
    static void backUpMidway() throws IOException, InterruptedException {
        jar = Bank.SOURCES.jar(folder);
        backup = folder.resolve("backup.db").toString();
        var conf = conf("original", "");
        var store = new HeldStore();
        try (var node = store.start(conf, jar);
                var credit = store.beforeApplying(PAYEES_SHARD);
                var decision = store.beforeDecision(6)) {
            var desk = new Operator(node.url());
            WALLETS.forEach(wallet -> desk.write("POST", "/db/Wallet/" + wallet, "{'cents':100}"));
            Thread.startVirtualThread(() -> transfer(desk, 5, PAYER, PAYEE));
            Thread.startVirtualThread(() -> transfer(desk, 6, LENDER, BORROWER));
            credit.awaitReached();
            decision.awaitReached();
            await(() -> balances(desk), List.of(70L, 100L, 100L, 100L)::equals);
            succeeds("backup", backup, "--conf", conf.toString());
        }
    }

    private static void transfer(Operator desk, int coordinator, String from, String to) {
        desk.call("POST", "/events", order(coordinator, from, to));
    }

    private static String order(int coordinator, String from, String to) {
        return "{'type':'Wallet.transfer','id':'%s','data':{'teller':'%s','from':'%1$s','to':'%s','amount':30}}"
                .formatted(from, idOn(coordinator, "teller"), to);
    }

    private static Path conf(String name, String settings) throws IOException {
        return Files.writeString(
                folder.resolve(name + ".conf"),
                "kontor { shards = %d, data = \"%s\" }\n%s"
                        .formatted(HeldStore.SHARDS, folder.resolve(name), settings));
    }

    private static String succeeds(String... arguments) {
        var printed = kontor(arguments);
        assertThat(printed.exit()).as(printed.err()).isZero();
        return printed.out();
    }

    private static List<Long> balances(Operator desk) {
        return WALLETS.stream()
                .map(wallet ->
                        desk.get("/db/Wallet/" + wallet).at("/state/cents").asLong())
                .toList();
    }

    @Test
    void aRestoredNodeServesNobodyUntilTheCommittedTransferIsWhole() throws Exception {
        var conf = conf("restored", "");
        assertThat(succeeds("restore", "--from", backup, "--conf", conf.toString()))
                .contains(REMARK);

        var store = new HeldStore();
        var starting = new FutureTask<>(() -> store.start(conf, jar));
        try (var credit = store.beforeApplying(PAYEES_SHARD)) {
            Thread.ofPlatform().start(starting);
            credit.awaitReached();
            assertThatThrownBy(() -> starting.get(3, TimeUnit.SECONDS).close()).isInstanceOf(TimeoutException.class);
        }

        try (var node = starting.get(Patience.USUAL.toSeconds(), TimeUnit.SECONDS)) {
            bothTransfersHappenOnce(node, store);
        }
    }

    @Test
    void bothTransfersSurviveAMoveToPostgres() throws Exception {
        var source = conf("source", "").toString();
        succeeds("restore", "--from", backup, "--conf", source);
        var server = PostgresServer.shared();
        var target = conf("target", """
                kontor.store.postgres.url = "%s?user=%s&password=%s"
                kontor.cluster { host = "127.0.0.1", port = %d }
                """.formatted(
                        server.url(server.newDatabase()), PostgresServer.USER, server.password(), FreePorts.one()));

        assertThat(succeeds("move", "--conf", source, "--to", target.toString()))
                .contains(REMARK);

        var store = new HeldStore();
        try (var node = store.start(target, jar)) {
            bothTransfersHappenOnce(node, store);
        }
    }

    private static void bothTransfersHappenOnce(KontorNode node, HeldStore store) {
        var desk = new Operator(node.url());
        assertThat(Bank.sum(desk.get("/db/Wallet").get("items"))).isEqualTo(400);
        assertThat(Bank.sum(succeeds("export", "Wallet", "--url", node.url())
                        .lines()
                        .map(Json::parse)
                        .toList()))
                .isEqualTo(400);
        assertThat(balances(desk)).containsExactly(70L, 130L, 100L, 100L);
        assertThat(nextOf(PAYER, store)).isEqualTo(new EntityVersion("Wallet", PAYEE, 2));
        assertThat(nextOf(PAYEE, store)).isEqualTo(new EntityVersion("Wallet", PAYER, 2));

        // The pause does not keep the undecided transfer's wallets reserved.
        assertThat(node.isPaused()).isTrue();
        await(store::rows, List::isEmpty);

        desk.write("POST", "/resume", "");
        for (var order : List.of(order(5, PAYER, PAYEE), order(6, LENDER, BORROWER))) {
            desk.awaitState(
                    desk.write("POST", "/events", order).at("/runs/0/id").asText(), "completed");
        }
        assertThat(balances(desk)).containsExactly(70L, 130L, 70L, 130L);
        assertThat(succeeds("verify", "--url", node.url())).contains("all histories are intact");
    }

    private static @Nullable EntityVersion nextOf(String wallet, HeldStore store) {
        var cause = Futures.await(store.stored().history("Wallet", wallet, 0, 9))
                .getLast()
                .cause();
        return Objects.requireNonNull(Objects.requireNonNull(cause).transaction())
                .next();
    }
}
