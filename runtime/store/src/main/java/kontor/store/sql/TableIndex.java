package kontor.store.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import org.jetbrains.annotations.ApiStatus;

/**
 * An index of a noun's table.
 *
 * @param fields the fields by which its entries are ordered
 * @param rows the condition of the rows that need an entry
 */
@ApiStatus.Internal
public record TableIndex(List<String> fields, String rows) {
    public static final TableIndex ID = new TableIndex(List.of("id"));
    public static final TableIndex CREATED = new TableIndex(List.of("createdAt"));
    public static final TableIndex UPDATED = new TableIndex(List.of("updatedAt"));
    /** Stands in for {@link #UPDATED} in a table of facts. It stays empty, and so proves that {@link #CREATED} has the same order. */
    public static final TableIndex CHANGED = new TableIndex(UPDATED.fields, UPDATED.rows + " AND _updated <> _created");

    private TableIndex(List<String> fields) {
        this(fields, "_deleted = 0");
    }

    /** Returns the indexes that a noun's table should have, given the fields that the database can compare. */
    public static List<TableIndex> of(NounModel noun, Predicate<String> isComparable) {
        var indexes = new ArrayList<>(List.of(ID, CREATED, noun.fact() ? CHANGED : UPDATED));
        noun.fields().stream()
                .filter(field -> field.indexed() || field.unique())
                .forEach(field -> indexes.add(thenId(List.of(field.name()))));
        noun.indexedBy().forEach(fields -> indexes.add(thenId(fields)));
        return indexes.stream()
                .filter(index -> index.fields.stream().allMatch(isComparable))
                .distinct()
                .toList();
    }

    // Lists are ordered by id last. Without the id in the index, each page would sort all rows that have the value.
    private static TableIndex thenId(List<String> fields) {
        return new TableIndex(Stream.concat(fields.stream(), Stream.of("id")).toList());
    }

    /** Whether the index is created with its table, and never changes. */
    public boolean isPermanent() {
        return equals(ID) || equals(CREATED);
    }

    /** Returns the fields other than the id. */
    public List<String> declared() {
        return fields.stream().filter(field -> !field.equals("id")).toList();
    }
}
