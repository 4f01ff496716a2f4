package kontor.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.process.StartUpCache;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unpacks the archive into an empty folder whose name has a space, and runs it from elsewhere. */
class ArchiveIT {
    /** The folder that the archive was made from; the archive is next to it. */
    private static final Path FOLDER = Path.of(System.getProperty("kontor.archive"));

    @TempDir
    Path temporary;

    private Path home;
    private Path elsewhere;
    private int port;

    @BeforeEach
    void unpack() throws Exception {
        var empty = Files.createDirectories(temporary.resolve("with a space"));
        elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
        run(List.of("tar", "xzf", FOLDER + ".tar.gz", "-C", empty.toString()), Map.of());
        try (var unpacked = Files.list(empty)) {
            home = unpacked.toList().getFirst();
        }
        port = FreePorts.one();
    }

    @AfterEach
    void letItBeDeleted() throws Exception {
        run(List.of("chmod", "-R", "u+w", home.toString()), Map.of());
    }

    @Test
    void oneCommandRunsTheExamples() throws Exception {
        var command = List.of(home.resolve("bin/kontor").toString(), "run");
        var node = start(command, Map.of("KONTOR_JAVA_OPTS", StartUpCache.launcherOptions()));
        for (var story : stories()) {
            assertThat(run(List.of(story.toString()), Map.of("KONTOR_URL", "http://127.0.0.1:" + port)))
                    .contains("All as expected");
        }
        assertThat(stop(node)).doesNotContain("WARNING");
    }

    @Test
    void theBillOfMaterialsListsTheLibrariesOfTheNodeAndNotThoseOfTests() throws Exception {
        var file = home.resolve("sbom.cdx.json");
        assumeTrue(Files.exists(file) || System.getenv("CI") != null, "only the build of ./kontor lint writes it");
        var bill = Json.parse(Files.readString(file));

        assertThat(bill.path("bomFormat").asText()).isEqualTo("CycloneDX");
        assertThat(bill.path("components"))
                .map(component -> component.path("name").asText())
                .contains("helidon-webserver", "netty-handler", "postgresql", "gson")
                .doesNotContain("junit-jupiter", "greenmail", "kontor-examples-shop");
    }

    @Test
    void theManualIsPrintedFromTheArchive() throws Exception {
        var kontor = home.resolve("bin/kontor").toString();
        assertThat(run(List.of(kontor, "docs", "timers"), Map.of())).startsWith("# Timers and waits");
        assertThat(run(List.of(kontor, "docs", "kon-1202"), Map.of())).startsWith("Code: KON-1202");
        assertThat(run(List.of(kontor, "docs"), Map.of())).containsSubsequence("START", "tutorial", "WRITE");
    }

    @Test
    void aTakenPortGivesOnlyItsMessage() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var command = List.of(home.resolve("bin/kontor").toString(), "run", "--port", "" + taken.getLocalPort());
            var refused = builder(command, Map.of()).start();
            assertThat(new String(refused.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                    .singleElement()
                    .asString()
                    .startsWith("KON-1202 cannot listen on 127.0.0.1:" + taken.getLocalPort());
            assertThat(refused.waitFor()).isEqualTo(1);
        }
    }

    @Test
    void aStartThatFailsWritesNoCache() throws Exception {
        var refused = builder(
                        List.of(home.resolve("bin/kontor").toString(), "run", "--business", "nowhere.jar"), Map.of())
                .start();
        assertThat(new String(refused.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("KON-1033")
                .doesNotContain("start-up cache");
        assertThat(refused.waitFor()).isEqualTo(1);
        try (var files = Files.walk(home.resolve("cache"))) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void aUserOtherThanRootRunsItWhereOnlyTheDataFolderIsWritable() throws Exception {
        run(List.of("chmod", "-R", "a+rX", temporary.toString()), Map.of());
        run(List.of("chmod", "-R", "a-w", home.toString()), Map.of());
        var data = Files.createDirectory(temporary.resolve("data"));
        run(List.of("chmod", "a+rwx", data.toString()), Map.of());
        var readOnly = Files.createDirectory(temporary.resolve("read-only"));
        run(List.of("chmod", "a=rx", readOnly.toString()), Map.of());
        var command = new ArrayList<String>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(List.of(home.resolve("bin/kontor").toString(), "run", "--data", data.toString()));
        // No home folder, and no temporary folder that can hold SQLite's library.
        var node = start(
                command,
                Map.of(
                        "HOME",
                        "/nonexistent",
                        "KONTOR_JAVA_OPTS",
                        "-Djava.io.tmpdir=" + readOnly + " -Xmx512m " + ShortLivedJvm.LINE));
        assertThat(arguments(node)).contains("-Dkontor.start-up-cache=" + data.resolve("cache"));
        assertThat(stop(node)).doesNotContain("WARNING", "Permission denied", "Read-only");
        assertThat(data.resolve("kontor.db")).isNotEmptyFile();
    }

    @Test
    void theJarAloneNeedsNoFlagsAndWarnsOfNothing() throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var jar = Files.copy(home.resolve("lib/kontor-node.jar"), elsewhere.resolve("node.jar"));
        var node = start(List.of(java, "-jar", jar.toString(), "run"), Map.of());
        assertThat(stop(node)).contains("Kontor runs at").doesNotContain("WARNING");
    }

    /** The scripts that play each example's story against a running node. */
    private List<Path> stories() throws IOException {
        try (var files = Files.walk(home.resolve("business-examples"), 2)) {
            var stories = files.filter(file -> file.endsWith("try.sh")).toList();
            assertThat(stories).hasSizeGreaterThan(5);
            return stories;
        }
    }

    private Process start(List<String> command, Map<String, String> variables) throws Exception {
        var all = new HashMap<>(variables);
        all.put("KONTOR_HTTP_PORT", Integer.toString(port));
        var node = builder(command, all)
                .redirectOutput(elsewhere.resolve("log").toFile())
                .start();
        var ready = List.of(
                "bash",
                "-c",
                "until curl -sf http://127.0.0.1:" + port + "/health/ready; do kill -0 " + node.pid()
                        + " || exit 1; sleep 0.3; done");
        run(ready, Map.of());
        return node;
    }

    private static String arguments(Process node) {
        return node.info().commandLine().orElseThrow();
    }

    /** Stops the node and returns its output. */
    private String stop(Process node) throws Exception {
        node.destroy();
        assertThat(node.waitFor(Patience.LONG)).isTrue();
        assertThat(node.exitValue()).isIn(0, 143);
        return Files.readString(elsewhere.resolve("log"));
    }

    private String run(List<String> command, Map<String, String> variables) throws Exception {
        var process = builder(command, variables).start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(command + "\n" + said).isZero();
        return said;
    }

    private ProcessBuilder builder(List<String> command, Map<String, String> variables) {
        var builder = new ProcessBuilder(command).directory(elsewhere.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KONTOR_") || name.startsWith("XDG_"));
        builder.environment().put("KONTOR_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("KONTOR_JAVA_OPTS", ShortLivedJvm.LINE);
        builder.environment().putAll(variables);
        return builder;
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }
}
