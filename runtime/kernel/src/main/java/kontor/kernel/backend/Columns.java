package kontor.kernel.backend;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import org.jspecify.annotations.Nullable;

/**
 * Decides which column of a noun's table holds a field. A renamed field keeps its column. A new field gets one, and so does a field whose
 * type, default or constants have changed. Columns are never dropped.
 *
 * @param stored the table's columns
 * @param isNewTable whether the table has yet to be created
 */
public record Columns(List<Stored> stored, boolean isNewTable) {
    private static final String SEPARATOR = "_";

    /** A column as the backend has recorded it: its field's {@link #key}, its kind with the {@link #suffix}, and its name. */
    public record Stored(String key, String kind, String name) {}

    /**
     * The column of a field.
     *
     * @param kept the name of the column that holds the field; null if one must be added
     * @param needsFilling whether existing rows get their values only from a rebuild
     */
    public record Plan(String key, String suffix, @Nullable String kept, boolean needsFilling) {}

    /** Decides on the column of a field, whose type the backend stores in this kind of column. */
    public Plan plan(FieldShape field, String plainKind) {
        var keys = stored.stream().map(Stored::key).toList();
        var key = key(field.names(), field.name(), keys);
        var suffix = suffix(field, keys);
        var before = keys.contains(key) ? stored.get(keys.indexOf(key)) : null;
        if (before != null && before.kind().equals(plainKind + suffix)) {
            return new Plan(key, suffix, before.name(), false);
        }
        // A new field has no values yet, so only its default can be missing.
        return new Plan(key, suffix, null, !isNewTable && (before != null || !suffix.isEmpty()));
    }

    /** Returns the key of a noun or field, which a rename does not change: the oldest of its names that is known, or else its name. */
    public static String key(List<String> names, String name, Collection<String> known) {
        return names.stream().filter(known::contains).findFirst().orElse(name);
    }

    /** Returns the suffix of a column's kind, which is empty if the column holds the values as they were written. */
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

    /** Returns the first of {@code base}, {@code base_2}, {@code base_3} … that can be taken. */
    public static String freeName(String base, Predicate<String> take) {
        var name = base;
        for (int i = 2; !take.test(name); i++) {
            name = base + SEPARATOR + i;
        }
        return name;
    }
}
