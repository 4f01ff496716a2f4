package kontor.testkit.memory;

import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The refusals of a fenced write and of an invalid cursor. */
final class StoreErrors {
    private StoreErrors() {}

    static KontorException fenced(int shard, long epoch, long given) {
        return new KontorException(
                Code.FENCED,
                "shard " + shard + " is owned in epoch " + epoch + " by another node; a write came from epoch "
                        + given);
    }

    static KontorException cursor(String cursor) {
        return new KontorException(
                Code.FOREIGN_CURSOR, "'" + cursor + "' is not a cursor of this list; begin without one");
    }
}
