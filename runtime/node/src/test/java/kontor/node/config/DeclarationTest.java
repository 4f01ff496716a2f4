package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.connectors.sql.SqlSettings;
import kontor.kernel.access.Permission;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The declared keys are those that the code reads, and a key needs nothing but its declaration. */
class DeclarationTest {
    private static final Declaration DECLARED = Declaration.OF_NODE;
    private static final String GETTER =
            "\\s*\\.(?:text|textOrNull|list|number|fraction|bytes|duration|flag|choice|path|readable|secret|secretLines|rotatingSecret)\\(\\s*";
    private static final Pattern KEY = Pattern.compile("\\bsource(?:\\(\\))?" + GETTER + "\"([^\"]+)\"");
    private static final Pattern KEY_OF_ENTRY = Pattern.compile("\\bentry" + GETTER + "\"([^\"]+)\"");
    private static final Pattern SECTION = Pattern.compile("\\bsource\\s*\\.(?:entries|section)\\(\\s*\"([^\"]+)\"");
    /** Matches the keys that are passed to a method, unless it only lists them or names them in an error. */
    private static final Pattern ARGUMENTS =
            Pattern.compile("\\b(?!(?:of|refused|path|has)\\()\\w+\\((?:\\w+, )?\"([a-z-]+)\"(?:, \"([a-z-]+)\")?");

    private static final Declaration WITH_A_MODULE = new Declaration(
            ConfigFactory.parseString("""
                    kontor.archive {
                      lag = 1 second  # KONTOR_ARCHIVE_LAG
                      piece = 4 MiB  # KONTOR_ARCHIVE_PIECE
                      targets = []  # KONTOR_ARCHIVE_TARGETS
                      key-file = ""  # KONTOR_ARCHIVE_KEY_FILE, KONTOR_ARCHIVE_KEY
                    }
                    """).withFallback(ConfigFactory.parseResources(Declaration.RESOURCE)));

    private static final List<String> SOURCES = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void readTheSourcesThatCanReachAKey() throws IOException {
        try (var modules = Files.list(Path.of(".."))) {
            for (var main : modules.map(one -> one.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (var files = Files.walk(main)) {
                    for (var file : files.filter(Files::isRegularFile).toList()) {
                        SOURCES.add(Files.readString(file));
                    }
                }
            }
        }
        SOURCES.removeIf(text ->
                !text.contains("ConfigSource") && !text.contains("StoreOptions") && !text.contains(".source()"));
    }

    @Test
    void everyDeclaredKeyIsReadAndEveryKeyThatIsReadIsDeclared() {
        assertThat(found(KEY, SOURCES))
                .containsExactlyInAnyOrderElementsOf(DECLARED.keys().keySet());
        assertThat(found(SECTION, SOURCES))
                .containsExactlyInAnyOrderElementsOf(DECLARED.named().keySet());
    }

    @Test
    void soAreTheKeysOfEntries() {
        for (var text : SOURCES) {
            var declared = found(SECTION, List.of(text)).stream()
                    .flatMap(section -> DECLARED.ofEntries(section).keySet().stream())
                    .collect(Collectors.toSet());
            assertThat(declared).containsAll(found(KEY_OF_ENTRY, List.of(text)));
        }
        DECLARED.named().forEach((section, keys) -> {
            var readers = SOURCES.stream()
                    .filter(text -> found(SECTION, List.of(text)).contains(section));
            var read = found(ARGUMENTS, readers.toList());
            // Reading x-file reads x-variable.
            read.addAll(read.stream()
                    .map(key -> key.replaceFirst("file$", "variable"))
                    .toList());
            if (section.equals("http.roles")) {
                Stream.of(Permission.Operation.values()).forEach(operation -> read.add(operation.word()));
            }
            assertThat(read).as("keys that are read of %s", section).containsAll(keys.keySet());
        });
    }

    @Test
    void readingAnUndeclaredKeyFails() {
        assertThatThrownBy(() -> ConfigSource.DEFAULTS.text("http.prot"))
                .hasMessage("kontor-defaults.conf declares no key http.prot");
        assertThatThrownBy(() ->
                        ConfigSource.DEFAULTS.entries("ai.providers").getFirst().text("uri"))
                .hasMessage("kontor-defaults.conf declares no key ai.providers.anthropic.uri");
    }

    @Test
    void aDeclaredKeyHasItsDefaultAndItsVariable() {
        assertThat(source(Map.of()).duration("archive.lag")).isEqualTo(Duration.ofSeconds(1));
        var source = source(Map.of(
                "KONTOR_ARCHIVE_LAG", "2 s",
                "KONTOR_ARCHIVE_PIECE", "1 KiB",
                "KONTOR_ARCHIVE_TARGETS", "a, b",
                "KONTOR_ARCHIVE_KEY", "secret",
                "KONTOR_ARCHIVE_LAK", "2 s"));

        assertThat(source.duration("archive.lag")).isEqualTo(Duration.ofSeconds(2));
        assertThat(source.bytes("archive.piece")).isEqualTo(1024);
        assertThat(source.list("archive.targets")).containsExactly("a", "b");
        assertThat(source.secret("archive.key-file")).isEqualTo("secret");
        assertThat(Variables.unread(WITH_A_MODULE, source))
                .singleElement()
                .asString()
                .contains("there is no variable KONTOR_ARCHIVE_LAK", "KONTOR_ARCHIVE_LAG");
        assertThatThrownBy(() -> source(Map.of("KONTOR_ARCHIVE_PIECE", "big")).bytes("archive.piece"))
                .hasMessageContaining("KONTOR_ARCHIVE_PIECE is 'big'; expected a size");
    }

    @Test
    void aDeclaredKeyIsCheckedInAFile() throws IOException {
        var file =
                new ConfigFile(Files.writeString(folder.resolve("my.conf"), "kontor.archive { lag = 5, peace = 1 }"));
        var all = file.config().withFallback(WITH_A_MODULE.defaults().atKey("kontor"));

        assertThatThrownBy(() -> ConfigCheck.check(file, all, WITH_A_MODULE))
                .hasMessageContaining("my.conf: 1) is 5 without a unit")
                .hasMessageContaining("did you mean kontor.archive.piece?");
    }

    @Test
    void aConfiguredDataSourceHasTheDefaultsOfAnEmbeddedOne() {
        var config = NodeConfig.load(null, Map.of("KONTOR_SQL_BOOKS_URL", "jdbc:h2:mem:"));
        var books = config.provisions().sql().get("books");

        assertThat(books)
                .usingRecursiveComparison()
                .ignoringFields("password")
                .isEqualTo(SqlSettings.of("books", books.url(), config.retention()));
    }

    private static ConfigSource source(Map<String, String> variables) {
        return new ConfigSource(WITH_A_MODULE, WITH_A_MODULE.defaults(), variables);
    }

    private static Set<String> found(Pattern pattern, List<String> texts) {
        var found = new TreeSet<String>();
        texts.stream().flatMap(text -> pattern.matcher(text).results()).forEach(match -> {
            for (int group = 1; group <= match.groupCount() && match.group(group) != null; group++) {
                found.add(match.group(group));
            }
        });
        return found;
    }
}
