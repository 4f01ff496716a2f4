package kontor.kernel.shard.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import kontor.kernel.port.Store.Due;
import org.junit.jupiter.api.Test;

class DueWorkTest {
    private static final int WINDOW = 4;
    private final DueWork work = new DueWork(WINDOW);
    private final Deque<String> atWork = new ArrayDeque<>();

    private void begin() {
        for (var due = work.next(atWork::size); due != null; due = work.next(atWork::size)) {
            atWork.add(due.run());
        }
    }

    private void due(int count) {
        for (int i = 0; i < count; i++) {
            work.add(new Due(Instant.EPOCH, "r" + i, null));
            begin();
        }
    }

    @Test
    void aFewBeginAtOnce() {
        due(16);
        assertThat(atWork).hasSize(16);
    }

    @Test
    void aFloodBeginsInOrderAndAsFastAsItFinishes() {
        due(100_000);
        for (int i = 0; i < 100_000; i++) {
            assertThat(atWork.size()).isBetween(1, i < 16 ? 16 : WINDOW);
            assertThat(atWork.peek()).isEqualTo("r" + i);
            work.finished(atWork.remove());
            begin();
        }
    }

    @Test
    void runsThatNeverFinishDoNotHoldUpTheOthersForEver() {
        due(100);
        for (int i = 0; i < 100; i++) {
            work.nudge();
            begin();
        }
        assertThat(atWork).hasSize(100);
    }
}
