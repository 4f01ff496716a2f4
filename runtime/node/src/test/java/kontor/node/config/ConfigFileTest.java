package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files as people save and type them. */
class ConfigFileTest {
    @TempDir
    private Path folder;

    private NodeConfig from(String text) throws IOException {
        return NodeConfig.load(Files.writeString(folder.resolve("kontor.conf"), text), Map.of());
    }

    private AbstractThrowableAssert<?, ? extends Throwable> refused(String text) {
        return assertThatThrownBy(() -> from(text)).hasFieldOrPropertyWithValue("code", "KON-1001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void theEncodingIsRecognised(String encoding) throws IOException {
        for (var mark : new String[] {"", "\uFEFF"}) {
            var file = folder.resolve("kontor.conf");
            Files.writeString(file, mark + "kontor.data = \"Büro\"\r\n", Charset.forName(encoding));
            assertThat(NodeConfig.load(file, Map.of()).data()).isEqualTo(Path.of("Büro"));
        }
    }

    @Test
    void anotherEncodingIsNamedAndNotGuessed() throws IOException {
        var file = folder.resolve("kontor.conf");
        Files.writeString(file, "kontor.data = \"Büro\"", Charset.forName("windows-1252"));
        assertThatThrownBy(() -> NodeConfig.load(file, Map.of()))
                .hasFieldOrPropertyWithValue("code", "KON-1230")
                .hasMessageContaining("probably Windows-1252; save it as UTF-8");
    }

    @Test
    void includedFilesAreReadLikewiseFromTheSameFolder() throws IOException {
        Files.createDirectories(folder.resolve("parts"));
        Files.writeString(folder.resolve("parts/http.conf"), "kontor.http.port = 1", StandardCharsets.UTF_16);
        Files.writeString(folder.resolve("parts/all.conf"), "include \"http\"\ninclude \"not-there\"");
        var config = from("include \"parts/all.conf\"");
        assertThat(config.http().port()).isEqualTo(1);
        assertThat(config.report().remarks())
                .singleElement()
                .asString()
                .contains(folder.resolve("parts/not-there").toString());
        refused("include required(\"not-there.conf\")").hasMessageContaining("not-there.conf");
        refused("include \"kontor.conf\"").hasMessageContaining("includes itself");
    }

    @Test
    void anIncludedFileThatCannotBeLookedAtDoesNotCountAsMissing() throws IOException {
        Files.createSymbolicLink(folder.resolve("access.conf"), folder.resolve("access.conf"));
        refused("include \"access\"").hasMessageContaining("access.conf cannot be read");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kontor.retension = 90 days         | kontor.retention",
                "kontor.http.prot = 1               | kontor.http.port",
                "kontor.store.acceptLoss = true     | kontor.store.accept-loss",
                "kontor.http.keys = \"a=b\"         | kontor.http.keys-file",
                "kontor.port = 1                    | kontor.http.port",
                "http.port = 1                      | write kontor.http",
                "Kontor.http.port = 1               | write kontor",
                "kontor.ai.providers.mine.uri = \"\" | expected context-tokens, key-file, kind",
                "kontor.fetch.credentials.\"a.example\".value = x | expected file, header, prefix, variable",
            })
    void anUnknownKeyIsNamedWithASuggestion(String line, String meant) {
        refused(line).hasMessageContaining("kontor.conf: 1").hasMessageContaining(meant);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kontor.retention = 30            | 30 without a unit; expected one as 30 days",
                "kontor.retention = \"30\"        | 30 without a unit",
                "kontor.retention = 0 days        | would delete every message",
                "kontor.retention = -3 days       | is negative",
                "kontor.shutdown = 10 Sekunden    | expected one such as 30 seconds",
                "kontor.http.limits.batch = 4     | 4 without a unit; expected one as 4 MiB",
                "kontor.http.port = 8080 ms       | expected a number without a unit",
                "kontor.http.port = 80.5          | expected a number",
                "kontor.http.port = 80800         | ports end at 65535",
                "kontor.shards = -1               | expected 0 or more",
                "kontor.store.accept-loss = maybe | expected true or false",
                "kontor.businesses = shop.jar     | expected one such as [\"shop.jar\"]",
                "kontor.data = “data”             | straight double quotes",
                "kontor.data = 'data'             | straight double quotes",
                "kontor.data = \"C:\\new\"        | control character",
                "kontor.data = \"~/kontor\"       | only a shell expands",
                "kontor.data = \"$HOME/kontor\"   | only a shell expands",
                "kontor.templates = \"/no/such\"  | there is no folder /no/such",
            })
    void anInvalidValueIsRefusedWithAnExample(String line, String right) {
        refused(line).hasMessageContaining(right);
    }

    @Test
    void theExplainedConfigurationCanBeUsed() {
        var config = NodeConfig.load(Path.of("../../conf/kontor.conf"), Map.of());
        assertThat(config.report().settings()).isEmpty();
    }

    @Test
    void allProblemsAreReportedTogether() {
        refused("kontor { retension = 1 day, shutdown = 5 }")
                .hasMessageContaining("retension")
                .hasMessageContaining("5 without a unit");
    }

    @Test
    void otherLibrariesAndValuesToReferToHaveAPlaceInTheFile() throws IOException {
        var config = from("""
                pekko.loglevel = DEBUG
                datastax-java-driver.basic.request.timeout = 2 seconds
                data = "/srv"
                kontor { data = ${data}"/kontor", retention = 1.5 hours, http.limits.batch = 65536 }
                """);
        assertThat(config.data()).isEqualTo(Path.of("/srv/kontor"));
        assertThat(config.retention()).isEqualTo(Duration.ofMinutes(90));
        assertThat(config.http().limits().batchBytes()).isEqualTo(65_536);
    }

    @Test
    void aValueMayReferToItsOwnDefault() throws IOException {
        var config = from("""
                kontor.data = ${kontor.data}"/shop"
                kontor.businesses += "shop.jar"
                kontor.http = ${kontor.http} { port = ${?NO_SUCH_VARIABLE} }
                """);
        assertThat(config.data()).isEqualTo(Path.of("data/shop"));
        assertThat(config.businesses()).containsExactly(Path.of("shop.jar"));
        assertThat(config.report().settings())
                .extracting(Setting::key, Setting::value)
                .containsExactly(tuple("businesses", "[shop.jar]"), tuple("data", "data/shop"));
    }

    @Test
    void aTemplateInAnUnknownEncodingIsFoundAtTheStart() throws IOException {
        Files.writeString(folder.resolve("welcome.txt"), "Subject: Grüße", Charset.forName("windows-1252"));
        assertThatThrownBy(() -> from("kontor.templates = \"" + folder + "\""))
                .hasMessageContaining("welcome.txt")
                .hasMessageContaining("save it as UTF-8");
    }
}
