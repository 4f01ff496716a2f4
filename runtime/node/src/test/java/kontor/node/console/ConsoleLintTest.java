package kontor.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.model.Json;
import kontor.node.Npm;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ESLint's recommended rules on the console's scripts, but for those that {@code eslint.config.js} exempts. Needs npm. */
@Tag("slow")
class ConsoleLintTest {
    private static final String FAULTY = "added-by-the-test.js";

    /** The messages of each script that was linted. */
    private static final Map<String, JsonNode> FINDINGS = new TreeMap<>();

    @BeforeAll
    static void lint(@TempDir Path folder) throws IOException, InterruptedException {
        Npm.install("console-lint", folder);
        var scripts = Files.createDirectory(folder.resolve("console"));
        Npm.copyFiles(Path.of("src/main/resources/kontor/console"), scripts);
        Files.writeString(scripts.resolve(FAULTY), "const unused = document.title + misspelt;\n");
        var log = folder.resolve("eslint.log");
        var eslint = TestTools.installed()
                .process("node", "node_modules/.bin/eslint", "--format", "json", "console")
                .directory(folder.toFile())
                .redirectError(log.toFile())
                .start();
        var report = eslint.getInputStream().readAllBytes();
        assertThat(eslint.waitFor())
                .as("the exit code for findings; %s", Files.readString(log))
                .isEqualTo(1);
        for (var file : Json.parseOwn(report)) {
            FINDINGS.put(Path.of(file.path("filePath").asText()).getFileName().toString(), file.path("messages"));
        }
    }

    @Test
    void theScriptsPass() {
        assertThat(FINDINGS).containsKey("operations.js").allSatisfy((script, messages) -> {
            if (!script.equals(FAULTY)) {
                assertThat(messages).as(script).isEmpty();
            }
        });
    }

    @Test
    void aFaultyNewScriptFailsWithoutBeingListed() {
        assertThat(FINDINGS.get(FAULTY).findValuesAsText("ruleId")).containsExactly("no-unused-vars", "no-undef");
    }
}
