package kontor.node.cli.whatif;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;

/** A report as sentences, plots and tables, for the terminal and for a page. */
public final class Sheet {
    final String title;
    final List<Part> parts = new ArrayList<>();

    sealed interface Part {}

    record Sentence(String text) implements Part {}

    /** A bar for each day. Only a page has it. */
    record Plot(String title, Map<String, BigDecimal> days) implements Part {}

    /** A table; the terminal shows its first {@code printed} rows. */
    record Table(String title, List<String> heads, List<List<String>> rows, int printed) implements Part {}

    Sheet(String title) {
        this.title = title;
    }

    void say(String text) {
        parts.add(new Sentence(text));
    }

    void plot(String name, Map<String, BigDecimal> days) {
        if (days.values().stream().anyMatch(value -> value.signum() != 0)) {
            parts.add(new Plot(name, days));
        }
    }

    void table(String name, List<String> heads, Stream<List<String>> rows, int printed) {
        var all = rows.toList();
        if (!all.isEmpty()) {
            parts.add(new Table(name, heads, all, printed));
        }
    }

    /** Returns a number with all its digits, and commas between the thousands. */
    static String amount(BigDecimal number) {
        return String.format(Locale.ROOT, "%,." + Math.max(0, number.scale()) + "f", number);
    }

    /** Prints the sentences and the tables. */
    public void print(PrintWriter out) {
        out.println(Text.plain(title));
        for (var part : parts) {
            if (part instanceof Sentence(var text)) {
                out.println(Text.plain(text));
            } else if (part instanceof Table table) {
                print(table, out);
            }
        }
        out.flush();
    }

    private static void print(Table table, PrintWriter out) {
        out.println();
        out.println(Text.plain(table.title()));
        var text = new TextTable(table.heads().stream()
                        .map(head -> head.toUpperCase(Locale.ROOT))
                        .toList())
                .neverTruncate("RULE");
        table.rows().stream()
                .limit(table.printed())
                .forEach(row -> text.row(row.stream().map(Text::plain).toList()));
        text.print(out, Screen.width());
        if (table.rows().size() > table.printed()) {
            out.println("--html and --json have more");
        }
    }
}
