package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings and secrets as people write them. */
class ProvisionSectionTest {
    @TempDir
    Path folder;

    record Fees(BigDecimal lateFee, Duration grace, List<String> postcodes) {}

    private NodeConfig load(String text, Map<String, String> variables) throws IOException {
        return NodeConfig.load(Files.writeString(folder.resolve("kontor.conf"), text), variables);
    }

    private Object read(String written, Class<?> type) throws IOException {
        var settings =
                load("kontor.settings.x = " + written, Map.of()).provisions().settings();
        return Json.as(settings.read("x", type), type);
    }

    static Stream<Arguments> readable() {
        return Stream.of(
                arguments("0.19", BigDecimal.class, new BigDecimal("0.19")),
                arguments("\"0.190\"", BigDecimal.class, new BigDecimal("0.190")),
                arguments("12345678901234567.89", BigDecimal.class, new BigDecimal("12345678901234567.89")),
                arguments("100", BigDecimal.class, new BigDecimal("100")),
                arguments("0.5", double.class, 0.5),
                arguments("\"14\"", int.class, 14),
                arguments("01067", String.class, "01067"),
                arguments("1.10", String.class, "1.10"),
                arguments("Müller GmbH", String.class, "Müller GmbH"),
                arguments("on", boolean.class, true),
                arguments("false", Boolean.class, false),
                arguments("14 days", Duration.class, Duration.ofDays(14)),
                arguments("PT90M", Duration.class, Duration.ofMinutes(90)),
                arguments("2026-11-01", LocalDate.class, LocalDate.of(2026, 11, 1)),
                arguments("Monday", DayOfWeek.class, DayOfWeek.MONDAY),
                arguments("\"https://example.com/a\"", URI.class, URI.create("https://example.com/a")),
                arguments("[a, 7]", String[].class, new String[] {"a", "7"}),
                arguments("[a, true]", List.class, List.of("a", true)),
                arguments(
                        "{ late-fee = 2.50, grace = 36 h, postcodes = [01067, 10115] }",
                        Fees.class,
                        new Fees(new BigDecimal("2.50"), Duration.ofHours(36), List.of("01067", "10115"))));
    }

    @ParameterizedTest
    @MethodSource("readable")
    void aSettingIsReadAsTheTypeThatTheRuleAsksFor(String written, Class<?> type, Object value) throws IOException {
        assertThat(read(written, type)).isEqualTo(value);
    }

    static Stream<Arguments> unreadable() {
        return Stream.of(
                arguments("\"0,19\"", BigDecimal.class, "expected decimal, got \"0,19\""),
                arguments("\"19%\"", BigDecimal.class, "expected decimal, got \"19%\""),
                arguments("1.000", int.class, "expected integer, got \"1.000\""),
                arguments("3000000000", int.class, "expected integer"),
                arguments("14", Duration.class, "expected a duration"),
                arguments("maybe", boolean.class, "expected boolean"),
                arguments("{ a = 1 }", String.class, "expected text"),
                arguments("\"a b\"", URI.class, "URI"),
                arguments(
                        "{ late-fee = 1, grace = 1 d, postcodes = [], gracee = 2 d }", Fees.class, "gracee: unknown"));
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    void aSettingThatIsNoValueOfTheTypeIsRefusedByName(String written, Class<?> type, String problem) {
        assertThatThrownBy(() -> read(written, type))
                .hasMessageContaining("the setting 'x' cannot be read as " + type.getSimpleName())
                .hasMessageContaining(problem);
    }

    @Test
    void aSecretComesFromAFileAsEditorsSaveItOrFromAVariable() throws IOException {
        var file = Files.writeString(folder.resolve("crm"), "\uFEFFfrom-the-file\r\n");
        var config = load(
                "kontor.secrets { crm.file = \"" + file + "\", bank.variable = KONTOR_BANK }",
                Map.of("KONTOR_BANK", "from-the-variable"));

        var secrets = config.provisions().open().secrets();

        assertThat(secrets.read("crm")).isEqualTo("from-the-file");
        assertThat(secrets.read("bank")).isEqualTo("from-the-variable");
        assertThat(config.report().remarks()).isEmpty();
        assertThat(config.toString()).doesNotContain("from-the-");
    }

    @Test
    void aSecretWithoutAValueStopsANodeButNoCommand() throws IOException {
        var config = load("kontor.secrets.crm.variable = CRM_TOKEN", Map.of());

        assertThatThrownBy(() -> config.provisions().open())
                .hasMessage("kontor.secrets.crm has no value: the variable CRM_TOKEN is not set");
    }

    @Test
    void aSecretThatIsWrittenIntoTheFileIsRefusedWithoutBeingQuoted() {
        assertThat(List.of("crm = \"s3-cr3t\"", "crm.value = \"s3-cr3t\"", "crm.variable = \"s3-cr3t\""))
                .allSatisfy(entry -> assertThatThrownBy(() -> load("kontor.secrets." + entry, Map.of()))
                        .hasMessageContaining("kontor.secrets.")
                        .hasMessageNotContaining("s3-cr3t"));
    }
}
