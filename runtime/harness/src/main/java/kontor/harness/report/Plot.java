package kontor.harness.report;

import static kontor.harness.report.Svg.dot;
import static kontor.harness.report.Svg.line;
import static kontor.harness.report.Svg.round;
import static kontor.harness.report.Svg.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A curve as SVG: sizes on a logarithmic axis or time on a linear one, a line of medians for each contender, and a bar over its rounds. */
public final class Plot {
    private static final int HEIGHT = 380;
    private static final int LEFT = 70;
    private static final int RIGHT = 560;
    private static final int TOP = 50;
    private static final int BOTTOM = 320;
    private static final int INSET = 20;
    private static final int GRID_LINES = 5;
    private static final int MOST_LABELS = 10;

    private final String title;
    private final String axis;
    private final Figure figure;
    private final boolean isLinear;
    private final Map<String, List<Point>> lines = new LinkedHashMap<>();

    private record Point(long size, double median, double least, double most) {}

    /** A plot of a figure over the sizes that {@code axis} names. */
    public Plot(String title, String axis, Figure figure) {
        this(title, axis, figure, false);
    }

    /** A plot of a figure over seconds, on a linear axis. */
    public static Plot overTime(String title, Figure figure) {
        return new Plot(title, "seconds", figure, true);
    }

    private Plot(String title, String axis, Figure figure, boolean isLinear) {
        this.isLinear = isLinear;
        this.title = title;
        this.axis = axis;
        this.figure = figure;
    }

    /** Adds the rows that were measured at a size, which is larger than those before. */
    public void add(long size, List<Row> rows) {
        rows.forEach(row -> add(size, row.contender(), row));
    }

    /** Adds one such row to the line with a name. */
    public void add(long size, String line, Row row) {
        var all = row.values(figure).summaryStatistics();
        if (all.getCount() > 0) {
            lines.computeIfAbsent(line, _ -> new ArrayList<>())
                    .add(new Point(size, row.median(figure), all.getMin(), all.getMax()));
        }
    }

    /** The document. */
    public String svg() {
        var points = lines.values().stream().flatMap(List::stream).toList();
        var sizes = points.stream().map(Point::size).distinct().sorted().toList();
        double most = points.stream().mapToDouble(Point::most).max().orElse(0);
        double step = step(most);
        int steps = Math.max(1, (int) Math.ceil(most / step));
        var scale = new Scale(sizes, step * steps, isLinear);
        var svg = new StringBuilder(Svg.begin(HEIGHT, LEFT, title));
        svg.append(text((LEFT + RIGHT) / 2.0, BOTTOM + 45, "text-anchor='middle'", axis));
        for (int i = 0; i <= steps; i++) {
            double y = scale.y(i * step);
            svg.append(line(LEFT, y, RIGHT, y, i == 0 ? "#222" : "#ddd"));
            svg.append(text(LEFT - 8, y + 4, "text-anchor='end'", Text.number(i * step)));
        }
        int every = Math.ceilDiv(sizes.size(), MOST_LABELS);
        for (int i = every - 1; i >= 0 && i < sizes.size(); i += every) {
            long size = sizes.get(i);
            svg.append(line(scale.x(size), BOTTOM, scale.x(size), BOTTOM + 5, "#222"));
            svg.append(text(scale.x(size), BOTTOM + 20, "text-anchor='middle'", Text.count(size)));
        }
        int index = 0;
        for (var line : lines.entrySet()) {
            svg.append(curve(line.getKey(), line.getValue(), index++, scale));
        }
        return svg.append(Svg.END).toString();
    }

    private record Scale(List<Long> sizes, double top, boolean isLinear) {
        double x(long size) {
            double span = Math.log((double) sizes.getLast() / sizes.getFirst());
            double part = isLinear
                    ? (double) size / sizes.getLast()
                    : span == 0 ? 0.5 : Math.log((double) size / sizes.getFirst()) / span;
            return LEFT + INSET + part * (RIGHT - LEFT - 2 * INSET);
        }

        double y(double value) {
            return BOTTOM - value / top * (BOTTOM - TOP);
        }
    }

    /** The distance of grid lines: 1, 2 or 5 times a power of ten. */
    static double step(double most) {
        double least = most > 0 ? most / GRID_LINES : 1;
        double power = Math.pow(10, Math.floor(Math.log10(least)));
        double factor = least / power;
        return power * (factor <= 1 ? 1 : factor <= 2 ? 2 : factor <= 5 ? 5 : 10);
    }

    private static String curve(String name, List<Point> points, int index, Scale scale) {
        var colour = Svg.COLOURS.get(index % Svg.COLOURS.size());
        var corners = points.stream()
                .map(point -> round(scale.x(point.size)) + "," + round(scale.y(point.median)))
                .collect(Collectors.joining(" "));
        var svg = new StringBuilder(
                "<polyline points='" + corners + "' fill='none' stroke='" + colour + "' stroke-width='2'/>\n");
        for (var point : points) {
            double x = scale.x(point.size);
            svg.append(line(x, scale.y(point.least), x, scale.y(point.most), colour));
            svg.append(dot(x, scale.y(point.median), colour));
        }
        int y = TOP + 22 * index;
        return svg + dot(RIGHT + 20, y, colour) + text(RIGHT + 32, y + 4, "", name);
    }
}
