package kontor.store;

import java.util.Collection;
import java.util.List;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;

/** Finds the table of a noun and the column of a field. Both keep their stored key when the noun or field is renamed. */
public final class StoredNames {
    private static final String SEPARATOR = "_";

    private StoredNames() {}

    /** Returns the oldest of the {@code names} that the store knows, or else the current {@code name}. */
    public static String key(List<String> names, String name, Collection<String> known) {
        return names.stream().filter(known::contains).findFirst().orElse(name);
    }

    /**
     * Returns the suffix of a column's kind, which is empty if the column holds the values as they were written. A column whose suffix
     * differs from the one that its field needs is replaced, and filled from the histories.
     */
    public static String suffix(FieldShape field, Collection<String> known) {
        // There are several if a field was renamed first and got its @Was later.
        var columns = field.names().stream().filter(known::contains).toList();
        var signature = Translation.signature(field) + (columns.size() > 1 ? columns : "");
        return signature.isEmpty() ? "" : SEPARATOR + Ids.hash(signature).substring(0, 8);
    }

    /** Returns a column's kind without its suffix. */
    public static String plainKind(String kind) {
        return kind.split(SEPARATOR, 2)[0];
    }
}
