package kontor.node.language;

import static kontor.node.language.House.eventually;
import static kontor.node.language.House.fresh;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TimeTest {
    private static final String CLOCK = "Chores.Time.clock";

    @TempDir
    Path folder;

    private static Instant timeOf(House house, String customer, String note) {
        return house.facts(customer).stream()
                .filter(fact -> fact.at("/state/type").asText().equals(note))
                .map(fact -> Instant.parse(fact.at("/state/timestamp").asText()))
                .findFirst()
                .orElseThrow();
    }

    private static List<JsonNode> ticks(House house) {
        return house.items("/schedules").stream()
                .filter(one -> one.path("rule").asText().equals(CLOCK))
                .flatMap(one -> one.path("ticks").valueStream())
                .toList();
    }

    private static List<Instant> times(List<JsonNode> ticks) {
        return ticks.stream()
                .map(tick -> Instant.parse(tick.path("tick").asText()))
                .sorted()
                .toList();
    }

    @Test
    void aDelayedMessageArrivesOnTimeAndTheSenderDoesNotWait() {
        try (var house = House.open(folder)) {
            var customer = fresh("c");
            var run = house.run(house.ask("later", customer), "completed");
            assertThat(run.path("state").asText()).isEqualTo("completed");
            assertThat(house.notes(customer, 2)).containsExactlyInAnyOrder("asked", "delivered");
            var started = Instant.parse(run.path("startedAt").asText());
            assertThat(timeOf(house, customer, "delivered")).isAfterOrEqualTo(started.plusSeconds(1));
            assertThat(timeOf(house, customer, "asked")).isBeforeOrEqualTo(timeOf(house, customer, "delivered"));
        }
    }

    @Test
    void aSleepOutlivesTheNodeAndTheRunGoesOnWhereItWas() {
        var customer = fresh("c");
        String id;
        try (var house = House.open(folder)) {
            id = house.ask("doze", customer);
            assertThat(house.run(id, "sleeping").path("state").asText()).isEqualTo("sleeping");
            assertThat(house.notes(customer, 1)).containsExactly("lay down");
        }
        try (var house = House.open(folder)) {
            house.account(customer, customer);
            assertThat(house.run(id, "completed").path("state").asText()).isEqualTo("completed");
            assertThat(house.notes(customer, 2)).containsExactlyInAnyOrder("lay down", "got up");
            var lay = timeOf(house, customer, "lay down");
            var started = Instant.parse(house.run(id).path("startedAt").asText());
            assertThat(timeOf(house, customer, "got up")).isAfter(lay).isAfterOrEqualTo(started.plusSeconds(1));
        }
    }

    @Test
    void aScheduleTicksOnceASecondUntilItIsPaused() {
        try (var house = House.open(folder)) {
            var first = eventually(() -> ticks(house), ticks -> ticks.size() >= 3);
            var times = times(first);
            assertThat(times).hasSizeGreaterThanOrEqualTo(3);
            assertThat(times)
                    .isEqualTo(IntStream.range(0, times.size())
                            .mapToObj(times.getFirst()::plusSeconds)
                            .toList());
            assertThat(first).extracting(tick -> tick.path("run").asText()).doesNotHaveDuplicates();

            house.operate("/schedules/" + CLOCK + "/pause");
            var paused = ticks(house);
            House.pass(Duration.ofMillis(2_100));
            assertThat(times(ticks(house))).isEqualTo(times(paused));
            // The schedule lists its last ten ticks.
            var runs = house.items("/runs?limit=1000&rule=" + CLOCK);
            assertThat(paused).hasSize(Math.min(10, runs.size()));
            assertThat(house.notes("clock", runs.size())).hasSameSizeAs(runs);

            house.operate("/schedules/" + CLOCK + "/resume");
            var last = times(paused).getLast();
            assertThat(eventually(() -> times(ticks(house)).getLast(), last::isBefore))
                    .isAfter(last);
        }
    }
}
