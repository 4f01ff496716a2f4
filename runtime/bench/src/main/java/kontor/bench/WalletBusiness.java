package kontor.bench;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;

import kontor.bench.words.$;
import kontor.bench.words.Wallet.Transfer;
import kontor.sdk.Business;
import kontor.sdk.Rule;

/** One transaction over two entities for each message. */
public final class WalletBusiness implements Business {
    final Rule transfer = on($.Wallet.transfer, wanted -> Ledger.book(wanted));

    // A class of its own, so that a build without transactions can load this jar for the other workloads.
    private static final class Ledger {
        static long book(Transfer wanted) {
            var committed = db.atomically(tx -> {
                tx.update($.Wallet, wanted.from(), $.Wallet.cents.minus(wanted.cents()));
                tx.update($.Wallet, wanted.to(), $.Wallet.cents.plus(wanted.cents()));
            });
            return committed.get($.Wallet, wanted.from()).cents();
        }
    }
}
