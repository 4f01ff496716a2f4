package kontor.node.dev;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kontor.node.Patience;
import kontor.node.change.Operator;
import kontor.node.change.Stage;
import kontor.node.config.NodeConfig;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The project of {@code kontor new --gradle}, with a library, and the real Gradle that {@code ./kontor test} puts on the PATH. */
class GradleProjectIT {
    @RegisterExtension
    static final Built BUILT = new Built();

    @TempDir
    Path folder;

    private Path project;
    private Path rules;

    @BeforeEach
    void write() throws IOException {
        project = folder.resolve("my bikes");
        assertThat(kontor("new", project.toString(), "--gradle", "--package", "bikes")
                        .out())
                .contains("gradle test   runs its tests");
        rules = project.resolve("src/main/java/bikes/MyBikes.java");
        // The examples on the class path of these tests have an Order, too.
        replace(project.resolve("src/main/java/bikes/Order.java"), "@Noun", "@Noun(name = \"Purchase\")");
        replace(
                project.resolve("build.gradle"),
                "dependencies {",
                "dependencies {\n    implementation 'com.googlecode.libphonenumber:libphonenumber:8.13.50'");
        replace(
                rules,
                "\"Thank you\"",
                "\"Call +\" + com.google.i18n.phonenumbers.PhoneNumberUtil.getInstance().getCountryCodeForRegion(\"CH\")");
        Files.writeString(project.resolve("gradle.properties"), "org.gradle.jvmargs=" + ShortLivedJvm.LINE + "\n");
    }

    @Test
    void itBuildsTestsAndPacksItsLibrariesAlsoAfterARename() throws Exception {
        Files.writeString(
                rules.resolveSibling("Workshop.java"),
                "package bikes; public final class Workshop implements kontor.sdk.Business {}");
        gradle("build");
        assertThat(project.resolve("build/test-results/test/TEST-bikes.MyBikesTest.xml"))
                .content()
                .contains("tests=\"2\" skipped=\"0\" failures=\"0\"");

        replace(
                Files.move(rules.resolveSibling("Workshop.java"), rules.resolveSibling("Repairs.java")),
                "Workshop",
                "Repairs");
        gradle("jar");

        var jar = project.resolve("build/libs/my-bikes-1.0.jar");
        try (var zip = new ZipFile(jar.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".jar")))
                    .containsExactly("META-INF/lib/001-libphonenumber-8.13.50.jar");
            assertThat(zip.getInputStream(zip.getEntry("META-INF/services/kontor.sdk.Business")))
                    .asString(StandardCharsets.UTF_8)
                    .endsWith(".\nbikes.MyBikes\nbikes.Repairs\n");
        }
        try (var stage = new Stage(folder, jar, "kontor.shards = 8")) {
            order(stage.operator(), "ada", "Call +41");
        }
    }

    @Test
    void devRunsItAndFollowsEditsAndARename() throws Exception {
        var said = new StringWriter();
        var stop = new CountDownLatch(1);
        var config =
                NodeConfig.load(null, Map.of()).withData(folder.resolve("data")).withPort(0);
        var session = new FutureTask<>(() -> {
            try (var running = new DevSession(project, config, new PrintWriter(said))) {
                running.follow(stop);
            }
            return true;
        });
        Thread.ofPlatform().start(session);
        try {
            // Gradle may have to download first.
            while (!said.toString().matches("(?s).*(runs at|nothing runs).*") && !session.isDone()) {
                LockSupport.parkNanos(50_000_000);
            }
            var url = Pattern.compile("runs at (http\\S+);").matcher(said.toString());
            assertThat(url.find()).as(said.toString()).isTrue();
            assertThat(said.toString()).contains("read build.gradle in");
            var operator = new Operator(url.group(1));
            order(operator, "ada", "Call +41");

            var edited = Files.readString(rules).replace("\"CH\"", "\"AT\"").replace("MyBikes", "Shop");
            Files.delete(rules);
            Files.writeString(rules.resolveSibling("Shop.java"), edited);
            await(() -> operator.get("/rules").toString(), all -> all.contains("Shop.order"));
            order(operator, "bob", "Call +43");
        } finally {
            stop.countDown();
            session.get();
        }
    }

    @Test
    void theProjectsWrapperIsPreferredAndItsComplaintIsShown() throws IOException {
        var wrapper = Files.writeString(
                project.resolve("gradlew"), "#!/bin/sh\necho 'Could not find a:b:1.'; echo '* Try: --scan'; exit 1\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(() -> BuildTool.read(BuildTool.buildFile(project)))
                .hasMessageContaining("build.gradle cannot be used")
                .hasMessageEndingWith("Could not find a:b:1.");
    }

    private static void order(Operator operator, String name, String subject) {
        var address = name + "@example.com";
        operator.send("Purchase.placed", "{'id':'" + name + "','customer':'" + address + "','item':'Brompton'}");
        operator.awaitMails(address, List.of(subject));
    }

    private void gradle(String task) throws IOException, InterruptedException {
        var log = folder.resolve(task + ".log");
        var command = TestTools.installed()
                .process("gradle", "--no-daemon", "--warning-mode=fail", task)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var gradle = command.start();
        try {
            assertThat(gradle.waitFor(Patience.LONG)).isTrue();
            assertThat(gradle.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            gradle.descendants().forEach(ProcessHandle::destroy);
            gradle.destroy();
        }
    }

    private static void replace(Path file, String old, String by) throws IOException {
        var text = Files.readString(file);
        assertThat(text).contains(old);
        Files.writeString(file, text.replace(old, by));
    }
}
