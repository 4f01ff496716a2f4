package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The documents describe the product as it is: their sizes and class names agree with the code. */
@Tag("when-node-changes")
class WordsTest {
    private static final List<String> PLACES = List.of("kontor", "conf", "docker", "runtime", "business-examples");

    private static final Pattern TEXT = Pattern.compile(".*(\\.(java|md|conf|ya?ml|xml|sh|js|html)|kontor)$");

    /** A goal that a measurement is held against, or an attempt to reach one. */
    private static final Pattern AIM = Pattern.compile(
            "(?i)\\b(aims?|goals?|gain(s|ed)? nothing|we tried)\\b|\\btarget (is|of|leaves)( it)?( \\d|$)|\\| target \\|$");

    /** The product's past. It belongs in the changelog and the notes on upgrading. */
    private static final Pattern DIARY = Pattern.compile("(?i)\\b(an earlier version|(earlier|older) (versions of"
            + " Kontor|businesses)|version without|measured once|formerly|used to be|for now)\\b");

    /** A class as a document names it: in backticks, with or without package and member. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("`(?:kontor\\.[a-z.]+\\.)?((?:[A-Z][a-z0-9]+){2,})(?:\\.\\w+)*`");

    private static final Pattern WORD = Pattern.compile("\\b[A-Z]\\w+");

    /** The text of each file, by its path from the root. */
    private static final Map<String, String> FILES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        FILES.putAll(Sources.read(PLACES, TEXT));
        FILES.putAll(Sources.read(Document.all().stream().map(Document::name).toList(), TEXT));
        FILES.keySet().removeIf(path -> path.endsWith("/WordsTest.java"));
        assertThat(FILES).containsKeys("kontor", "docs/errors.md", "runtime/sdk/src/main/java/kontor/sdk/Do.java");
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
                .rejects("`?version=` reads an earlier state", "It uses older versions of Gson");
        assertThat(lines(path -> isManual(path) && !path.startsWith("docs/internals/"), DIARY.asPredicate()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aStatedSizeAgreesWithTheCodeWhereverItStands(StatedLimit limit) {
        assertThat(limit.statementsIn(FILES.getOrDefault("docs/limits.md", "")))
                .as("%s in docs/limits.md", limit)
                .isNotEmpty();
        assertThat(FILES.entrySet().stream()
                        .filter(file -> file.getValue().contains("iB"))
                        .flatMap(file -> limit.contradictionsIn(file.getValue()).stream()
                                .map(passage -> file.getKey() + ": " + passage)))
                .as("Limits.%s is %s", limit, limit.size())
                .isEmpty();
    }

    @Test
    void aWrongSizeIsFoundInProseAndInTables() {
        var text = """
        A message's data is limited
        to 3 KiB. Send up to 2.5 MiB per event.
        | Message payload | 7 KiB |
        A message may be queued. The queue holds 64 MiB.
        """;
        assertThat(StatedLimit.MESSAGE.contradictionsIn(text))
                .containsExactlyInAnyOrder(
                        "message's data is limited to 3 KiB", "2.5 MiB per event", "Message payload | 7 KiB");
    }

    // No other limit or setting of the user pages has these two sizes.
    @ParameterizedTest
    @EnumSource(names = {"MESSAGE", "VALUE"})
    void noUserPageStatesASizeThatEscapesTheComparison(StatedLimit limit) {
        var size = Pattern.compile(limit.size(), Pattern.LITERAL);
        FILES.forEach((path, text) -> {
            if (path.matches("README\\.md|docs/(?!internals/|upgrading).+")) {
                assertThat(size.matcher(text).results().count())
                        .as("%s states %s in a new way; add its phrase to StatedLimit.%s", path, limit.size(), limit)
                        .isLessThanOrEqualTo(limit.statementsIn(text).size());
            }
        });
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
                        .filter(path -> path.matches("(ARCHITECTURE|CONTRIBUTING|docs/internals/.+)\\.md"))
                        .flatMap(path -> CLASS_NAME.matcher(FILES.get(path)).results())
                        .map(name -> name.group(1)))
                .contains("RunLifecycle")
                .filteredOn(name -> !known.contains(name))
                .isEmpty();
    }

    private static boolean isManual(String path) {
        return path.endsWith(".md") && !path.matches("docs/(upgrading|reference/stability)\\.md");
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
