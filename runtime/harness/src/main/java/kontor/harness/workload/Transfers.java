package kontor.harness.workload;

import java.util.List;
import java.util.function.LongFunction;
import kontor.harness.contender.Bank;
import kontor.harness.contender.Bank.Parties;
import kontor.harness.load.Traffic;
import kontor.harness.report.Table;
import kontor.harness.report.Text;

/** Transactions that move money between two wallets: any two, and then always with the same wallet on one side. */
final class Transfers {
    /** No wallet runs out, so every request is a commit. */
    static final long OPENING_CENTS = 1_000_000_000;

    private Transfers() {}

    static void run(Session session, Table table) {
        long wallets = session.options.keys;
        Requests.withLineup(session, List.of(session.sources.benchJar()), lineup -> {
            var banks = lineup.all().stream().map(Bank.class::cast).toList();
            banks.forEach(bank -> bank.openWallets(wallets, OPENING_CENTS));
            measure(session, table, Text.count(wallets) + " wallets, ", banks, anyTwo(wallets));
            measure(session, table, "one hot wallet, ", banks, withHotWallet(wallets));
        });
    }

    static LongFunction<Parties> anyTwo(long wallets) {
        return number -> {
            long from = Traffic.scatter(2 * number, wallets);
            return new Parties(from, (from + 1 + Traffic.scatter(2 * number + 1, wallets - 1)) % wallets);
        };
    }

    /** The hot wallet is in the middle of the order in which wallets are locked, and pays every other transfer. */
    static LongFunction<Parties> withHotWallet(long wallets) {
        long hot = wallets / 2;
        return number -> {
            long other = (hot + 1 + Traffic.scatter(number, wallets - 1)) % wallets;
            return number % 2 == 0 ? new Parties(hot, other) : new Parties(other, hot);
        };
    }

    private static void measure(
            Session session, Table table, String prefix, List<Bank> banks, LongFunction<Parties> parties) {
        var drivers = banks.stream()
                .map(bank -> new Driver(session, bank, bank.transfer(parties)))
                .toList();
        Requests.measure(session, table, prefix, drivers);
        long opened = session.options.keys * OPENING_CENTS;
        for (var bank : banks) {
            long total = bank.totalCents();
            session.report.check(
                    bank.name(),
                    total == opened,
                    prefix + "a total of " + Text.count(total) + " cents after " + Text.count(opened)
                            + " at the start");
        }
    }
}
