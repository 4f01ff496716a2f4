package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A newcomer can search for the words of the code and the documents, and follow their names. */
@Tag("when-node-changes")
class WordsTest {
    private static final List<String> PLACES =
            List.of("README.md", "ARCHITECTURE.md", "kontor", "conf", "docker", "docs", "runtime", "business-examples");
    private static final Pattern TEXT = Pattern.compile(".*(\\.(java|md|conf|ya?ml|xml|sh|js|html)|kontor)$");

    /** Words that stand in for the field's own: again, fix, manually, deferred, considered dead. */
    private static final Pattern LAPSE =
            Pattern.compile("(?i)\\b(anew|mend(s|ed|ing)?|by hand|puts? off|for gone|whoever)\\b");

    /** A statement that begins like a question. */
    private static final Pattern FREE_RELATIVE =
            Pattern.compile("(^\\W*|/\\*\\* |// |[.!] )(What|Who|Whom|Whose)\\b(?![^.]*\\?)");

    /** A goal that a measurement is held against, or an attempt to reach one. */
    private static final Pattern AIM = Pattern.compile(
            "(?i)\\b(aims?|goals?|gain(s|ed)? nothing|we tried)\\b|\\btarget (is|of|leaves)( it)?( \\d|$)|\\| target \\|$");

    /** The product's past. It belongs in the changelog and the notes on upgrading. */
    private static final Pattern DIARY = Pattern.compile("(?i)\\b(an earlier version|(earlier|older) (versions of"
            + "|businesses)|version without|measured once|formerly|used to be|for now)\\b");

    /** The sizes of {@link Limits} that no other limit or setting has. */
    private static final List<String> SIZES =
            List.of(Limits.MESSAGE / 1024 + " KiB", Limits.VALUE / (1024.0 * 1024) + " MiB");

    /** A class as a document names it: in backticks, with or without package and member. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("`(?:kontor\\.[a-z.]+\\.)?((?:[A-Z][a-z0-9]+){2,})(?:\\.\\w+)*`");

    private static final Pattern WORD = Pattern.compile("\\b[A-Z]\\w+");

    /** The text of each file, by its path from the root. */
    private static final Map<String, String> FILES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        var root = Document.root();
        for (var place : PLACES) {
            try (Stream<Path> files = Files.walk(root.resolve(place))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var path = root.relativize(file).toString().replace('\\', '/');
                    if (TEXT.matcher(path).matches()
                            && !path.matches(".*/(target|node_modules|released/|WordsTest).*")) {
                        FILES.put(path, Files.readString(file));
                    }
                }
            }
        }
        assertThat(FILES).containsKeys("kontor", "docs/errors.md", "runtime/sdk/src/main/java/kontor/sdk/Do.java");
    }

    @Test
    void noTextAvoidsTheFieldsOwnWord() {
        assertThat(LAPSE.asPredicate()).accepts("the rows are made anew").rejects("we recommend a retry");
        assertThat(lines(LAPSE.asPredicate())).isEmpty();
    }

    @Test
    void noStatementBeginsWithWhatOrWho() {
        assertThat(FREE_RELATIVE.asPredicate())
                .accepts("    /** What was deferred. */", "It is stored. Who asks gets it.")
                .rejects("// What does it cost?", "It returns what was deferred.");
        assertThat(lines(FREE_RELATIVE.asPredicate())).isEmpty();
    }

    @Test
    void theManualStatesResultsAndNoAims() {
        assertThat(AIM.asPredicate())
                .accepts("| work | result | target |", "the target is 1.7", "Huge pages gain nothing.")
                .rejects("| target | `read` |", "Its target is the data source.");
        assertThat(lines(WordsTest::isManual, AIM.asPredicate())).isEmpty();
    }

    @Test
    void onlyTheNotesOnUpgradingTellOfThePast() {
        assertThat(DIARY.asPredicate())
                .accepts("A store created by an earlier version", "## Older businesses", "Measured once, on one node")
                .rejects("`?version=` reads an earlier state");
        assertThat(lines(path -> isManual(path) && !path.startsWith("docs/internals/"), DIARY.asPredicate()))
                .isEmpty();
    }

    @Test
    void theSizesOfMessagesAndStepsAreOnThePageOfLimitsAlone() {
        assertThat(FILES.get("docs/limits.md")).contains(SIZES);
        assertThat(lines(
                        path -> path.matches("docs/(?!limits|upgrading|configuration)[^/]+"),
                        line -> SIZES.stream().anyMatch(line::contains)))
                .isEmpty();
    }

    @Test
    void everyPackageSaysWhereToBegin() {
        assertThat(FILES.keySet())
                .filteredOn(path -> path.matches(".*/src/main/java/.*/package-info\\.java"))
                .isNotEmpty()
                .filteredOn(path -> !FILES.get(path).replaceAll("[\\s*]+", " ").contains("Begin with "))
                .isEmpty();
    }

    @Test
    void everyClassThatTheInternalsNameIsInTheCode() {
        var known = new HashSet<>(List.of("WordsTest"));
        FILES.forEach((path, text) -> {
            if (!path.endsWith(".md")) {
                WORD.matcher(text).results().map(MatchResult::group).forEach(known::add);
            }
        });
        assertThat(FILES.keySet().stream()
                        .filter(path -> path.equals("ARCHITECTURE.md") || path.startsWith("docs/internals/"))
                        .flatMap(path -> CLASS_NAME.matcher(FILES.get(path)).results())
                        .map(name -> name.group(1)))
                .contains("RunLifecycle")
                .filteredOn(name -> !known.contains(name))
                .isEmpty();
    }

    private static boolean isManual(String path) {
        return path.endsWith(".md") && !path.matches("docs/(upgrading|stability)\\.md");
    }

    private static List<String> lines(Predicate<String> isWrong) {
        return lines(_ -> true, isWrong);
    }

    private static List<String> lines(Predicate<String> isChosen, Predicate<String> isWrong) {
        var found = new ArrayList<String>();
        FILES.forEach((path, text) -> {
            var lines = isChosen.test(path) ? text.lines().toList() : List.<String>of();
            for (int i = 0; i < lines.size(); i++) {
                if (isWrong.test(lines.get(i))) {
                    found.add(path + ":" + (i + 1) + ": " + lines.get(i).strip());
                }
            }
        });
        return found;
    }
}
