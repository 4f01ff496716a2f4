package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.node.Npm;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and serves the manual's static site, as {@code ./kontor docs --serve} does. Needs npm. */
class SiteIT {
    private static final String FOLDER = "runtime/site/target/site";
    private static final Path SITE = Document.root().resolve(FOLDER);
    private static final Map<String, String> VARIABLES = Map.of(
            "JAVA_HOME",
            System.getProperty("java.home"),
            "PATH",
            TestTools.installed().pathWith("npm"));
    private static final Pattern LOCAL_LINK = Pattern.compile(" (?:href|src)=\"(?![a-z]+:)([^\"]+)\"");
    private static final Pattern OUTSIDE_RESOURCE =
            Pattern.compile("( src=|<link[^>]* href=|url\\(|@import )[\"']?(https?:)?//");
    private static final Pattern ENTRY_TITLE = Pattern.compile("(?m)^- \\[([^]]+)]");
    private static final Pattern MARKDOWN_LINK = Pattern.compile("]\\(([^)]+)\\)");

    /** The text of each page and style sheet, by its path on the site. */
    private static final Map<String, String> FILES = new TreeMap<>();

    private static Shell server;
    private static String url;

    @BeforeAll
    static void buildAndServe() throws IOException {
        var port = FreePorts.one();
        url = "http://127.0.0.1:" + port;
        server = Shell.start(Document.root(), VARIABLES);
        server.run("runtime/site/build --serve --port " + port + " &\n" + "until curl -sf -o /dev/null " + url
                + "; do kill -0 $!; sleep 1; done");
        Sources.read(List.of(FOLDER), Pattern.compile(".*\\.(html|css)"))
                .forEach((path, text) -> FILES.put(path.substring(FOLDER.length() + 1), text));
    }

    @AfterAll
    static void stopServing() {
        server.close();
    }

    @Test
    void everyDocumentHasAPage() throws IOException {
        assertThat(Document.all())
                .extracting(
                        document -> document.name().replace("README", "index").replace(".md", ".html"))
                .filteredOn(page -> !FILES.containsKey(page))
                .isEmpty();
    }

    @Test
    void everyLinkOfTheManualLeadsToAFileAndAnAnchor() {
        assertThat(FILES.keySet().stream()
                        .filter(page -> !page.startsWith("javadoc/"))
                        .flatMap(SiteIT::links)
                        .distinct())
                .contains("docs/configuration.html#httplimits", "ARCHITECTURE.html", "javadoc/index.html")
                .filteredOn(link -> !leadsSomewhere(link))
                .isEmpty();
    }

    @Test
    void theNavigationFollowsTheIndexAndMarksTheCurrentPage() throws IOException {
        assertThat(FILES.get("docs/recipes/saga.html"))
                .containsSubsequence(indexTitles().stream()
                        .map(title -> ">" + title.replace("'", "&#39;") + "</a>")
                        .toList())
                .contains("<a href=\"saga.html\" aria-current=\"page\">");
    }

    @Test
    void aPageThatOnlyForwardsIsLeftOutOfTheSearch() {
        assertThat(FILES.get("docs/add/models.html")).contains("data-pagefind-body");
        assertThat(FILES.get("docs/backup.html")).contains("data-pagefind-body");
        assertThat(FILES.get("docs/models.html")).contains("add/models.html").doesNotContain("data-pagefind-body");
    }

    @Test
    void aLinkedSourceFileIsShownAsEscapedText() {
        assertThat(FILES.get("conf/kontor.conf.html")).contains("&lt;name&gt;").doesNotContain("<name>");
        assertThat(FILES.get("business-examples/saas/src/main/java/kontor/examples/saas/AcmeAnalytics.java.html"))
                .contains("<span class=\"hljs-keyword\">package</span> kontor.examples.saas;");
    }

    @Test
    void theJavadocDescribesTheSdk() {
        assertThat(FILES.get("javadoc/kontor/sdk/Do.html")).contains("id=\"sleep(java.time.Duration)\"");
    }

    @Test
    void nothingIsLoadedFromAnotherHost() {
        assertThat(OUTSIDE_RESOURCE.asPredicate())
                .accepts("<img src=\"https://example.com/a.png\">", "@import url('//example.com/a.css')")
                .rejects("<a href=\"https://example.com\">");
        assertThat(FILES.keySet())
                .filteredOn(path -> OUTSIDE_RESOURCE.matcher(text(path)).find())
                .isEmpty();
    }

