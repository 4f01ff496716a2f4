package kontor.store;

import java.util.Collection;
import java.util.List;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;

/** Finds the table of a noun and the column of a field, which keep their keys through renames. */
public final class StoredNames {
    private static final String SEPARATOR = "_";

    private StoredNames() {}

    /** The oldest of a thing's names that the store knows; else today's. */
    public static String key(List<String> names, String name, Collection<String> known) {
        return names.stream().filter(known::contains).findFirst().orElse(name);
    }

    /**
     * The suffix of a column's kind: empty where the column has the values as they were written. A column with another suffix than
     * its field needs is replaced, and filled from the histories.
     */
    public static String suffix(FieldShape field, Collection<String> known) {
        // Several, where a field was renamed first and got its @Was later.
        var columns = field.names().stream().filter(known::contains).toList();
        var signature = Translation.signature(field) + (columns.size() > 1 ? columns : "");
        return signature.isEmpty() ? "" : SEPARATOR + Ids.hash(signature).substring(0, 8);
    }

    /** A column's kind without its suffix. */
    public static String plainKind(String kind) {
        return kind.split(SEPARATOR, 2)[0];
    }
}
