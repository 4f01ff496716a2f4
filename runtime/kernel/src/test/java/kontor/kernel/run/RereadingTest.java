package kontor.kernel.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RereadingTest {
    static Stream<Arguments> records() {
        return Stream.of(
                Arguments.of(List.of("find", "list"), List.of(0, 1)),
                Arguments.of(List.of("find", "create", "count", "get"), List.of(2, 3)),
                Arguments.of(List.of("find", "update refused"), List.of(0, 1)),
                Arguments.of(List.of("find", "call refused", "find"), List.of(0, 1, 2)),
                Arguments.of(List.of("find", "ask refused"), List.of()),
                Arguments.of(List.of("find", "send", "find"), List.of(2)),
                Arguments.of(List.of("find", "sleep"), List.of()),
                Arguments.of(List.of("undo", "find"), List.of(1)),
                Arguments.of(List.of("find", "undone", "find"), List.of(2)),
                Arguments.of(List.of("find", "forgotten", "forgotten"), List.of(0)));
    }

    @ParameterizedTest
    @MethodSource("records")
    void readsAfterTheLastEffectAreForgotten(List<String> kinds, List<Integer> forgotten) {
        var steps = Stream.iterate(0, i -> i < kinds.size(), i -> i + 1)
                .map(i -> step(i, kinds.get(i).split(" ")))
                .toList();

        assertThat(Rereading.forget(steps, Instant.EPOCH))
                .allMatch(step -> step.kind().equals("forgotten"))
                .extracting(StepRecord::index)
                .containsExactlyElementsOf(forgotten);
    }

    private static StepRecord step(int index, String... kind) {
        var outcome = kind.length == 1 ? Outcome.done() : new Outcome.Refused("KON-2422", "no");
        return new StepRecord(index, kind[0], "x", "h", Json.object(), outcome, Instant.EPOCH, Instant.EPOCH, 1);
    }
}
