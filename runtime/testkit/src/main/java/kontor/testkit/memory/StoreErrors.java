package kontor.testkit.memory;

import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The refusal of an invalid cursor. */
final class StoreErrors {
    private StoreErrors() {}

    static KontorException cursor(String cursor) {
        return new KontorException(
                Code.FOREIGN_CURSOR, "'" + cursor + "' is not a cursor of this list; begin without one");
    }
}
