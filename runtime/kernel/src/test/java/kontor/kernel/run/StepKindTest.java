package kontor.kernel.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.Test;

/** The names of steps are stored, and part of their hashes. */
class StepKindTest {
    private static StepRecord step(String kind) {
        return new StepRecord(0, kind, "", "", Json.object(), Outcome.done(), Instant.EPOCH, Instant.EPOCH, 1);
    }

    @Test
    void everyNameThatAReleaseHasStoredIsKnown() {
        var stored = """
                create upsert update delete write forget embed get find createdAt row list search count sum min max
                countBy sumBy each send ask next arrived batch payloads call sleep clock calendar undo undoing undone
                forgotten step sql query setting""";
        assertThat(stored.split("\\s+"))
                .allSatisfy(word -> assertThat(StepKind.of(step(word)).word()).isEqualTo(word));
    }

    @Test
    void theNamesOfTheKindsDiffer() {
        assertThat(Arrays.stream(StepKind.values()).map(StepKind::word)).doesNotHaveDuplicates();
    }

    @Test
    void aStepOfALaterReleaseIsEncryptedAndNeverRepeated() {
        var kind = StepKind.of(step("teleport"));

        assertThat(kind.request()).isEqualTo(StepKind.Request.VALUE);
        assertThat(kind.answer()).isEqualTo(StepKind.Answer.VALUE);
        assertThat(Rereading.forget(List.of(step("get"), step("teleport")), Instant.EPOCH))
                .isEmpty();
    }
}
