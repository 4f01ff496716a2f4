package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.pekko.words.Cup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TimersTest {
    private static final List<String> CUPS = FaultyNode.cups(50);

    @TempDir
    Path folder;

    private static List<Message> messages(String verb, int from, int to, int least, int most) {
        return IntStream.range(from, to)
                .mapToObj(i -> FaultyNode.message(
                        verb, verb + "-" + i, CUPS.get(i % CUPS.size()), "nobody", least + i * 7 % (most - least)))
                .toList();
    }

    @Test
    void aThousandSleepersWakeOnceAlthoughTheirTimersLieBeyondTheHorizon() {
        try (var node = FaultyNode.open(folder, Duration.ofSeconds(1), Duration.ofMinutes(2), Duration.ofSeconds(30))) {
            // A timer that is set during a refill must not be missed.
            node.store().delay(Duration.ofMillis(300), "due");
            node.submit(messages("napped", 0, 500, 100, 3_000));
            node.submit(messages("posted", 0, 500, 100, 3_000));
            FaultyNode.await("some naps", () -> node.sum(CUPS, Cup::naps) > 20);
            node.submit(messages("napped", 500, 1_000, 100, 3_000));
            FaultyNode.await("every letter", () -> node.sum(CUPS, Cup::letters) >= 500);
            FaultyNode.await("every nap", () -> node.sum(CUPS, Cup::naps) >= 1_000);
            node.awaitRunsEnded();
            assertThat(node.sum(CUPS, Cup::naps)).isEqualTo(1_000);
            assertThat(node.sum(CUPS, Cup::letters)).isEqualTo(500);
        }
    }

    @Test
    void aTimerThatIsDueSoonAfterARestartFires() {
        try (var node = FaultyNode.open(folder, Duration.ofSeconds(1), Duration.ofMinutes(2), Duration.ofSeconds(30))) {
            node.submitUntilAccepted(messages("napped", 0, 300, 2_000, 7_000));
            node.store().delay(Duration.ofMillis(300), "shard");
            node.restart();
            FaultyNode.await("every nap", () -> node.sum(CUPS, Cup::naps) >= 300);
            node.awaitRunsEnded();
            assertThat(node.sum(CUPS, Cup::naps)).isEqualTo(300);
        }
    }

    @Test
    void theThreadsOfTenThousandSleepsAreCollected() {
        Kitchen.THREADS.clear();
        try (var node = FaultyNode.open(folder)) {
            for (int i = 0; i < 10; i++) {
                node.submit(messages("blinked", i * 1_000, (i + 1) * 1_000, 20, 200));
            }
            FaultyNode.await("every try", () -> Kitchen.THREADS.size() >= 20_000);
            node.awaitRunsEnded();
            FaultyNode.await("threads to be collected", () -> {
                System.gc();
                return Kitchen.THREADS.stream()
                                .map(WeakReference::get)
                                .filter(thread -> thread != null)
                                .count()
                        < 500;
            });
        }
    }

    @Test
    void anEntityThatWasIdleLeavesMemoryAndComesBack() {
        var cups = List.of("cup-0");
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMillis(150), Duration.ofSeconds(30))) {
            var letters = new AtomicInteger();
            for (int round = 1; round <= 5; round++) {
                var loads = node.store().calls("entity");
                // A letter that comes before a slow machine has unloaded the entity finds it in memory. The next one
                // comes later.
                var pause = new AtomicReference<>(Duration.ofMillis(400));
                FaultyNode.await("a load in round " + round, () -> {
                    FaultyNode.pass(pause.getAndUpdate(last -> last.multipliedBy(2)));
                    int letter = letters.incrementAndGet();
                    node.submit(List.of(FaultyNode.message("lettered", "letter-" + letter, "cup-0", "nobody", 0)));
                    FaultyNode.await("the letter", () -> node.sum(cups, Cup::letters) == letter);
                    return node.store().calls("entity") > loads;
                });
            }
        }
    }

    @Test
    void messagesThatMeetAnEntityOnItsWayOutOfMemoryAreNotLost() {
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMillis(40), Duration.ofSeconds(2))) {
            for (int round = 0; round < 20; round++) {
                node.submit(messages("lettered", round * 50, round * 50 + 50, 1, 2));
                FaultyNode.pass(Duration.ofMillis(30 + round));
            }
            FaultyNode.await("every letter", () -> node.sum(CUPS, Cup::letters) >= 1_000);
            node.awaitRunsEnded();
            assertThat(node.sum(CUPS, Cup::letters)).isEqualTo(1_000);
            assertThat(node.mostAttempts()).isEqualTo(1);
        }
    }
}
