package kontor.node.transfer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.Shape;
import kontor.node.transfer.NounFields.Field;
import org.jspecify.annotations.Nullable;

/** Maps each column of a file to a field, by name or as the options specify. */
final class ColumnMapper {
    private static final int MAX_LISTED = 20;
    private static final int MAX_NAME = 500;
    private static final String UTC = "(UTC)";
    private static final Field ID = new Field(List.of("id"), new Shape.Text(), true);
    private static final Field VERSION = new Field(List.of(Names.VERSION), new Shape.Whole(64), false);

    private final NounFields fields;
    private final ImportOptions options;
    private final List<NamedField> names;
    private final List<NamedField> formerNames;

    /** A field with its normalized names. */
    private record NamedField(Field field, String plain, String spelledOut) {
        static NamedField of(String name, Field field) {
            return new NamedField(field, FuzzyNames.plain(name), FuzzyNames.spelledOut(name));
        }
    }

    ColumnMapper(NounFields fields, ImportOptions options) {
        this.fields = fields;
        this.options = options;
        this.names = fields.all().stream()
                .map(field -> NamedField.of(field.name(), field))
                .toList();
        this.formerNames = fields.former().entrySet().stream()
                .map(one -> NamedField.of(one.getKey(), one.getValue()))
                .toList();
    }

    /**
     * The mapping of a file's columns.
     *
     * @param taken the columns that map to a field
     * @param left the names of the other columns
     * @param id the id column; with generated ids, the column in which a total would have its label
     */
    record Mapping(List<ImportColumn> taken, List<String> left, ImportColumn id) {}

    /** Returns whether a column name matches a field or an option. */
    boolean isKnown(String name) {
        return !name.isEmpty()
                && (name.equals(RefusedRows.REASON)
                        || options.skips(name)
                        || options.isId(name)
                        || field(name) != null);
    }

    /** Returns the field that a column's cells go to, or null. */
    @Nullable
    Field taken(String name) {
        return options.skips(name) ? null : field(name);
    }

    /** Returns whether a column name matches a record, whose components may have their own columns. */
    boolean isRecord(String name) {
        var field = field(name);
        return field != null && field.isRecord();
    }

    /** Maps the columns. Throws {@link Unclear} if one matches nothing, or two match the same field. */
    Mapping of(List<String> written) {
        var header = withPositions(written);
        var taken = new ArrayList<ImportColumn>();
        var left = new ArrayList<String>();
        var unknown = new ArrayList<String>();
        for (int i = 0; i < header.size(); i++) {
            var name = header.get(i);
            if (options.skips(name) && options.fieldOf(name) != null) {
                throw new Unclear(
                        "--map and --skip both name the column " + Cells.quoted(name) + "; give one of the two");
            }
            var field = options.skips(name) || name.equals(RefusedRows.REASON) ? null : field(name);
            if (field != null) {
                taken.add(ImportColumn.of(i, name, field, writtenPath(name, field), options));
            } else {
                left.add(name);
                if (!isKnown(name) && !options.skipUnknown()) {
                    unknown.add(name);
                }
            }
        }
        refuse(unknown, unknown.size() == header.size());
        refuseRepeated(taken);
        if (options.generateIds()) {
            return new Mapping(taken, left, labels(taken));
        }
        int id = id(header, taken);
        // With --id, a column that is named like the field gives way.
        taken.stream()
                .filter(one -> one.field().name().equals("id") && one.index() != id)
                .forEach(one -> left.add(one.name()));
        taken.removeIf(one -> one.field().name().equals("id") && one.index() != id);
        return new Mapping(taken, left, ImportColumn.of(id, header.get(id), ID, options));
    }

    private List<String> writtenPath(String column, Field field) {
        var given = Objects.requireNonNullElse(options.fieldOf(column), column);
        return fields.former().entrySet().stream()
                .filter(former -> former.getValue().equals(field) && FuzzyNames.match(former.getKey(), given))
                .filter(_ -> !FuzzyNames.match(field.name(), given))
                .findFirst()
                .map(former -> List.of(former.getKey().split("\\.", -1)))
                .orElse(field.path());
    }

    /** Renames the columns that an option names by their position, which tells two of one name apart. */
    private List<String> withPositions(List<String> written) {
        var header = new ArrayList<>(written);
        for (int i = 0; i < header.size(); i++) {
            var position = position(i);
            if ((options.skips(position) || options.fieldOf(position) != null)
                    && written.stream().noneMatch(name -> FuzzyNames.match(position, name))) {
                header.set(i, position);
            }
        }
        return header;
    }

    private static String position(int index) {
        return "column " + (index + 1);
    }

    private ImportColumn labels(List<ImportColumn> taken) {
        for (var column : taken) {
            if (column.field().name().equals("id")) {
                throw new Unclear("--generate-ids is given, but the column " + Cells.quoted(column.name())
                        + " has ids; leave the option out, or add --skip " + Cells.quoted(column.name()));
            }
        }
        var column = taken.stream()
                .filter(one -> one.field().shape() instanceof Shape.Text)
                .findFirst()
                .or(() -> taken.stream().findFirst())
                .orElseThrow(() -> new Unclear("no column is a field of " + fields.noun() + "; name one with --map"));
        return ImportColumn.of(column.index(), column.name(), ID, options);
    }

