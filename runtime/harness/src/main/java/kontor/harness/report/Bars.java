package kontor.harness.report;

import java.util.List;
import java.util.function.Predicate;

/** A comparison as SVG: a bar from zero to each contender's median, and a line over its rounds. */
public final class Bars {
    private static final int MARGIN = 20;
    private static final int LEFT = 200;
    private static final int RIGHT = 650;
    private static final int TOP = 46;
    private static final int PITCH = 28;
    private static final int THICKNESS = 20;
    private static final String GREY = "#b4b4b4";

    private Bars() {}

    /** The document. The bars of the contenders that are {@code highlighted} are coloured, and the others are grey. */
    public static String svg(String title, List<Row> rows, Figure figure, Predicate<String> highlighted) {
        var measured =
                rows.stream().filter(row -> Double.isFinite(row.median(figure))).toList();
        double most = measured.stream()
                .flatMapToDouble(row -> row.values(figure))
                .max()
                .orElse(0);
        double scale = most > 0 ? (RIGHT - LEFT) / most : 0;
        var svg = new StringBuilder(Svg.begin(TOP + PITCH * measured.size() + MARGIN / 2, MARGIN, title));
        double middle = TOP + PITCH / 2.0;
        for (var row : measured) {
            var rounds = row.values(figure).summaryStatistics();
            double end = LEFT + rounds.getMax() * scale;
            var colour = highlighted.test(row.contender()) ? Svg.COLOURS.getFirst() : GREY;
            svg.append(Svg.text(LEFT - 8, middle + 4, "text-anchor='end'", row.contender()));
            svg.append(Svg.box(LEFT, middle - THICKNESS / 2.0, row.median(figure) * scale, THICKNESS, colour));
            svg.append(Svg.line(LEFT + rounds.getMin() * scale, middle, end, middle, "#222"));
            svg.append(Svg.text(end + 8, middle + 4, "", Text.number(row.median(figure))));
            middle += PITCH;
        }
        return svg.append(Svg.END).toString();
    }
}
