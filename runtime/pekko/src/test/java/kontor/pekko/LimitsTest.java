package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.Filter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing that a rule makes is too large for the store or the network. */
@Tag("slow")
class LimitsTest {
    @TempDir
    static Path folder;

    private static FaultyNode node;
    private static final LongAccumulator LARGEST = new LongAccumulator(Math::max, 0);

    @BeforeAll
    static void start() {
        node = FaultyNode.open(folder);
    }

    @BeforeEach
    void measureRecords() {
        LARGEST.reset();
        node.store().refuse(write -> {
            if (write instanceof ShardRecord) {
                LARGEST.accumulate(Wire.write(write, ShardRecord.class).length);
            }
            return false;
        });
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void anEntityThatWouldBeTooLargeIsNotChangedAndStaysUsable() {
        for (int i = 0; i < 4; i++) {
            assertThat(node.ran(Pantry.message("stuffed", "big", 250_000)).error())
                    .isNull();
        }
        assertThat(node.ran(Pantry.message("stuffed", "big", 250_000)).error())
                .asString()
                .contains("KON-2414", "at most 1048576");
        assertThat(node.jar("big").version()).isEqualTo(4);
        assertThat(node.ran(Pantry.message("counted", "big", 1)).state()).isEqualTo(RunState.COMPLETED);
    }

    @Test
    void aRequestThatIsTooLargeIsNeitherSentNorRecorded() {
        assertThat(node.ran(Pantry.message("stuffed", "huge", 5_000_000)).error())
                .asString()
                .contains("KON-5105", "the request of step 0");
        assertThat(LARGEST.get()).isLessThan(1_000_000);
    }

    @Test
    void anAnswerThatIsTooLargeIsRefusedToTheRunThatWaits() {
        assertThat(node.ran(Pantry.message("weighed", "any", 5_000_000)).error())
                .asString()
                .contains("KON-5108", "at most 1572864");
    }

    @Test
    void rowsOfAnEachSeeWhatTheirParentReadThoughNoPageCarriesIt() {
        node.ran(Pantry.message("stuffed", "read", 200_000));
        assertThat(node.ran(Pantry.message("swept", "read", 30)).state()).isEqualTo(RunState.COMPLETED);
        var store = node.store().port();
        assertThat(Json.of(node.jar("read").state()).path("count").asLong())
                .isEqualTo(30
                        * store.count("Jar", Filter.EVERY).toCompletableFuture().join());
        assertThat(store.messages(EachPage.TYPE, null, 10, null)
                        .toCompletableFuture()
                        .join()
                        .items())
                .extracting(page -> Json.text(page.message().data()).length())
                .isNotEmpty()
                .allMatch(size -> size < 2_000);
        assertThat(LARGEST.get()).isLessThan(4_000_000);
    }

    @Test
    void batchesThatComeDuringOneWriteBecomeSeveralRecords() {
        node.store().delay(Duration.ofMillis(200), "write");
        var messages = IntStream.range(0, 3_000)
                .mapToObj(i -> FaultyNode.message("rung", "r" + i, "one", "x".repeat(1_500), 0))
                .toList();
        assertThat(node.gateway()
                        .submit(messages, Duration.ZERO)
                        .toCompletableFuture()
                        .join())
                .hasSize(3_000);
        node.store().heal();
        assertThat(LARGEST.get()).isLessThan(1_000_000);
    }
}