    /** Describes the options that name a column which the file does not have. */
    List<String> idleOptions(List<String> header) {
        var named = withPositions(header);
        Predicate<String> absent =
                name -> named.stream().noneMatch(one -> one.equals(name) || FuzzyNames.match(name, one));
        return Stream.concat(
                        options.fields().keySet().stream().filter(absent).map(name -> "--map " + Cells.quoted(name)),
                        options.skipped().stream().filter(absent).map(name -> "--skip " + Cells.quoted(name)))
                .sorted()
                .map(option -> option + ": there is no such column; the columns are " + SimpleParser.listed(header))
                .toList();
    }

    private @Nullable Field field(String column) {
        var named = options.fieldOf(column);
        if (named != null) {
            var field = fields.named(named);
            if (field == null) {
                throw new Unclear("--map '" + column + "=" + named + "': " + fields.noun() + " has no such field; "
                        + hint(named));
            }
            return field;
        }
        var exact = column.equals(Names.VERSION) ? VERSION : fields.named(column);
        if (exact != null || column.length() > MAX_NAME) {
            return exact;
        }
        var similar = matching(column);
        return similar == null && column.endsWith(UTC) ? timeNamed(column.replace(UTC, "")) : similar;
    }

    // Stripe's 'Canceled (UTC)' and 'Canceled date (UTC)' are what programs call canceled or canceledAt.
    private @Nullable Field timeNamed(String name) {
        var stem = name.replaceFirst("(?i) date *$", "");
        for (var spelling : List.of(name, stem, stem + " at")) {
            if (matching(spelling) instanceof Field field && field.shape() instanceof Shape.Time) {
                return field;
            }
        }
        return null;
    }

    private @Nullable Field matching(String column) {
        return matching(column, names) instanceof Field field ? field : matching(column, formerNames);
    }

    private static @Nullable Field matching(String column, List<NamedField> names) {
        var plain = FuzzyNames.plain(column);
        var spelledOut = FuzzyNames.spelledOut(column);
        var found = names.stream()
                .filter(name ->
                        plain.equals(name.plain) || spelledOut.equals(name.plain) || plain.equals(name.spelledOut))
                .map(NamedField::field)
                .distinct()
                .toList();
        if (found.size() > 1) {
            throw new Unclear("column '" + column + "' may be " + found.get(0).name() + " or "
                    + found.get(1).name() + "; say which, as in --map '" + column + "="
                    + found.get(0).name() + "'");
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    private void refuse(List<String> unknown, boolean areAll) {
        if (unknown.isEmpty()) {
            return;
        }
        var problems = new ArrayList<String>();
        for (var name : unknown.subList(0, Math.min(unknown.size(), MAX_LISTED))) {
            problems.add(
                    name.isEmpty()
                            ? "a column has no name"
                            : "column " + Cells.quoted(name) + " matches no field of " + fields.noun() + "; "
                                    + hint(name.substring(0, Math.min(name.length(), MAX_NAME))));
        }
        if (unknown.size() > MAX_LISTED) {
            problems.add("nor do " + (unknown.size() - MAX_LISTED) + " more columns");
        }
        var first = Cells.brief(unknown.getFirst());
        throw new Unclear(String.join("\n  ", problems) + "\n  say which field it is, as in --map '" + first
                + "=FIELD', or leave it out: --skip '" + first + "'"
                + (unknown.size() > 1 ? ", or all of them: --skip-unknown" : "")
                + (areAll ? "\n  if it is a database's export without a header, say --format and --columns" : ""));
    }

    private String hint(String given) {
        var names = fields.leaves().stream().map(Field::name).toList();
        // The last part of a dotted name is what people remember.
        var parts = names.stream()
                .filter(name ->
                        name.contains(".") && FuzzyNames.match(given, name.substring(name.lastIndexOf('.') + 1)))
                .toList();
        return parts.isEmpty()
                ? Nearest.hint(given, names, "the fields are " + String.join(", ", names))
                : "did you mean " + String.join(", ", parts) + "?";
    }

    private static void refuseRepeated(List<ImportColumn> taken) {
        Map<String, String> columns = new HashMap<>();
        for (var column : taken) {
            var other = columns.put(column.field().name(), column.name());
            if (other != null) {
                boolean areAlike = other.equals(column.name()) || FuzzyNames.match(column.name(), other);
                throw new Unclear("columns '" + other + "' and '" + column.name() + "' are both the field "
                        + column.field().name() + "; leave one out, as in --skip '"
                        + (areAlike ? position(column.index()) : column.name()) + "'");
            }
        }
    }

    private int id(List<String> header, List<ImportColumn> taken) {
        for (int i = 0; i < header.size(); i++) {
            if (options.id() != null && options.id().equals(header.get(i))) {
                return i;
            }
        }
        for (int i = 0; i < header.size(); i++) {
            if (options.isId(header.get(i))) {
                return i;
            }
        }
        var given = options.id();
        if (given != null) {
            throw new Unclear(
                    "--id '" + given + "': there is no such column; the columns are " + SimpleParser.listed(header));
        }
        return taken.stream()
                .filter(column -> column.field().name().equals("id"))
                .findFirst()
                .orElseThrow(() -> new Unclear("no column is the id of the " + fields.noun()
                        + ", which identifies a row when it is imported again; name a column with unique values: --id "
                        + Cells.quoted(header.getFirst()) + ", or pass --generate-ids. The columns are "
                        + SimpleParser.listed(header)))
                .index();
    }
}
