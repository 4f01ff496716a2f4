package kontor.store;

import kontor.kernel.rows.WriteConflicts;

/** @deprecated Use {@link WriteConflicts}. */
@Deprecated
public final class Conflicts extends WriteConflicts {
    private Conflicts() {}
}
