package kontor.node.transfer;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import kontor.node.transfer.DateParts.Order;
import org.jspecify.annotations.Nullable;

/**
 * The user's options for an import. A null value is detected from the file.
 *
 * @param encoding the encoding
 * @param separator the cell separator
 * @param decimal the decimal mark
 * @param dates the order of day, month and year, such as {@code d/M/yyyy}
 * @param firstYear the start of the hundred-year range for two-digit years
 * @param zone the zone of times that have none
 * @param lists the separator of list elements within a cell
 * @param fields field names by column name, for columns that are named differently
 * @param skipped the names of columns to skip
 * @param skipUnknown whether to skip every column that matches no field
 * @param id the id column
 * @param sheet the sheet of a workbook
 * @param allRows whether rows that look like totals or remarks are data
 * @param generateIds whether the ids are derived from the rows' values
 */
public record ImportOptions(
        @Nullable Charset encoding,
        @Nullable Character separator,
        @Nullable Character decimal,
        @Nullable String dates,
        @Nullable Integer firstYear,
        @Nullable ZoneId zone,
        @Nullable Character lists,
        Map<String, String> fields,
        Set<String> skipped,
        boolean skipUnknown,
        @Nullable String id,
        @Nullable String sheet,
        boolean allRows,
        boolean generateIds) {
    /** No options: everything is detected. */
    public static final ImportOptions NONE =
            new ImportOptions(null, null, null, null, null, null, null, Map.of(), Set.of(), false, null);

    public ImportOptions {
        if (dates != null && Order.of(dates) == null) {
            throw new Unclear(
                    "--dates is '" + dates + "'; expected day, month and year in their order, such as d/M/yyyy");
        }
        if (generateIds && id != null) {
            throw new Unclear("--id and --generate-ids are both given; give one of the two");
        }
        if (decimal != null && decimal != '.' && decimal != ',') {
            throw new Unclear("--decimal is '" + decimal + "'; expected . or ,");
        }
        if (firstYear != null && (firstYear < 1000 || firstYear > 9900)) {
            throw new Unclear("--years-from is " + firstYear + "; expected a year of four digits, such as 1930");
        }
    }

    /** Options that take the ids from a column. */
    public ImportOptions(
            @Nullable Charset encoding,
            @Nullable Character separator,
            @Nullable Character decimal,
            @Nullable String dates,
            @Nullable Integer firstYear,
            @Nullable ZoneId zone,
            @Nullable Character lists,
            Map<String, String> fields,
            Set<String> skipped,
            boolean skipUnknown,
            @Nullable String id,
            @Nullable String sheet,
            boolean allRows) {
        this(
                encoding,
                separator,
                decimal,
                dates,
                firstYear,
                zone,
                lists,
                fields,
                skipped,
                skipUnknown,
                id,
                sheet,
                allRows,
                false);
    }

    /** Options that leave out totals and remarks. */
    public ImportOptions(
            @Nullable Charset encoding,
            @Nullable Character separator,
            @Nullable Character decimal,
            @Nullable String dates,
            @Nullable Integer firstYear,
            @Nullable ZoneId zone,
            @Nullable Character lists,
            Map<String, String> fields,
            Set<String> skipped,
            boolean skipUnknown,
            @Nullable String id,
            @Nullable String sheet) {
        this(
                encoding,
                separator,
                decimal,
                dates,
                firstYear,
                zone,
                lists,
                fields,
                skipped,
                skipUnknown,
                id,
                sheet,
                false);
    }

    /** Options that choose no sheet. */
    public ImportOptions(
            @Nullable Charset encoding,
            @Nullable Character separator,
            @Nullable Character decimal,
            @Nullable String dates,
            @Nullable Integer firstYear,
            @Nullable ZoneId zone,
            @Nullable Character lists,
            Map<String, String> fields,
            Set<String> skipped,
            boolean skipUnknown,
            @Nullable String id) {
        this(encoding, separator, decimal, dates, firstYear, zone, lists, fields, skipped, skipUnknown, id, null);
    }

    DateTimeParser.Hints times() {
        return new DateTimeParser.Hints(dates == null ? null : Order.of(dates), firstYear, zone);
    }

    /** Returns the field that the user mapped to a column, or null. */
    @Nullable
    String fieldOf(String column) {
        var exact = fields.get(column);
        return exact != null
                ? exact
                : fields.entrySet().stream()
                        .filter(entry -> FuzzyNames.match(entry.getKey(), column))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }

    boolean skips(String column) {
        return skipped.stream().anyMatch(name -> name.equals(column) || FuzzyNames.match(name, column));
    }

    boolean isId(String column) {
        return id != null && (id.equals(column) || FuzzyNames.match(id, column));
    }
}
