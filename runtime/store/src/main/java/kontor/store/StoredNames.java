package kontor.store;

import java.util.Collection;
import java.util.List;
import kontor.kernel.backend.Columns;
import kontor.kernel.model.Shape.FieldShape;

/**
 * Finds the table of a noun and the column of a field.
 *
 * @deprecated the stores decide on their columns themselves
 */
@Deprecated
public final class StoredNames {

    private StoredNames() {}

    /** Returns the oldest of the {@code names} that the store knows, or else the current {@code name}. */
    public static String key(List<String> names, String name, Collection<String> known) {
        return Columns.key(names, name, known);
    }

    /**
     * Returns the suffix of a column's kind, which is empty if the column holds the values as they were written. A column whose suffix
     * differs from the one that its field needs is replaced, and filled from the histories.
     */
    public static String suffix(FieldShape field, Collection<String> known) {
        return Columns.suffix(field, known);
    }

    /** Returns a column's kind without its suffix. */
    public static String plainKind(String kind) {
        return Columns.plainKind(kind);
    }
}
