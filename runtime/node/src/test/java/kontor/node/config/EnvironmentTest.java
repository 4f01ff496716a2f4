package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Variables, keys and secrets as people set and save them. */
class EnvironmentTest {
    private static final String KEY = "0123456789abcdef0";
    private static final Path EXPLAINED = Path.of("../../docs/configuration.md");

    @TempDir
    private Path folder;

    private static NodeConfig with(String... variables) {
        var environment = new TreeMap<String, String>();
        for (int i = 0; i < variables.length; i += 2) {
            environment.put(variables[i], variables[i + 1]);
        }
        return NodeConfig.load(null, environment);
    }

    private NodeConfig keys(String text) throws IOException {
        Files.writeString(folder.resolve("keys"), text);
        var conf = Files.writeString(
                folder.resolve("kontor.conf"), "kontor.http.keys-file = \"" + folder.resolve("keys") + "\"");
        return NodeConfig.load(conf, Map.of("KONTOR_HTTP_KEYS", ""));
    }

    @Test
    void quotesAroundAVariableAreNoPartOfIt() {
        for (var value : new String[] {"\"data\"", "'data'", "“data”"}) {
            assertThatThrownBy(() -> with("KONTOR_DATA", value))
                    .hasMessageContaining("KONTOR_DATA has quotes around its value");
        }
        assertThatThrownBy(() -> with("KONTOR_HTTP_KEYS", "\"alice=" + KEY + "\""))
                .hasMessageContaining("quotes")
                .hasMessageNotContaining(KEY);
    }

    @Test
    void trailingWhitespaceIsNotPartOfAVariable() {
        var config = with("KONTOR_HTTP_HOST", "127.0.0.1 ", "KONTOR_HTTP_PORT", "81\r", "KONTOR_DATA", "here\r\n");
        assertThat(config.http().host()).isEqualTo("127.0.0.1");
        assertThat(config.http().port()).isEqualTo(81);
        assertThat(config.data()).isEqualTo(Path.of("here"));
    }

    @Test
    void anUnknownVariableIsReportedWithASuggestion() {
        assertThat(with("KONTOR_HTTP_PROT", "1", "KONTOR_RETENTION", "60")
                        .report()
                        .remarks())
                .anyMatch(remark -> remark.contains("KONTOR_HTTP_PROT") && remark.contains("KONTOR_HTTP_PORT"))
                .anyMatch(remark -> remark.contains("KONTOR_RETENTION"));
        assertThat(with(
                                "KONTOR_PORT", "tcp://10.0.0.1:8080",
                                "KONTOR_PORT_8080_TCP_ADDR", "10.0.0.1",
                                "KONTOR_HEADLESS_SERVICE_HOST", "10.0.0.1",
                                "KONTOR_OLLAMA_URL", "http://localhost:11434/v1")
                        .report()
                        .remarks())
                .isEmpty();
    }

    @Test
    void everyVariableThatIsExplainedIsKnown() throws IOException {
        var explained = new TreeMap<String, String>();
        Pattern.compile("\\bKONTOR_[A-Z0-9_]*[A-Z0-9]\\b")
                .matcher(Files.readString(EXPLAINED))
                .results()
                .forEach(found -> explained.put(found.group(), ""));
        assertThat(explained).containsKeys("KONTOR_HTTP_PORT", "KONTOR_CONF", "KONTOR_OLLAMA_URL");
        assertThat(NodeConfig.load(null, explained).report().remarks()).isEmpty();
    }

    @Test
    void aKeyBehindACommentMarkLetsNobodyIn() throws IOException {
        assertThat(keys("alice=" + KEY + "\r\n# bob=" + KEY + "1,carl=" + KEY + "2\n  #dora=" + KEY + "\n\n")
                        .http()
                        .keys())
                .containsExactly(Map.entry("alice", KEY));
        assertThat(keys("alice=" + KEY + "   # her laptop").http().keys()).containsEntry("alice", KEY);
        assertThatThrownBy(() -> keys("//bob=" + KEY))
                .hasMessageContaining("# before a comment")
                .hasMessageNotContaining(KEY);
        assertThat(with("KONTOR_HTTP_KEYS", "alice=" + KEY + ",#bob=" + KEY)
                        .http()
                        .keys())
                .containsOnlyKeys("alice");
    }

