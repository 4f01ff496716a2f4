package kontor.node.cli.whatif;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.text.Html;

/** Writes a sheet as one page that needs no script and no other file. */
public final class HtmlPage {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 150;
    private static final int LABELS = 7;
    private static final int WIDEST_BAR = 40;
    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
            body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
            h1 { font-size: 1.4rem } h2 { font-size: 1.05rem; margin: 2rem 0 .4rem } p { margin: .3rem 0 }
            div { overflow-x: auto } table { border-collapse: collapse; width: 100% }
            th, td { text-align: left; vertical-align: top; padding: .25rem .8rem .25rem 0; border-bottom: 1px solid #8884 }
            .number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap } .long { overflow-wrap: anywhere }
            svg { width: 100% } text { fill: currentColor; font-size: 12px } line { stroke: #888 }
            rect { fill: light-dark(#2563c9, #7aa7f5) } rect.below { fill: light-dark(#c2410c, #f59e6b) }
            </style>
            """;

    private final StringBuilder html = new StringBuilder(HEAD);

    private HtmlPage() {}

    public static String of(Sheet sheet) {
        var page = new HtmlPage();
        page.element("title", sheet.title).element("h1", sheet.title);
        for (var part : sheet.parts) {
            switch (part) {
                case Sheet.Sentence(var text) -> page.element("p", text);
                case Sheet.Plot plot -> page.element("h2", plot.title()).plot(plot);
                case Sheet.Table table -> page.element("h2", table.title()).table(table);
            }
        }
        return page.html.append("</html>\n").toString();
    }

    private HtmlPage element(String name, String text) {
        return element(name, "", text);
    }

    private HtmlPage element(String name, String attributes, String text) {
        html.append("<%s%s>%s</%s>\n".formatted(name, attributes, Html.escape(text), name));
        return this;
    }

    private void table(Sheet.Table table) {
        var styles = IntStream.range(0, table.heads().size())
                .mapToObj(column -> style(table, column))
                .toList();
        html.append("<div><table>\n");
        row("th", table.heads(), styles);
        table.rows().forEach(row -> row("td", row, styles));
        html.append("</table></div>\n");
    }

    private static String style(Sheet.Table table, int column) {
        if (table.rows().stream().allMatch(row -> row.get(column).matches("-?[\\d,.]*"))) {
            return " class=\"number\"";
        }
        return table.rows().stream().anyMatch(row -> row.get(column).length() > 50) ? " class=\"long\"" : "";
    }

    private void row(String cell, List<String> texts, List<String> styles) {
        html.append("<tr>");
        IntStream.range(0, texts.size()).forEach(column -> element(cell, styles.get(column), texts.get(column)));
        html.append("</tr>\n");
    }

    private void plot(Sheet.Plot plot) {
        var high = Collections.max(plot.days().values()).max(BigDecimal.ZERO);
        var low = Collections.min(plot.days().values()).min(BigDecimal.ZERO);
        double scale = HEIGHT / high.subtract(low).doubleValue();
        double zero = high.doubleValue() * scale;
        html.append(String.format(
                Locale.ROOT,
                "<svg viewBox=\"-90 -10 %d %d\" role=\"img\" aria-label=\"%s\">\n",
                WIDTH + 130,
                HEIGHT + 40,
                Html.escape(plot.title())));
        element("text", " x=\"-8\" y=\"4\" text-anchor=\"end\"", Sheet.amount(high));
        element(
                "text",
                String.format(Locale.ROOT, " x=\"-8\" y=\"%d\" text-anchor=\"end\"", HEIGHT + 4),
                Sheet.amount(low));
        html.append(String.format(Locale.ROOT, "<line x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\"/>\n", WIDTH, zero, zero));
        double step = (double) WIDTH / plot.days().size();
        int place = 0;
        for (var day : plot.days().entrySet()) {
            double middle = (place + 0.5) * step;
            bar(
                    day,
                    middle,
                    Math.min(WIDEST_BAR, step * 0.8),
                    zero,
                    day.getValue().doubleValue() * scale);
            if (place++ % Math.ceilDiv(plot.days().size(), LABELS) == 0) {
                element(
                        "text",
                        String.format(Locale.ROOT, " x=\"%.1f\" y=\"%d\" text-anchor=\"middle\"", middle, HEIGHT + 22),
                        day.getKey());
            }
        }
        html.append("</svg>\n");
    }

    private void bar(Map.Entry<String, BigDecimal> day, double middle, double width, double zero, double height) {
        if (height != 0) {
            html.append(String.format(
                    Locale.ROOT,
                    "<rect%s x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\">",
                    height < 0 ? " class=\"below\"" : "",
                    middle - width / 2,
                    zero - Math.max(0, height),
                    width,
                    Math.max(1, Math.abs(height))));
            element("title", day.getKey() + ": " + Sheet.amount(day.getValue()));
            html.append("</rect>\n");
        }
    }
}