    @Test
    void llmsTxtLeadsToTheMarkdownOfEveryPageOfTheIndex() throws IOException {
        var index = Files.readString(SITE.resolve("llms.txt"));
        assertThat(index).startsWith("# Kontor\n\n> ");
        assertThat(matches(ENTRY_TITLE, index)).containsAll(indexTitles());
        assertThat(matches(MARKDOWN_LINK, index))
                .contains("docs/start/tutorial.md")
                .allMatch(SiteIT::leadsSomewhere);
        assertThat(withoutLinkTargets(SITE.resolve("llms-full.txt")))
                .contains(withoutLinkTargets(Document.root().resolve("docs/start/tutorial.md")));
    }

    @Test
    void everyLinkInTheFullTextAndTheMarkdownCopiesLeadsToAFile() throws IOException {
        var texts = Sources.read(List.of(FOLDER), Pattern.compile(".*(\\.md|llms-full\\.txt)"));
        assertThat(texts).containsKeys(FOLDER + "/llms-full.txt", FOLDER + "/docs/start/tutorial.md");
        texts.forEach((path, text) -> assertThat(matches(MARKDOWN_LINK, text.replaceAll("(?s)(`+).*?\\1", "")))
                .as(path)
                .map(link -> URI.create(path).resolve(link))
                .filteredOn(link -> !link.isAbsolute())
                .allSatisfy(link -> assertThat(Document.root().resolve(link.getPath()))
                        .isRegularFile()
                        .startsWith(SITE)));
    }

    @Test
    void theSearchFindsPagesByTermAndByErrorCode(@TempDir Path folder) throws IOException {
        Files.copy(SITE.resolve("pagefind/pagefind.js"), folder.resolve("pagefind.mjs"));
        Files.writeString(folder.resolve("search.mjs"), """
                import { options, search } from "./pagefind.mjs";
                await options({ basePath: process.argv[2] + "/pagefind/" });
                const { results } = await search(process.argv[3]);
                for (const result of results.slice(0, 5)) console.log((await result.data()).url);
                """);
        try (var shell = Shell.start(folder, VARIABLES)) {
            assertThat(shell.run("node search.mjs " + url + " saga")).contains("/docs/recipes/saga.html");
            var guides = Map.of(
                    "timer",
                    "timers-and-waits",
                    "signal",
                    "timers-and-waits",
                    "cron",
                    "schedules",
                    "versioning",
                    "changes");
            for (var word : guides.keySet()) {
                assertThat(shell.run("node search.mjs " + url + " " + word))
                        .as(word)
                        .startsWith(url + "/docs/write/" + guides.get(word) + ".html")
                        .doesNotContain("/internals/");
            }
            assertThat(shell.run("node search.mjs " + url + " KON-2414")).contains("/docs/errors.html");
            assertThat(shell.run("node search.mjs " + url + " 'API key'")).contains("/docs/access.html");
        }
    }

    @Test
    void aWrongOptionIsRefusedWithTheUsage() throws IOException {
        try (var shell = Shell.start(Document.root(), VARIABLES)) {
            assertThat(shell.run("runtime/site/build --sevre || echo exit $?"))
                    .contains("'--sevre'", "Usage:", "exit 2");
            assertThat(shell.run("runtime/site/build --port || echo exit $?")).contains("from 1 to 65535", "exit 2");
        }
    }

    @Test
    void theScriptsPassTheSameLintAsTheConsoles(@TempDir Path folder) throws IOException {
        Npm.copyFiles(Document.root().resolve("runtime/node/src/test/js/console-lint"), folder);
        var generator = Document.root().resolve("runtime/site/generator").toString();
        try (var shell = Shell.start(folder, Map.of("GENERATOR", generator))) {
            shell.run("npm ci --prefer-offline --ignore-scripts --no-audit --no-fund; cp -R \"$GENERATOR\" generator");
            assertThat(shell.run("node_modules/.bin/eslint --max-warnings 0 --format json generator"))
                    .contains("eleventy.config.js", "search.js");
        }
    }

    private static String withoutLinkTargets(Path file) throws IOException {
        return MARKDOWN_LINK.matcher(Files.readString(file)).replaceAll("]()");
    }

    private static List<String> indexTitles() throws IOException {
        return matches(ENTRY_TITLE, Files.readString(Document.root().resolve("docs/README.md")))
                .toList();
    }

    private static Stream<String> links(String page) {
        return matches(LOCAL_LINK, text(page))
                .map(link -> URI.create(page).resolve(link).toString());
    }

    private static boolean leadsSomewhere(String link) {
        var target = URI.create(link);
        return Files.isRegularFile(SITE.resolve(target.getPath()))
                && (target.getFragment() == null
                        || text(target.getPath()).contains(" id=\"" + target.getFragment() + "\""));
    }

    private static String text(String path) {
        return FILES.getOrDefault(path, "");
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }
}
