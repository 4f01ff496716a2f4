package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two rentals are booked. Each sleeps for a week, waits for three days, and has a message that is due in twenty. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class ForecastTest {
    @TempDir
    static Path folder;

    private static Path ledger;
    private static Sources yard;
    private static QuietNode stage;

    @BeforeAll
    static void book() throws IOException, InterruptedException {
        ledger = folder.resolve("ledger");
        yard = Hire.sources(ledger);
        stage = new QuietNode(folder, yard);
        book(stage);
    }

    private static void book(QuietNode node) {
        node.happens("Rental.booked", "{'id':'r-1'}");
        node.happens("Rental.booked", "{'id':'r-2'}");
        node.happens("Rental.logged", "{'id':'r-2'}");
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static JsonNode forecast(String... options) {
        var printed = kontor(Stream.concat(Stream.of("forecast", "--json"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(printed.exit()).as(printed.err()).isZero();
        return printed.json();
    }

    /** Returns mails, calls and writes by the days after the booking. */
    private static Map<Long, String> busyDays(Operator node, JsonNode report) {
        var booked = Forecast.day(Instant.parse(
                node.get("/events?type=Rental.booked").at("/items/0/time").asText()));
        var days = new TreeMap<Long, String>();
        for (var day : report.get("days")) {
            own(day).forEach(work -> days.put(
                    LocalDate.parse(day.get("day").asText()).toEpochDay() - booked.toEpochDay(),
                    work.get("mails") + " " + work.get("calls") + " " + work.get("writes")));
        }
        return days;
    }

    private static List<JsonNode> own(JsonNode part) {
        return part.get("rules")
                .valueStream()
                .filter(work -> work.get("rule").asText().matches("Yard.(due|remind)"))
                .toList();
    }

    @Test
    void sleepsWaitsAndDelayedMessagesAreCountedOnTheirDaysAndNothingHappens() {
        var node = stage.operator();
        var last = node.get("/events?limit=1");

        var report = forecast("--url", node.url(), "--days", "60");

        assertThat(busyDays(node, report)).isEqualTo(Map.of(7L, "2 2 0", 10L, "0 0 1", 20L, "2 0 0"));
        assertThat(own(report).getLast().at("/sums/Client.owed").decimalValue()).isEqualByComparingTo("2.50");
        assertThat(node.get("/events?limit=1")).isEqualTo(last);
        assertThat(ledger).doesNotExist();
    }

    @Test
    void aFetchIsCountedAndIsNoFailure() throws IOException, InterruptedException {
        var fetching = yard.edit(
                "sleep(days(7));",
                "sleep(days(7)); api.fetch(kontor.sdk.api.FetchRequest.get(\"https://crm.example\"));");
        try (var other = new QuietNode(Files.createDirectory(folder.resolve("fetching")), fetching)) {
            book(other);

            var report = forecast("--url", other.operator().url());

            assertThat(busyDays(other.operator(), report)).isEqualTo(Map.of(7L, "0 2 0", 20L, "2 0 0"));
            assertThat(report.get("failures")).isEmpty();
            assertThat(report.get("notes").toString()).contains("Yard.remind: 2 of its runs are counted only up to");
        }
    }

    @Test
    void aSubjectGetsItsOwnFutureInOrder() {
        var report = forecast("--url", stage.operator().url(), "--subject", "r-1");

        assertThat(report.get("next").findValuesAsText("what"))
                .containsExactlyInAnyOrder(
                        "Soon to desk@example.com", "step crm", "Client r-1 created", "Due to desk@example.com")
                .endsWith("Client r-1 created", "Due to desk@example.com");
    }

    @Test
    void aFolderHasTheSameForecastAndItsRunsStayWithTheirRelease() throws IOException, InterruptedException {
        var own = Files.createDirectory(folder.resolve("own"));
        var edited = yard.edit("sleep(days(7));", "db.find($.Client, \"x\"); sleep(days(1));")
                .edit("\"Due\", rental.id()", "\"Due\", \"\" + outside()")
                .edit("// rules", "static int outside() { post(); return 1; }");
        var page = own.resolve("forecast.html");
        JsonNode live;
        try (var other = new QuietNode(own, yard)) {
            book(other);
            other.deploy(edited.jar(own));
            live = forecast("--url", other.operator().url());
            assertThat(busyDays(other.operator(), live)).isEqualTo(Map.of(7L, "2 2 0", 10L, "0 0 1"));
        }

        var stored = forecast(
                "--data",
                own.resolve("data").toString(),
                "--conf",
                own.resolve("kontor.conf").toString(),
                "--html",
                page.toString());

        assertThat(own(stored)).isEqualTo(own(live));
        assertThat(List.of(live, stored))
                .allSatisfy(report -> assertThat(report.get("notes").toString()).contains("outside a step"));
        assertThat(Files.readString(page)).contains("<svg", "Yard.remind");
        assertThat(ledger).doesNotExist();
    }

    @Test
    void aLengthOutsideTheLimitIsRefused() {
        assertThat(kontor("forecast", "--days", "0").exit()).isEqualTo(2);
        assertThat(stage.operator().get("/forecast?days=3661").get("code").asText())
                .isEqualTo("KON-1980");
    }
}
