package kontor.kernel.shard;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunLifecycleTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "RUNNING,   false, get,   cancel",
        "SLEEPING,  true,  sleep, cancel wake newest",
        "WAITING,   true,  next,  cancel wake newest",
        "WAITING,   false, next,  cancel newest",
        "BLOCKED,   false, get,   retry cancel newest",
        "RETRYING,  true,  get,   retry cancel wake newest",
        "COMPLETED, false, batch, ''",
        "FAILED,    false, get,   retry cancel newest",
        "REFUSED,   false, get,   retry newest",
        "REFUSED,   false, batch, retry cancel newest",
        "CANCELLED, false, batch, ''"
    })
    void eachStateAllowsItsOperations(RunState state, boolean hasTimer, String firstStep, String expected) {
        var wakeAt = hasTimer ? NOW : null;
        var run = new RunRecord(
                "r-1", 0, "A.b", "/events", "m-1", "A.b", "s", null, state, 1, "f", NOW, null, wakeAt, null, null);
        var step = new StepRecord(0, firstStep, "", "h", Json.object(), null, NOW, null, 1);

        assertThat(RunLifecycle.allowed(run, List.of(step)).stream()
                        .map(Operation::word)
                        .collect(joining(" ")))
                .isEqualTo(expected);
    }
}
