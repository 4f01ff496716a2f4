package kontor.node.transfer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a workbook's XML as other programs do, independently of the export. */
public final class Book {
    private static final String MAIN = " xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    private final List<String> strings = new ArrayList<>();
    private final List<String> formats = new ArrayList<>(List.of("0"));
    private final StringBuilder sheets = new StringBuilder();
    private final Map<String, String> parts = new LinkedHashMap<>();
    private String properties = "";
    private int count;

    /** Adds XML to the workbook's own part, such as its {@code workbookPr}. */
    public Book with(String xml) {
        properties += xml;
        return this;
    }

    /** Returns a cell with a shared string. */
    public String text(String text) {
        return shared("<t xml:space=\"preserve\">" + escaped(text) + "</t>");
    }

    public String shared(String xml) {
        strings.add("<si>" + xml + "</si>");
        return "<c t=\"s\"><v>" + (strings.size() - 1) + "</v></c>";
    }

    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;")
                .replace("\r", "_x000D_");
    }

    /** Returns a cell with a number; the format is a code, or {@code #14} for one that is built in. */
    public String number(Object value, String format) {
        if (!formats.contains(format) || formats.lastIndexOf(format) == 0) {
            formats.add(format);
        }
        return "<c s=\"" + formats.lastIndexOf(format) + "\"><v>" + value + "</v></c>";
    }

    /** Returns a row; each cell is XML, empty, or a text. */
    public String row(String... cells) {
        var row = new StringBuilder("<row>");
        for (var cell : cells) {
            row.append(cell.isEmpty() ? "<c/>" : cell.startsWith("<c ") || cell.startsWith("<c>") ? cell : text(cell));
        }
        return row + "</row>";
    }

    public Book sheet(String name, String... rows) {
        return sheetOf(name, "visible", "<sheetData>" + String.join("", rows) + "</sheetData>");
    }

    public Book sheetOf(String name, String state, String xml) {
        count++;
        sheets.append("<sheet name=\"%s\" state=\"%s\" sheetId=\"%d\" r:id=\"s%3$d\"/>"
                .formatted(escaped(name), state, count));
        return part("xl/worksheets/sheet" + count + ".xml", "<worksheet" + MAIN + ">" + xml + "</worksheet>");
    }

    /** Adds a part, or replaces one. */
    public Book part(String name, String xml) {
        parts.put(name, xml);
        return this;
    }

    public Path write(Path file) throws IOException {
        var all = new LinkedHashMap<String, String>();
        all.put("[Content_Types].xml", """
                <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Default Extension="xml" ContentType="application/xml"/>
                <Override PartName="/xl/workbook.xml"
                  ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/>
                </Types>""");
        all.put("_rels/.rels", relations(relation("w", "officeDocument", "xl/workbook.xml")));
        var related = new StringBuilder(
                relation("t", "sharedStrings", "sharedStrings.xml") + relation("f", "styles", "/xl/styles.xml"));
        for (int i = 1; i <= count; i++) {
            related.append(relation("s" + i, "worksheet", "worksheets/sheet" + i + ".xml"));
        }
        all.put("xl/_rels/workbook.xml.rels", relations(related.toString()));
        all.put(
                "xl/workbook.xml",
                "<workbook%s xmlns:r=\"%s\">%s<sheets>%s</sheets></workbook>"
                        .formatted(MAIN, RELATIONS, properties, sheets));
        all.put("xl/styles.xml", styles());
        all.put("xl/sharedStrings.xml", "<sst" + MAIN + ">" + String.join("", strings) + "</sst>");
        all.putAll(parts);
        return zip(file, all);
    }

    public static Path zip(Path file, Map<String, String> parts) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(1);
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private String styles() {
        var codes = new StringBuilder();
        var cells = new StringBuilder("<xf numFmtId=\"0\"/>");
        for (int i = 1; i < formats.size(); i++) {
            var builtIn = formats.get(i).matches("#[1-9]\\d?");
            cells.append(
                    "<xf numFmtId=\"%s\"/>".formatted(builtIn ? formats.get(i).substring(1) : "" + (163 + i)));
            if (!builtIn) {
                codes.append("<numFmt numFmtId=\"%d\" formatCode=\"%s\"/>".formatted(163 + i, escaped(formats.get(i))));
            }
        }
        return "<styleSheet%s><numFmts>%s</numFmts><cellStyleXfs><xf numFmtId=\"14\"/></cellStyleXfs><cellXfs>%s</cellXfs></styleSheet>"
                .formatted(MAIN, codes, cells);
    }

    private static String relations(String xml) {
        return "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">" + xml
                + "</Relationships>";
    }

    private static String relation(String id, String kind, String target) {
        return "<Relationship Id=\"%s\" Type=\"%s/%s\" Target=\"%s\"/>".formatted(id, RELATIONS, kind, target);
    }
}
