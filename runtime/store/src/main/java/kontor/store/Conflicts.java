package kontor.store;

import kontor.kernel.rows.WriteConflicts;

/** The stores' name for {@link WriteConflicts}. */
public final class Conflicts extends WriteConflicts {
    private Conflicts() {}
}
