package kontor.store;

import kontor.kernel.rows.WriteConflicts;

/** An alias of {@link WriteConflicts} for the stores. */
public final class Conflicts extends WriteConflicts {
    private Conflicts() {}
}
