package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-node-changes")
class CarriersTest {
    private final List<Integer> sizes = new ArrayList<>();
    private final Carriers carriers = new Carriers(2, sizes::add);

    @Test
    void thePoolDoublesWhileThreadsStartLateAndShrinksAfterACalm() {
        IntStream.range(0, 6).forEach(_ -> carriers.probed(false, 0));
        IntStream.range(0, 24).forEach(_ -> carriers.probed(true, 0));
        assertThat(sizes).containsExactly(4, 8, 16, 18);
        IntStream.range(0, 100).forEach(_ -> carriers.probed(true, 0));
        assertThat(sizes).containsExactly(4, 8, 16, 18, 2);
    }

    @Test
    void thePoolOutgrowsLoopsThatNeverEndAndKeepsRoomBesideThem() {
        IntStream.range(0, 6).forEach(_ -> carriers.probed(false, 0));
        carriers.starved();
        carriers.probed(false, 0);
        IntStream.range(0, 100).forEach(_ -> carriers.probed(true, 30));
        assertThat(sizes).containsExactly(4, 8, 16, 18, 36, 32);
    }

    @Test
    void moreComputationsThanCoresAllBegin() throws InterruptedException {
        Carriers.watch();
        int count = Runtime.getRuntime().availableProcessors() + 24;
        var begun = new CountDownLatch(count);
        long until = System.nanoTime() + Patience.USUAL.toNanos();
        var threads = IntStream.range(0, count)
                .mapToObj(_ -> Thread.startVirtualThread(() -> {
                    begun.countDown();
                    while (begun.getCount() > 0 && System.nanoTime() < until) {
                        Thread.onSpinWait();
                    }
                }))
                .toList();
        for (var thread : threads) {
            thread.join();
        }
        assertThat(System.nanoTime()).as("none had to wait for another's end").isLessThan(until);
    }
}
