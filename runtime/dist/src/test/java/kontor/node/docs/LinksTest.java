package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between the documents, and from messages, comments and configuration into them, lead to a file and a heading. */
@Tag("when-node-changes")
class LinksTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)|src=\"([^\"]+)\"");
    private static final Pattern CODE = Pattern.compile("`[^`]*`");
    private static final Pattern ELSEWHERE = Pattern.compile("^[a-z]+:.*");
    private static final Pattern HEADING = Pattern.compile("^#{1,6} (.+)$");
    /** A page as text names it: {@code docs/backup.md#cassandra}. */
    private static final Pattern MENTION = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");

    private static final List<String> NAMING_PAGES =
            List.of("kontor", "conf", "docker", "runtime", "business-examples");
    private static final Pattern TEXT =
            Pattern.compile(".*(\\.(java|conf|ya?ml|sh|cfg|js|html)|\\bkontor|/Dockerfile)$");

    private static final Pattern INDEX_ENTRY = Pattern.compile("(?m)^- \\[[^]]+]\\(([^)]+)\\)");
    /** Pages that only tell the reader of an old link where its content is now. */
    private static final Set<String> FORWARDING = Set.of(
            "docs/after-restore.md",
            "docs/backup-places.md",
            "docs/bench.md",
            "docs/containers.md",
            "docs/customers.md",
            "docs/libraries.md",
            "docs/models.md",
            "docs/move.md",
            "docs/operations.md",
            "docs/reports.md");

    @TempDir
    Path folder;

    @Test
    void everyLinkInADocumentLeadsSomewhere() throws IOException {
        var pages = new ArrayList<>(List.of(Document.root().resolve("CHANGELOG.md")));
        for (var document : Document.all()) {
            pages.add(Document.root().resolve(document.name()));
        }
        var broken = new ArrayList<String>();
        for (var page : pages) {
            broken.addAll(broken(page));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatOtherFilesNameIsThere() throws IOException {
        var named = new HashSet<String>();
        for (var text : Sources.read(NAMING_PAGES, TEXT).values()) {
            MENTION.matcher(text).results().forEach(found -> named.add(found.group()));
        }
        assertThat(named).contains("docs/errors.md").allSatisfy(LinksTest::assertLeadsSomewhere);
    }

    @Test
    void everyLinkThatAReleasePrintedStillLeadsSomewhere() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/test/resources/kontor/node/docs/released-links.txt")))
                .filteredOn(line -> !line.startsWith("#"))
                .contains("docs/backup.md#damage")
                .allSatisfy(LinksTest::assertLeadsSomewhere);
    }

    @Test
    void everyUserPageIsInTheIndex() throws IOException {
        var listed = INDEX_ENTRY
                .matcher(Files.readString(Document.root().resolve("docs/README.md")))
                .results()
                .map(entry -> "docs/" + entry.group(1))
                .toList();
        assertThat(Document.all())
                .extracting(Document::name)
                .filteredOn(name -> name.matches("docs/(?!internals/|README).+"))
                .contains("docs/start/tutorial.md", "docs/recipes/saga.md", "docs/runbooks/dead-disk.md")
                .filteredOn(name -> !listed.contains(name) && !FORWARDING.contains(name))
                .as("pages that docs/README.md does not list")
                .isEmpty();
    }

    @Test
    void aMissingFileAndAMissingHeadingAreFound() throws IOException {
        var page = Files.writeString(folder.resolve("page.md"), """
                # A page: `db.list`, twice
                [there](#a-page-dblist-twice), [again](page.md#again-1), [outside](https://example.com/#x), `[no](link.md)`
                [no heading](#nowhere), [no file](other.md), [a wrapped
                text](wrapped.md)
                ```sh
                # no heading [no link](in-code.md)
                ```
                ## Again
                ## Again
                """);
        assertThat(broken(page)).containsExactly("page.md:3: #nowhere", "page.md:3: other.md", "page.md:4: wrapped.md");
    }

    private static void assertLeadsSomewhere(String fromRoot) throws IOException {
        assertThat(leadsSomewhere(Document.root().resolve("any.md"), fromRoot))
                .as(fromRoot)
                .isTrue();
    }

    private static List<String> broken(Path page) throws IOException {
        var broken = new ArrayList<String>();
        var lines = prose(page);
        for (int i = 0; i < lines.size(); i++) {
            var links = LINK.matcher(CODE.matcher(lines.get(i)).replaceAll(""));
            while (links.find()) {
                var target = links.group(1) == null ? links.group(2) : links.group(1);
                if (!ELSEWHERE.matcher(target).matches() && !leadsSomewhere(page, target)) {
                    broken.add(page.getFileName() + ":" + (i + 1) + ": " + target);
                }
            }
        }
        return broken;
    }

    private static boolean leadsSomewhere(Path page, String target) throws IOException {
        var parts = target.split("#", 2);
        var file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(file) && (parts.length == 1 || anchors(file).contains(parts[1]));
    }

    /** The anchors that GitHub gives the headings of a page. */
    private static Set<String> anchors(Path page) throws IOException {
        var seen = new HashMap<String, Integer>();
        var anchors = new HashSet<String>();
        for (var line : prose(page)) {
            var heading = HEADING.matcher(line);
            if (heading.matches()) {
                var anchor = heading.group(1)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-');
                var before = seen.merge(anchor, 1, Integer::sum) - 1;
                anchors.add(before == 0 ? anchor : anchor + "-" + before);
            }
        }
        return anchors;
    }

    /** The lines of a page, those of fenced blocks empty. */
    private static List<String> prose(Path page) throws IOException {
        var lines = new ArrayList<String>();
        var fenced = false;
        for (var line : Files.readAllLines(page)) {
            var fence = line.startsWith("```");
            lines.add(fence || fenced ? "" : line);
            fenced ^= fence;
        }
        return lines;
    }
}
