package kontor.node.workbook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.xml.stream.XMLStreamException;
import kontor.node.workbook.SheetReader.Layout;
import kontor.node.workbook.SheetReader.Row;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** An {@code .xlsx} file whose sheets can be read any number of times. It holds nothing open in between. */
public final class Workbook {
    /** Excel allows 65,490 styles, and fewer sheets and formats. */
    private static final int MOST_STYLES = 100_000;

    private static final int MOST_FORMATS = 5_000;
    private static final int LONGEST_NAME = 255;

    private final Path file;
    private final List<Sheet> sheets = new ArrayList<>();
    private final List<NumberFormat> formats = new ArrayList<>();
    private CellValues values = new CellValues(Epoch.FROM_1900, false);
    private @Nullable String strings;

    /**
     * A sheet with cells, as opposed to a chart.
     *
     * @param part the name of its part in the package
     */
    public record Sheet(String name, boolean hidden, String part) {}

    private Workbook(Path file) {
        this.file = file;
    }

    /** Returns whether a file's content is that of a workbook, in this format or in one that {@link #open} names. */
    public static boolean isWorkbook(Path file) throws IOException {
        return Archive.isContainer(file);
    }

    /** Checks a file and lists its sheets. Throws a {@link KontorException} that names the cause if it is unreadable. */
    public static Workbook open(Path file) throws IOException {
        Archive.check(file);
        var workbook = new Workbook(file);
        try (var parts = new Parts(file)) {
            workbook.describe(parts);
        } catch (XMLStreamException e) {
            throw Archive.damaged(file, cause(e));
        }
        return workbook;
    }

    public List<Sheet> sheets() {
        return List.copyOf(sheets);
    }

    /** Returns the sheets in which a cell has a value, a text or a formula. */
    public List<Sheet> sheetsWithValues() throws IOException {
        var found = new ArrayList<Sheet>();
        try (var parts = new Parts(file)) {
            for (var sheet : sheets) {
                try (var xml = parts.xml(sheet.part)) {
                    if (xml.next("v", "is", "f")) {
                        found.add(sheet);
                    }
                } catch (XMLStreamException e) {
                    throw Archive.damaged(file, "sheet '" + sheet.name + "': " + cause(e));
                }
            }
        }
        return found;
    }

    /** Passes the rows that have values to {@code wantsMore}, until it returns false. */
    public Layout read(Sheet sheet, Predicate<Row> wantsMore) throws IOException {
        SheetReader reader = null;
        try (var parts = new Parts(file);
                var xml = parts.xml(sheet.part);
                var texts = strings == null ? null : new SharedStrings(parts.xml(strings))) {
            reader = new SheetReader(xml, texts, formats, values);
            return reader.read(wantsMore);
        } catch (XMLStreamException e) {
            var row = reader == null || reader.number() == 0 ? "" : ", row " + reader.number();
            throw Archive.damaged(file, "sheet '" + sheet.name + "'" + row + ": " + cause(e));
        }
    }

    private static String cause(Exception failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("(?s)^ParseError.*?Message: ", "");
    }

    // --- the parts that describe the others

    private void describe(Parts parts) throws IOException, XMLStreamException {
        var main = parts.main();
        if (main == null) {
            throw Archive.unreadable(file + " is an Office document, but no workbook; import an .xlsx or a CSV file");
        }
        try (var xml = parts.xml(main)) {
            sheets(
                    xml,
                    parts.related(main, "worksheet"),
                    parts.related(main, ".*sheet").keySet());
        }
        for (var styles : parts.related(main, "styles").values()) {
            try (var xml = parts.xml(styles)) {
                styles(xml);
            }
        }
        strings = parts.related(main, "sharedStrings").values().stream()
                .findFirst()
                .orElse(null);
    }

    private void sheets(XmlPart xml, Map<String, String> worksheets, Set<String> ofAnyKind) throws XMLStreamException {
        var epoch = Epoch.FROM_1900;
        var stale = false;
        while (xml.nextInside(0)) {
            switch (xml.name()) {
                case "fileVersion" -> epoch = xml.attribute("appName", "").equals("Calc") ? Epoch.CONTINUOUS : epoch;
                case "workbookPr" -> epoch = xml.isSet("date1904") ? Epoch.FROM_1904 : epoch;
                case "calcPr" -> stale = xml.isSet("fullCalcOnLoad");
                case "sheet" -> {
                    var id = xml.attribute("id", "");
                    // A module of macros is listed as a sheet without a part.
                    if (!id.isEmpty() && !ofAnyKind.contains(id)) {
                        throw new XMLStreamException("sheet '" + brief(xml, "name") + "' is missing");
                    }
                    var part = worksheets.remove(id);
                    if (part != null) {
                        var hidden = !xml.attribute("state", "visible").equals("visible");
                        sheets.add(new Sheet(Escapes.decoded(brief(xml, "name")), hidden, part));
                    }
                }
                default -> {}
            }
        }
        values = new CellValues(epoch, stale);
    }

    private void styles(XmlPart xml) throws XMLStreamException {
        var byId = new HashMap<Integer, NumberFormat>();
        var list = "";
        while (xml.nextInside(0)) {
            list = xml.depth() == 2 ? xml.name() : list;
            if (list.equals("numFmts") && xml.name().equals("numFmt")) {
                byId.put(xml.number("numFmtId", 0), NumberFormat.of(brief(xml, "formatCode")));
            } else if (list.equals("cellXfs") && xml.name().equals("xf")) {
                formats.add(byId.computeIfAbsent(xml.number("numFmtId", 0), NumberFormat::builtIn));
            }
            if (formats.size() > MOST_STYLES || byId.size() > MOST_FORMATS) {
                throw Archive.tooLarge(
                        file + " has more than " + MOST_STYLES + " styles or " + MOST_FORMATS + " formats of numbers");
            }
        }
    }

    private static String brief(XmlPart xml, String attribute) throws XMLStreamException {
        var text = xml.attribute(attribute, "");
        if (text.length() > LONGEST_NAME) {
            throw new XMLStreamException("a " + attribute + " has more than " + LONGEST_NAME + " characters");
        }
        return text;
    }
}
