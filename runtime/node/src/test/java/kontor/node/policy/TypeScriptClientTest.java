package kontor.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.node.Npm;
import kontor.node.Patience;
import kontor.node.typescript.ClientPackage;
import kontor.seeds.SeededTest;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The generated client, with the programs in {@code src/test/js/typescript-client} and those of its guide. Needs npm. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TypeScriptClientTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```tsx?\n(.*?)```");

    @TempDir
    static Path project;

    private static Ticketing site;

    @BeforeAll
    static void generateAndCheckTheTypes(@TempDir Path folder) throws IOException, InterruptedException {
        Npm.install("typescript-client", project);
        site = Lending.start(folder, "");
        ClientPackage.write(site.root().get("/layouts?role=clerk").json(), project.resolve("kontor-client"));
        ClientPackage.write(site.root().get("/layouts").json(), project.resolve("everything"));
        var pages = Files.readString(Path.of("../../docs/add/typescript.md"))
                + Files.readString(Path.of("../../docs/reference/typescript.md"));
        var guide = BLOCK.matcher(pages).results().map(block -> block.group(1)).toList();
        assertThat(guide).isNotEmpty();
        Files.write(project.resolve("guide.tsx"), guide);
        Files.copy(Path.of("../../business-examples/shop/page/shop.js"), project.resolve("shop.js"));
        // The package named typescript is the last version that typescript-eslint accepts.
        node(Map.of(), "node_modules/typescript-7/bin/tsc");
        // The programs use the scripts as they were generated, instead of the compiler's copies.
        Files.move(project.resolve("built/kontor-client"), project.resolve("built/compiled"));
        Files.createSymbolicLink(project.resolve("built/kontor-client"), project.resolve("kontor-client"));
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static String node(Map<String, String> variables, String... arguments)
            throws IOException, InterruptedException {
        var log = project.resolve("output");
        var builder = TestTools.installed()
                .process("node", arguments)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        var process = builder.start();
        try {
            var succeeded = process.waitFor(Patience.USUAL.multipliedBy(2)) && process.exitValue() == 0;
            assertThat(succeeded).as(Files.readString(log)).isTrue();
            return Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void itPassesTheLinter() throws IOException, InterruptedException {
        assertThat(node(Map.of(), "node_modules/.bin/eslint")).isEmpty();
    }

    @Test
    void itsCallsWorkThroughFaultsOfTheNetworkAndOfTokens() throws IOException, InterruptedException {

        var clerk = Lending.clerk(site, "alpha");

        assertThat(node(
                        Map.of(
                                "KONTOR_URL",
                                clerk.url(),
                                "KONTOR_KEY",
                                clerk.key(),
                                "OTHER_KEY",
                                Lending.clerk(site, "beta").key()),
                        "--test-reporter=tap",
                        "built/client.test.js"))
                .containsPattern("# pass [1-9]");
    }

    @SeededTest(76)
    void itReadsRandomJsonAsItWasWritten(long seed) throws IOException, InterruptedException {
        assertThat(node(Map.of("SEED", Long.toString(seed)), "--test-reporter=tap", "built/json.test.js"))
                .contains("# pass 1");
    }
}
