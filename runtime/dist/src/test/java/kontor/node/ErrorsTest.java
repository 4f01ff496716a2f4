package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.sdk.spi.Code;
import org.junit.jupiter.api.Test;

/** Every code that the runtime can show is a constant of {@link Code}, and {@code docs/errors.md} says what it does. */
class ErrorsTest {
    private static final Pattern CODE = Pattern.compile("KON-\\d{4}");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (KON-\\d{4}) \\|");
    private static final Pattern RANGE = Pattern.compile("^\\| KON-\\d+x");
    private static final Pattern LITERAL = Pattern.compile("\"KON-");
    /** Programs may use these as constant expressions. */
    private static final Pattern PUBLISHED = Pattern.compile("String (DISK_FULL|RUN_ENDED|RUN_FAILED|CODE) = ");

    private static final Map<String, Code> CODES =
            Arrays.stream(Code.values()).collect(Collectors.toMap(Code::id, code -> code));

    @Test
    void everyCodeIsInTheList() throws IOException {
        var used = new TreeSet<>(CODES.keySet());
        for (var file : sources()) {
            collect(Files.readString(file), used);
        }
        var listed = ROW.matcher(Files.readString(root().resolve("docs/errors.md")))
                .results()
                .map(row -> row.group(1))
                .toList();
        assertThat(listed)
                .as("codes in docs/errors.md")
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void theRuntimeNamesNoCodeByItsText() throws IOException {
        var found = new ArrayList<String>();
        for (var file : sources()) {
            // The processor is compiled before the sdk.
            if (!file.endsWith("Code.java") && !file.startsWith(root().resolve("runtime/vocabulary"))) {
                Files.readAllLines(file).stream()
                        .filter(line -> LITERAL.matcher(line).find()
                                && !PUBLISHED.matcher(line).find())
                        .forEach(line -> found.add(file.getFileName() + ": " + line.strip()));
            }
        }
        assertThat(found).as("codes as texts: use a constant of Code").isEmpty();
    }

    @Test
    void theColumnsOfStatusAndFateComeFromTheCodes() throws IOException {
        var written = Files.readAllLines(root().resolve("docs/errors.md"));
        var generated = new ArrayList<String>();
        List<String> columns = List.of();
        for (var line : written) {
            columns = line.startsWith("| Code |") ? cells(line) : columns;
            generated.add(ROW.matcher(line).lookingAt() ? row(columns, cells(line)) : line);
        }
        var copy = Files.write(Path.of("target/errors.md"), generated).toAbsolutePath();
        assertThat(written).as("docs/errors.md; copy %s over it", copy).containsExactlyElementsOf(generated);
    }

    @Test
    void theTableOfRangesLeadsToTheSectionOfEveryCode() throws IOException {
        var lines = Files.readAllLines(root().resolve("docs/errors.md"));
        var ranges = lines.stream().filter(RANGE.asPredicate()).toList();
        var section = "";
        for (var line : lines) {
            if (line.startsWith("## ")) {
                section = "(#" + line.substring(3).toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
            } else if (ROW.matcher(line).lookingAt()) {
                var code = cells(line).getFirst();
                assertThat(ranges)
                        .as("the range of %s", code)
                        .filteredOn(row ->
                                row.contains(code.substring(0, 6) + "xx") || row.contains(code.substring(0, 5) + "xxx"))
                        .singleElement()
                        .asString()
                        .contains(section);
            }
        }
    }

    private static List<String> cells(String line) {
        return new ArrayList<>(List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)));
    }

    private static String row(List<String> columns, List<String> cells) {
        var code = CODES.get(cells.getFirst());
        if (code != null) {
            fill(columns, cells, "Status", Integer.toString(code.status()), Set.of("500"));
            fill(columns, cells, "The run", word(code.fate()), Set.of("is retried", "waits"));
        }
        return "| " + String.join(" | ", cells) + " |";
    }

    private static void fill(List<String> columns, List<String> cells, String column, String value, Set<String> usual) {
        if (columns.contains(column)) {
            cells.set(columns.indexOf(column), value);
        } else {
            assertThat(value)
                    .as("'%s' of %s, whose table lacks that column", column, cells.getFirst())
                    .isIn(usual);
        }
    }

    private static String word(Code.Fate fate) {
        return switch (fate) {
            case OUTAGE -> "waits";
            case RETRIED -> "is retried";
            case MISSING -> "is retried¹";
            case PARTNER -> "fails¹";
            case ANSWER -> "is refused";
            case FINAL -> "fails";
        };
    }

    private static List<Path> sources() throws IOException {
        try (var files = Files.walk(root().resolve("runtime"))) {
            return files.filter(ErrorsTest::isSource).toList();
        }
    }

    private static boolean isSource(Path file) {
        var path = file.toString().replace('\\', '/');
        // The contracts are tests: they pin the texts, and invent codes of their own.
        return path.contains("/src/main/java/")
                && path.endsWith(".java")
                && !path.matches(".*/(testkit/|store-)contract/.*");
    }

    private static void collect(String text, TreeSet<String> codes) {
        var found = CODE.matcher(text);
        while (found.find()) {
            codes.add(found.group());
        }
    }

    private static Path root() {
        var folder = Path.of("").toAbsolutePath();
        while (!Files.isRegularFile(folder.resolve("docs/errors.md"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException(
                        "no docs/errors.md above " + Path.of("").toAbsolutePath());
            }
        }
        return folder;
    }
}
