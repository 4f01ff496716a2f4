package kontor.kernel.builtin;

import kontor.sdk.spi.Run;

/**
 * The versions of the built-in rules' steps. A rule asks before each step that earlier releases did not take, or took with other values,
 * so their runs replay as recorded and continue with the newest steps. Version 1 ends with 0.4.0.
 */
enum BuiltInVersion {
    /** 0.5.0: billing asks a payment's balance, finds rows by their fields, and tells a refused request from a decline. */
    BALANCES(2);

    private final int number;

    BuiltInVersion(int number) {
        this.number = number;
    }

    /** Whether the run takes the steps of this version from here on. It may turn from false to true at any step. */
    boolean applies() {
        return Run.current().followsVersion(number);
    }
}
