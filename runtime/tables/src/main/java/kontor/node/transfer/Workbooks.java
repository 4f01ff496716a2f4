package kontor.node.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import kontor.node.workbook.Workbook;
import kontor.node.workbook.Workbook.Sheet;
import org.jspecify.annotations.Nullable;

/** Recognizes a workbook by its content, whatever its name, and chooses the sheet to import. */
final class Workbooks {
    private Workbooks() {}

    /**
     * Returns the table of a workbook, or null if the file is none.
     *
     * @param known tests whether a column name is recognized
     */
    static @Nullable Table table(Path file, ImportOptions options, Predicate<String> known, Questions questions)
            throws IOException {
        var named = options.sheet();
        if (!Workbook.isWorkbook(file)) {
            if (named != null) {
                throw new Unclear("--sheet applies only to a workbook, and " + file + " is none");
            }
            return null;
        }
        var workbook = Workbook.open(file);
        if (options.encoding() != null || options.separator() != null) {
            throw new Unclear((options.encoding() == null ? "--separator" : "--encoding")
                    + " applies only to a text file, and " + file + " is a workbook; leave it out");
        }
        if (named != null) {
            return SheetTable.of(workbook, named(file, workbook.sheets(), named), List.of(), options, known);
        }
        var others = new ArrayList<>(workbook.sheetsWithValues());
        var chosen = chosen(file, others, questions);
        others.remove(chosen);
        return SheetTable.of(workbook, chosen, others, options, known);
    }

    // Spreadsheets allow no two names that differ only in case.
    private static Sheet named(Path file, List<Sheet> sheets, String name) {
        return sheets.stream()
                .filter(sheet -> sheet.name().equals(name))
                .findFirst()
                .or(() -> sheets.stream()
                        .filter(sheet -> sheet.name().strip().equalsIgnoreCase(name.strip()))
                        .findFirst())
                .orElseThrow(() -> new Unclear(
                        "--sheet '" + name + "': " + file + " has no such sheet; its sheets are " + listed(sheets)));
    }

    private static Sheet chosen(Path file, List<Sheet> sheets, Questions questions) {
        if (sheets.isEmpty()) {
            throw new Unclear(file + " is empty");
        }
        var visible = sheets.stream().filter(sheet -> !sheet.hidden()).toList();
        if (visible.size() == 1) {
            return visible.getFirst();
        }
        return sheets.get(questions.choose(
                file + " has the sheets " + listed(sheets),
                sheets.stream().map(Workbooks::label).toList(),
                "say which to import, as in --sheet '"
                        + (visible.isEmpty() ? sheets : visible).getFirst().name() + "'"));
    }

    static String listed(List<Sheet> sheets) {
        return String.join(", ", sheets.stream().map(Workbooks::label).toList());
    }

    private static String label(Sheet sheet) {
        return "'" + sheet.name() + "'" + (sheet.hidden() ? " (hidden)" : "");
    }
}
