package kontor.node.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.TestNode;
import kontor.node.process.StartUpCache;
import kontor.node.transfer.Clinic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Arguments, names of files and output are what was typed, also where cron, systemd or ssh give no usable locale. */
class LocaleIT {
    private static final Path HOME = Path.of(System.getProperty("kontor.archive"));

    @TempDir
    private Path folder = Path.of("");

    /** Returns the output of a script. It is read from stdin, so that the locale of the tests does not matter. */
    private String run(String script, String url) throws Exception {
        var builder = new ProcessBuilder("bash").directory(folder.toFile()).redirectErrorStream(true);
        var variables = builder.environment();
        variables.keySet().removeIf(name -> name.matches("KONTOR_.*|LC_.*|LANG.*"));
        variables.putAll(Map.of(
                "KONTOR_JAVA_HOME",
                System.getProperty("java.home"),
                "KONTOR_JAVA_OPTS",
                StartUpCache.launcherOptions(),
                "KONTOR_URL",
                url,
                "AT",
                HOME.toString()));
        var shell = builder.start();
        try (var in = shell.getOutputStream()) {
            in.write(script.getBytes(StandardCharsets.UTF_8));
        }
        var said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        shell.waitFor();
        return said;
    }

    @Test
    void withoutALocaleOrWithOneThatIsNotInstalledTextIsUtf8() throws Exception {
        try (var node = TestNode.start(null, Map.of(), Clinic.class)) {
            var said = run("""
                    mkdir Büro && cd Büro
                    printf 'id,Größe\\nMüller,Ä\\nMöller,Ö\\n' > Übersicht.csv
                    "$AT/bin/kontor" import Patient Übersicht.csv --map Größe=lastName
                    LC_CTYPE=C.UTF-8 LC_TIME=xx_XX.UTF-8 "$AT/bin/kontor" get Patient Möller --json
                    cd .. && rm -r Büro
                    """, node.url());
            assertThat(said).contains("2 created", "\"id\":\"Möller\",\"lastName\":\"Ö\"");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "on macOS Java decodes arguments as UTF-8 in every locale")
    void anArgumentThatCannotBeDecodedIsRefused() throws Exception {
        var said = run("""
                "$KONTOR_JAVA_HOME/bin/java" $KONTOR_JAVA_OPTS -jar "$AT/lib/kontor-node.jar" help Müller; echo "jar $?"
                "$AT/bin/kontor" help $'M\\xfcller'; echo "latin $?"
                "$AT/bin/kontor" help $'M\\xef\\xbf\\xbdller'
                """, "");
        assertThat(said)
                .containsSubsequence(
                        "argument 2", "LC_ALL=C.UTF-8\njar 2", "no text in UTF-8", "latin 2", "M\ufffdller");
    }
}
