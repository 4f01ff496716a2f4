package kontor.node.cli.whatif;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.Names;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.node.cli.terminal.Text;
import kontor.node.transfer.CsvExport;
import kontor.node.transfer.NounFields;
import kontor.node.whatif.Correction;

/**
 * Writes the rows that a backtest would correct, for {@code kontor import}. An import takes one noun, so the noun with most rows gets the file, and each
 * other one a file beside it. Rows with a caveat are kept apart.
 */
public final class CorrectionFiles {
    private CorrectionFiles() {}

    /** Writes the files, and returns the lines that tell of them. */
    public static List<String> write(Path file, List<Correction> rows) {
        var lines = new ArrayList<String>();
        var nouns = rows.stream()
                .collect(Collectors.groupingBy(row -> row.noun().name(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(some -> -some.size()))
                .toList();
        ReportFiles.write(file, "");
        for (int place = 0; place < nouns.size(); place++) {
            var own = nouns.get(place);
            var noun = own.getFirst().noun();
            var target = place == 0 ? file : beside(file, noun.name());
            var existing = own.stream()
                    .filter(row -> row.values() != null)
                    .collect(Collectors.groupingBy(Correction::caveat, TreeMap::new, Collectors.toList()));
            existing.forEach((caveat, some) -> {
                switch (caveat) {
                    case NONE -> write(target, some, "", lines);
                    case CHANGED -> write(beside(target, "changed"), some, " that others have changed since", lines);
                    case ASSUMED -> write(beside(target, "assumed"), some, " with values that may be made up", lines);
                }
            });
            writeSurplus(target, own, false, lines);
            writeSurplus(beside(target, "assumed"), own, true, lines);
        }
        return lines.isEmpty() ? List.of(file + " is empty: none of the compared rows differs") : lines;
    }

    private static void writeSurplus(Path target, List<Correction> rows, boolean areAssumed, List<String> lines) {
        var ids = rows.stream()
                .filter(row -> row.values() == null && (row.caveat() == Correction.Caveat.ASSUMED) == areAssumed)
                .map(Correction::id)
                .toList();
        if (!ids.isEmpty()) {
            var list = target.resolveSibling(beside(target, "surplus").getFileName() + ".txt");
            ReportFiles.write(list, String.join("\n", ids) + "\n");
            lines.add(list + " has the ids of " + Text.count(ids.size(), "row") + " of "
                    + rows.getFirst().noun().name()
                    + (areAssumed ? " that would not exist if the assumed answers were true" : " that would not exist")
                    + "; an import deletes nothing");
        }
    }

    private static Path beside(Path file, String word) {
        var name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return file.resolveSibling(
                dot <= 0 ? name + "." + word : name.substring(0, dot) + "." + word + name.substring(dot));
    }

    private static void write(Path file, List<Correction> rows, String remark, List<String> lines) {
        var noun = rows.getFirst().noun();
        var fields = new HashSet<>(Set.of("id"));
        rows.forEach(row -> fields.addAll(row.fields()));
        var states = rows.stream()
                .map(row -> Objects.requireNonNull(row.values())
                        .deepCopy()
                        .retain(fields)
                        .put(Names.VERSION, row.version()))
                .toList();
        var isCsv = file.toString().toLowerCase(Locale.ROOT).endsWith(".csv");
        ReportFiles.write(
                file,
                isCsv
                        ? csv(noun, fields, states)
                        : states.stream().map(state -> Json.text(state) + "\n").collect(Collectors.joining()));
        lines.add(file + " has " + Text.count(rows.size(), "row") + remark + "; check it, then: ./kontor import "
                + noun.name() + " " + file + " --dry-run");
    }

    private static String csv(NounModel noun, Set<String> fields, List<ObjectNode> states) {
        var text = new StringWriter();
        var columns = new ArrayList<>(noun.shape().fields());
        columns.removeIf(field -> !fields.contains(field.name()));
        columns.add(Shape.FieldShape.plain(Names.VERSION, new Shape.Whole(64), true));
        var shape = new Shape.Struct(noun.shape().type(), columns, false);
        try (var export = CsvExport.to(text, new NounFields(noun.name(), shape), CsvExport.Form.USUAL)) {
            states.forEach(export::write);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
