package kontor.node.transfer;

import static kontor.node.transfer.RandomTable.any;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table in a workbook of any making comes back with its values, or with a refusal that names the row. */
class RandomWorkbooksTest {
    private static final int SEEDS = 100;

    private static final List<String> FAULTS =
            List.of("<c t=\"e\"><v>#REF!</v></c>", "<c><f>A1</f></c>", "<c><v>1.23456789012345E+18</v></c>");

    @TempDir
    private Path folder = Path.of("");

    /** Writes a table in one of the ways in which programs store its cells. */
    private static final class Dialect {
        private final Book book = new Book();
        private final SplittableRandom random;
        private final boolean from1904;
        private final String dates;
        private final String amounts;
        private final String margin;

        Dialect(SplittableRandom random) {
            this.random = random;
            from1904 = random.nextBoolean();
            dates = any(random, List.of("#14", "#22", "dd\\.mm\\.yy", "[$-409]mmmm\\ d\\,\\ yyyy;@"));
            amounts = any(random, List.of("General", "#4", "#44", "0", "#,##0.00\\ [$€-407];[Red]\\-#,##0.00"));
            margin = "<c/>".repeat(random.nextInt(3));
        }

        /** Returns the book; the data row with this index, if any, has a cell without a value. */
        Book of(RandomTable table, int faulty) {
            var rows = new ArrayList<String>();
            if (table.title() != null) {
                rows.add(row(List.of(table.title())));
            }
            rows.add(row(RandomTable.HEADER));
            for (int i = 0; i < table.lines().size(); i++) {
                var cells = new ArrayList<String>();
                table.lines().get(i).cells().forEach(value -> cells.add(cell(value)));
                if (!table.lines().get(i).isData() && cells.size() > 1 && (faulty >= 0 || random.nextBoolean())) {
                    cells.add(sum(cells.removeLast(), cells.size()));
                }
                if (i == faulty) {
                    cells.set(random.nextInt(1, cells.size()), any(random, FAULTS));
                }
                rows.add((random.nextInt(10) == 0 ? "<row/>" : "") + row(cells));
            }
            return book.with("<workbookPr date1904=\"" + from1904 + "\"/>").sheet("Data", rows.toArray(String[]::new));
        }

        private String sum(String cell, int column) {
            var letter = (char) ('A' + column + margin.length() / "<c/>".length());
            return cell.replaceFirst("(<f>A1</f>)?<v>", "<f>SUM(%1$c2:%1$c3)</f><v>".formatted(letter));
        }

        private String row(List<String> cells) {
            var start = random.nextInt(10) == 0 ? "<row hidden=\"1\">" : "<row>";
            return book.row(cells.toArray(String[]::new)).replace("<row>", start + margin);
        }

        private String cell(@Nullable Object value) {
            return switch (value) {
                case null -> "";
                case Boolean truth -> "<c t=\"b\"><v>" + (truth ? 1 : 0) + "</v></c>";
                case LocalDate day -> {
                    var epoch = from1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
                    yield book.number(ChronoUnit.DAYS.between(epoch, day), dates);
                }
                case BigDecimal amount -> {
                    var binary = new BigDecimal(amount.doubleValue(), new MathContext(17));
                    yield book.number(binary, amounts).replace("<v>", random.nextBoolean() ? "<v>" : "<f>A1</f><v>");
                }
                case Long whole -> book.number(whole, any(random, List.of("General", "#3", "#11")));
                default -> text(value.toString());
            };
        }

        private String text(String text) {
            if (text.matches("\\d+") && random.nextBoolean()) {
                return book.number(Long.parseLong(text), "0".repeat(text.length()));
            }
            var runs = "<r><t>%s</t></r><r><t xml:space=\"preserve\">%s</t></r>"
                    .formatted(Book.escaped(text.substring(0, 1)), Book.escaped(text.substring(1)));
            return switch (random.nextInt(4)) {
                case 0 -> book.shared(runs);
                case 1 -> "<c t=\"inlineStr\"><is>" + runs + "</is></c>";
                case 2 -> "<c t=\"str\"><f>A1</f><v>" + Book.escaped(text) + "</v></c>";
                default -> book.text(text);
            };
        }
    }

    private RandomTable.Outcome outcome(RandomTable table, SplittableRandom random, int faulty) throws IOException {
        var file = new Dialect(random).of(table, faulty).write(folder.resolve("a.xlsx"));
        return table.compare(ImportFile.open(file, Patients.fields(), ImportOptions.NONE, Questions.NOBODY));
    }

    @Test
    @Seeded
    void withoutAnyOptionEveryRowComesBack() {
        Seeds.from(1, SEEDS).forEach(seed -> {
            var random = new SplittableRandom(seed);
            var outcome = outcome(RandomTable.next(random), random, -1);
            assertThat(outcome.wrong()).as("seed %d", seed).isEmpty();
            assertThat(outcome.missing())
                    .as("seed %d: %s", seed, outcome.refused())
                    .isEmpty();
        });
    }

    @Test
    @Seeded
    void aCellWithoutAValueCostsOnlyItsRow() {
        Seeds.from(1, SEEDS).forEach(seed -> {
            var random = new SplittableRandom(seed);
            var table = RandomTable.next(random);
            var line = any(
                    random,
                    table.lines().stream().filter(RandomTable.Line::isData).toList());
            var outcome = outcome(table, random, table.lines().indexOf(line));
            assertThat(outcome.wrong()).as("seed %d", seed).isEmpty();
            assertThat(outcome.missing()).as("seed %d", seed).containsExactly(line.id());
            assertThat(outcome.refused())
                    .as("seed %d", seed)
                    .anyMatch(refusal -> refusal.matches("sheet 'Data', row (\\d+): \\S+ \\([A-Z]\\1\\): .+"));
        });
    }
}
