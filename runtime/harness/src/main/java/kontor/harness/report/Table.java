package kontor.harness.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.model.Json;

/** The figures of a workload. The first contender of each case is compared with the others. */
public final class Table {
    private static final List<Figure> COMPARED = List.of(
            Figure.READY,
            Figure.RATE,
            Figure.DONE_RATE,
            Figure.P50,
            Figure.P99,
            Figure.CPU,
            Figure.LIMIT,
            Figure.CAPACITY,
            Figure.STORED);

    private final String workload;
    private final List<Row> rows = new ArrayList<>();

    /** An empty one. */
    public Table(String workload) {
        this.workload = workload;
    }

    /** The name of its workload. */
    public String workload() {
        return workload;
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Adds a round. */
    public void add(String label, String contender, Sample round) {
        if (row(label, contender).isEmpty()) {
            rows.add(new Row(label, contender, new ArrayList<>()));
        }
        row(label, contender).orElseThrow().rounds().add(round);
    }

    private Optional<Row> row(String label, String contender) {
        return rows(label).stream()
                .filter(row -> row.contender().equals(contender))
                .findFirst();
    }

    /** The rows of a case. */
    public List<Row> rows(String label) {
        return rows.stream().filter(row -> row.label().equals(label)).toList();
    }

    private List<Row> rows() {
        return rows.stream()
                .map(Row::label)
                .distinct()
                .flatMap(label -> rows(label).stream())
                .toList();
    }

    private Row first(Row row) {
        return rows(row.label()).getFirst();
    }

    /** The medians as a Markdown table, and the ratios as another. */
    String markdown() {
        var figures = present(Stream.of(Figure.values()));
        var medians = new ArrayList<List<String>>();
        medians.add(line(workload, "contender", figures.stream().map(figure -> figure.heading)));
        var compared = present(COMPARED.stream());
        var ratios = new ArrayList<List<String>>();
        ratios.add(line(workload, "ratio", compared.stream().map(figure -> figure.heading)));
        for (var row : rows()) {
            medians.add(line(row.label(), row.contender(), figures.stream().map(figure -> cell(row, figure))));
            var first = first(row);
            if (!first.contender().equals(row.contender())) {
                var cells = compared.stream().map(figure -> Text.number(first.ratio(row, figure)));
                ratios.add(line(row.label(), first.contender() + " / " + row.contender(), cells));
            }
        }
        return Text.table(medians, 2) + (ratios.size() > 1 ? "\n" + Text.table(ratios, 2) : "");
    }

    private List<Figure> present(Stream<Figure> figures) {
        return figures.filter(figure -> rows.stream()
                        .flatMapToDouble(row -> row.values(figure))
                        .anyMatch(value -> figure != Figure.FAILED || value > 0))
                .toList();
    }

    private static List<String> line(String label, String contender, Stream<String> cells) {
        return Stream.concat(Stream.of(label, contender), cells).toList();
    }

    private static String cell(Row row, Figure figure) {
        var all = row.values(figure).summaryStatistics();
        if (figure == Figure.FAILED) {
            // A median would hide the one round that went wrong.
            return all.getCount() == 0 ? "" : Text.count((long) all.getSum());
        }
        var median = Text.number(row.median(figure));
        return figure == Figure.RATE && all.getCount() > 1
                ? median + " (" + Text.number(all.getMin()) + "-" + Text.number(all.getMax()) + ")"
                : median;
    }

    /** One object for each row. */
    List<ObjectNode> json() {
        return rows().stream().map(this::json).toList();
    }

    private ObjectNode json(Row row) {
        var json = Json.object().put("kind", "figures").put("workload", workload);
        json.put("case", row.label()).put("contender", row.contender());
        var medians = json.putObject("median");
        var rounds = json.putObject("rounds");
        var first = first(row);
        for (var figure : Figure.values()) {
            if (Double.isFinite(row.median(figure))) {
                medians.put(figure.key, row.median(figure));
                var values = rounds.putArray(figure.key);
                row.values(figure).forEach(values::add);
            }
            double ratio = first.ratio(row, figure);
            if (!first.contender().equals(row.contender()) && COMPARED.contains(figure) && Double.isFinite(ratio)) {
                json.withObjectProperty("ratio").put("of", first.contender()).put(figure.key, ratio);
            }
        }
        return json;
    }
}