    @Test
    void anEmptyVariableLeavesTheKeysFileInForce() throws IOException {
        assertThat(keys("alice=" + KEY).http().open()).isFalse();
    }

    @Test
    void aFileWithoutAKeyDoesNotOpenTheNode() {
        assertThatThrownBy(() -> keys("# alice=" + KEY))
                .isInstanceOf(KontorException.class)
                .hasMessageContaining("has no key");
    }

    @Test
    void aSecretIsReadAsAnEditorSavesIt() throws IOException {
        var file = folder.resolve("token");
        Files.writeString(file, "\uFEFFxoxb-1\r\n\r\n", StandardCharsets.UTF_16LE);
        assertThat(slack(file)).isEqualTo("xoxb-1");
        Files.writeString(file, "xoxb-1\nxoxb-2\n");
        assertThatThrownBy(() -> slack(file)).hasMessageContaining("more than one line");
        Files.writeString(file, "\n");
        assertThatThrownBy(() -> slack(file)).hasMessageContaining("is empty");
        Files.delete(file);
        assertThatThrownBy(() -> slack(file)).hasMessageContaining("there is no file");
    }

    private String slack(Path token) throws IOException {
        var conf = Files.writeString(folder.resolve("slack.conf"), "kontor.slack.token-file = \"" + token + "\"");
        return Objects.requireNonNull(
                        NodeConfig.load(conf, Map.of()).connectors().slack())
                .token();
    }

    @Test
    void productionNeedsKeysAndMakesNothingUp() {
        assertThatThrownBy(() -> with("KONTOR_ENV", "production").refuseOpenProduction())
                .hasFieldOrPropertyWithValue("code", "KON-1231");
        var keyed = with("KONTOR_ENV", "production", "KONTOR_HTTP_KEYS", "alice=" + KEY);
        assertThatCode(keyed::refuseOpenProduction).doesNotThrowAnyException();
        assertThat(keyed.http().madeUp()).isEmpty();
        assertThat(with("KONTOR_STRIPE_KEY", "sk_test_1").http().madeUp())
                .containsExactly("parcels", "answers of language models");
    }

    @Test
    void noParcelLeavesForAPaymentThatIsMadeUp() {
        for (var environment : new String[] {"development", "production"}) {
            assertThatThrownBy(() -> with(
                            "KONTOR_ENV", environment,
                            "KONTOR_SHIPPO_KEY", "shippo_live_1",
                            "KONTOR_STRIPE_KEY", "sk_test_1"))
                    .hasFieldOrPropertyWithValue("code", "KON-1232");
        }
        assertThatThrownBy(() -> with("KONTOR_SHIPPO_KEY", "shippo_live_1"))
                .hasFieldOrPropertyWithValue("code", "KON-1232");
        assertThatCode(() -> with("KONTOR_SHIPPO_KEY", "shippo_live_1", "KONTOR_STRIPE_KEY", "rk_live_1"))
                .doesNotThrowAnyException();
    }

    @Test
    void cassandraWithoutTlsIsWarnedOfBeyondThisMachine() {
        assertThat(with("KONTOR_STORE", "cassandra").report().remarks()).isEmpty();
        assertThat(with("KONTOR_STORE", "cassandra", "KONTOR_CASSANDRA_CONTACT_POINTS", "10.0.0.7")
                        .report()
                        .remarks())
                .singleElement()
                .asString()
                .contains("KONTOR_CASSANDRA_TLS=on");
    }

    @Test
    void settingsAreReportedWithTheirOriginAndWithoutSecrets() throws IOException {
        var conf = Files.writeString(folder.resolve("k.conf"), "kontor {\n  shutdown = 5 s\n  http.port = 1\n}");
        var settings = NodeConfig.load(conf, Map.of("KONTOR_HTTP_PORT", "2", "KONTOR_HTTP_KEYS", "alice=" + KEY))
                .report()
                .settings();
        assertThat(settings)
                .containsExactly(
                        new Setting("http.keys-file", "a secret", "KONTOR_HTTP_KEYS"),
                        new Setting("http.port", "2", "KONTOR_HTTP_PORT"),
                        new Setting("shutdown", "5 s", conf + ": 2"));
    }
}
