package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.sdk.KontorException;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table in any dialect comes back with its values, or with a refusal that names the line; never with other values. */
class RandomTablesTest {
    private static final int SEEDS = 200;

    @TempDir
    private Path folder = Path.of("");

    private record Case(long seed, SplittableRandom random, RandomTable table, CsvDialect dialect) {
        static Case of(long seed) {
            var random = new SplittableRandom(seed);
            var table = RandomTable.next(random);
            return new Case(seed, random, table, CsvDialect.next(random, table));
        }

        byte[] bytes() {
            return dialect.text(table).getBytes(dialect.charset());
        }

        @Override
        public String toString() {
            return "seed " + seed + ", " + dialect + "\n" + dialect.text(table);
        }
    }

    private static Seeds seeds() {
        return Seeds.from(1, SEEDS, 2052816815, 302045285, 163642517, 286647759, 1836771207);
    }

    private ImportFile open(byte[] bytes, ImportOptions options) throws IOException {
        return ImportFile.open(
                Files.write(folder.resolve("a.csv"), bytes), Patients.fields(), options, Questions.NOBODY);
    }

    private @Nullable ImportFile openOrRefusedWithALine(Case one, byte[] bytes, ImportOptions options)
            throws IOException {
        try {
            return open(bytes, options);
        } catch (Unclear | KontorException refusal) {
            assertThat(refusal).as("%s", one).hasMessageMatching("(?s).*line \\d+.*");
            return null;
        }
    }

    @Test
    @Seeded
    void withAllOptionsEveryRowComesBack() {
        seeds().forEach(seed -> {
            var one = Case.of(seed);
            var outcome = one.table.compare(open(one.bytes(), one.dialect.allOptions()));
            assertThat(outcome.wrong()).as("%s", one).isEmpty();
            assertThat(outcome.missing())
                    .as("%s refused %s", one, outcome.refused())
                    .isEmpty();
        });
    }

    @Test
    @Seeded
    void withoutOptionsNoRowComesWithOtherValuesOrVanishes() {
        var whole = new AtomicInteger();
        seeds().forEach(seed -> {
            var one = Case.of(seed);
            var file = openOrRefusedWithALine(one, one.bytes(), one.dialect.fewestOptions());
            if (file != null) {
                var outcome = one.table.compare(file);
                // A few letters can be right in two encodings, and then the result says which one was taken.
                if (!isNotedGuess(one, file)) {
                    assertThat(outcome.wrong())
                            .as("%s read as %s", one, file.told())
                            .isEmpty();
                }
                assertThat(outcome.refused())
                        .as("%s", one)
                        .hasSizeGreaterThanOrEqualTo(outcome.missing().size());
                whole.addAndGet(outcome.refused().isEmpty() ? 1 : 0);
            }
        });
        if (Seeds.areFixed()) {
            assertThat(whole).as("files that need no question").hasValueGreaterThan(seeds().count() / 3);
        }
    }

    private static boolean isNotedGuess(Case one, ImportFile file) {
        var names = one.table.lines().stream()
                .filter(RandomTable.Line::isData)
                .map(line -> String.valueOf(line.cells().get(1)))
                .flatMap(name -> name.chars().filter(letter -> letter > 127).boxed())
                .distinct();
        return one.table.language() != RandomTable.Language.GERMAN
                && one.table.language() != RandomTable.Language.WESTERN
                && names.count() <= 3
                && file.notes().stream().anyMatch(note -> note.kind() == Note.Kind.ENCODING);
    }

    @Test
    @Seeded
    void aFileThatIsCutOffGivesNoOtherValuesWithoutAWord() {
        seeds().forEach(seed -> {
            var one = Case.of(seed);
            var bytes = one.bytes();
            var cut = Arrays.copyOf(bytes, bytes.length - one.random.nextInt(1, 40));
            var file = openOrRefusedWithALine(one, cut, one.dialect.allOptions());
            var wrong = file == null ? null : one.table.compare(file).wrong();
            // Only the last cell can be cut off unnoticed, since many programs end the last line without a line end.
            if (file != null && wrong != null && !wrong.isEmpty()) {
                assertThat(wrong).as("%s cut to %d bytes", one, cut.length).hasSize(1);
                assertThat(file.notes())
                        .as("%s cut to %d bytes: %s", one, cut.length, wrong)
                        .anyMatch(note ->
                                note.text().startsWith(wrong.getFirst().split(" came", 2)[0] + " has no line end"));
            }
        });
    }
}
