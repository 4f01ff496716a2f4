package kontor.node.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import kontor.kernel.model.ReleaseContext;
import kontor.node.Businesses;
import kontor.node.change.Choir;
import kontor.sdk.Business;
import kontor.store.embedded.DataFolder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A business with published libraries that the node has in other versions. */
@Tag("slow")
class OwnVersionsTest {
    private static final String GSON = "com.google.code.gson:gson:2.8.9";
    private static final String SQLITE = "org.xerial:sqlite-jdbc:3.46.1.3";
    private static final String SLF4J = "org.slf4j:slf4j-api:1.7.36";

    @TempDir
    static Path folder;

    @SuppressWarnings("NullAway.Init") // Set before all tests.
    private static Path business;

    private final List<Businesses> loaded = new ArrayList<>();

    @BeforeAll
    static void compile() {
        var libraries = new ArrayList<>(Jars.published(Jars.OLD_JACKSON));
        libraries.addAll(Jars.published(GSON, SLF4J));
        business = Choir.then("").type("choir.Probe", """
                public final class Probe implements java.util.function.UnaryOperator<String> {
                    public String apply(String question) {
                        return switch (question) {
                            case "gson" -> com.google.gson.internal.GsonBuildConfig.class.getFields()[0].getName()
                                    + " " + new com.google.gson.Gson().toJson(List.of(1));
                            case "jackson" -> new com.fasterxml.jackson.databind.ObjectMapper().version().toString();
                            case "modules" -> "" + com.fasterxml.jackson.databind.ObjectMapper.findModules().size();
                            case "log" -> {
                                var log = org.slf4j.LoggerFactory.getLogger("choir.probe");
                                log.warn("a line of {}", "the choir");
                                yield log.getClass().getSimpleName();
                            }
                            default -> sqlite();
                        };
                    }

                    static String sqlite() {
                        try (var db = java.sql.DriverManager.getConnection("jdbc:sqlite::memory:");
                                var row = db.createStatement().executeQuery("select sqlite_version()")) {
                            return row.getString(1);
                        } catch (java.sql.SQLException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                }""").jarUsing(folder, libraries);
    }

    @AfterEach
    void unload() {
        loaded.forEach(Businesses::unload);
    }

    private Businesses load(Path... jars) {
        loaded.add(Businesses.load(List.of(jars)));
        return loaded.getLast();
    }

    private Businesses with(String... libraries) throws IOException {
        return load(Jars.nested(business, Jars.published(libraries)));
    }

    @SuppressWarnings("unchecked")
    private static String ask(Businesses release, String question) throws ReflectiveOperationException {
        var probe = release.loader().loadClass("choir.Probe");
        try (var _ = ReleaseContext.enter(probe)) {
            return ((UnaryOperator<String>) probe.getConstructor().newInstance()).apply(question);
        }
    }

    private static @Nullable Object gsonOf(Businesses release) throws ReflectiveOperationException {
        return release.loader()
                .loadClass("com.google.gson.internal.GsonBuildConfig")
                .getField("VERSION")
                .get(null);
    }

    @Test
    void anOlderGsonWinsInsideTheJarBesideItAndShadedIntoIt() throws Exception {
        var gson = Jars.published(GSON);
        for (var release : List.of(with(GSON), load(business, gson.getFirst()), load(Jars.shaded(business, gson)))) {
            assertThat(gsonOf(release)).isEqualTo("2.8.9");
            assertThat(ask(release, "gson")).endsWith("[1]");
        }
    }

    @Test
    void aBusinessWithoutLibrariesFindsTheNodes() throws Exception {
        var release = load(business);

        assertThat(gsonOf(release)).isNotEqualTo("2.8.9");
        assertThat(ask(release, "modules")).isNotEqualTo("0");
        assertThat(release.missingClasses()).isEmpty();
    }

    @Test
    void anOlderJacksonHasItsOwnVersionResourcesAndServices() throws Exception {
        var release = with(Jars.OLD_JACKSON);
        var mapper = release.loader().loadClass("com.fasterxml.jackson.databind.ObjectMapper");
        var pom = "META-INF/maven/com.fasterxml.jackson.core/jackson-databind/pom.properties";

        assertThat(ask(release, "jackson")).isEqualTo("2.13.5");
        assertThat(mapper.getPackage().getImplementationVersion()).isEqualTo("2.13.5");
        assertThat(ask(release, "modules")).as("the node's do not fit it").isEqualTo("0");
        try (var stream = release.loader().getResourceAsStream(pom);
                var first = Collections.list(release.loader().getResources(pom))
                        .getFirst()
                        .openStream()) {
            assertThat(new String(stream.readAllBytes(), UTF_8)).contains("2.13.5");
            assertThat(new String(first.readAllBytes(), UTF_8)).contains("2.13.5");
        }
        assertThat(release.missingClasses()).isEmpty();
    }

    @Test
    void eachReleaseHasTheNativeLibraryOfItsOwnSqlite() throws Exception {
        // Drivers unpack into the data folder of this process's first node, which another test may have deleted.
        DataFolder.loadSqlite(folder);
        System.clearProperty("org.sqlite.tmpdir");
        var nodes = ask(load(business), "sqlite");
        var first = with(SQLITE);
        var second = with(SQLITE, GSON);
        first.code();
        second.code();

        assertThat(ask(first, "sqlite")).isEqualTo("3.46.1").isNotEqualTo(nodes);
        assertThat(ask(second, "sqlite")).isEqualTo("3.46.1");
        first.unload();
        assertThat(ask(second, "sqlite")).isEqualTo("3.46.1");
        assertThat(ask(load(business), "sqlite")).isEqualTo(nodes);
    }

    @Test
    void linesReachTheNodesLogUnlessTheBusinessBringsABackend() throws Exception {
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        var log = (Logger) LoggerFactory.getLogger("choir.probe");
        log.addAppender(lines);
        try {
            ask(with(SLF4J), "log");
            assertThat(ask(with(SLF4J, "org.slf4j:slf4j-simple:1.7.36"), "log")).isEqualTo("SimpleLogger");
            assertThat(ask(with("org.slf4j:slf4j-api:2.0.17", "org.slf4j:slf4j-simple:2.0.17"), "log"))
                    .isEqualTo("SimpleLogger");
            ask(with("org.slf4j:slf4j-api:2.0.17"), "log");
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("a line of the choir", "a line of the choir");
    }

    @Test
    void aCopyOfTheSdkInAFatJarIsIgnored() throws Exception {
        var copies = new ArrayList<>(Jars.published(GSON));
        for (var type : List.of(Business.class, Nullable.class)) {
            copies.add(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        var release = load(Jars.shaded(business, copies));

        assertThat(release.code().model().rule("Choir.greet")).isNotNull();
        assertThat(release.loader().loadClass(Nullable.class.getName())).isSameAs(Nullable.class);
        assertThat(gsonOf(release)).isEqualTo("2.8.9");
    }
}
