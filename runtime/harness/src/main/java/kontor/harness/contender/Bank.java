package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.util.function.LongFunction;
import kontor.harness.load.Template;

/** A contender that can move money between wallets in one transaction. */
public interface Bank extends Contender {
    /** The JSON of a transfer, with slots for its parties. */
    String TRANSFER = "{\"from\":\"w" + SLOT + "\",\"to\":\"w" + SLOT + "\",\"cents\":1}";

    /** The numbers of the two wallets of a transfer. */
    record Parties(long from, long to) {
        byte[] in(Template request) {
            return request.with(from, to);
        }
    }

    /** Creates the wallets with the numbers below {@code count}, each with this balance. */
    void openWallets(long count, long cents);

    /** Transfers of one cent, between the wallets that {@code parties} gives for the number of a request. */
    Job transfer(LongFunction<Parties> parties);

    /** The sum of all balances. */
    long totalCents();
}
