package kontor.pekko.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.pekko.FaultyNode;
import org.junit.jupiter.api.Test;

class OverlappingCursorTest {
    private static LoggedMessage at(long position) {
        return new LoggedMessage(position, FaultyNode.message("filled", "m" + position, "c", "d", 0), List.of());
    }

    private static List<Long> positions(List<LoggedMessage> messages) {
        return messages.stream().map(LoggedMessage::position).toList();
    }

    private static long seconds(double seconds) {
        return TimeUnit.MILLISECONDS.toNanos((long) (seconds * 1_000));
    }

    @Test
    void aMessageThatBecomesVisibleLateIsDeliveredOnce() {
        var cursor = new OverlappingCursor(10, seconds(0));
        assertThat(cursor.from(seconds(1))).isEqualTo(10);
        assertThat(positions(cursor.undelivered(List.of(at(11), at(13))))).containsExactly(11L, 13L);
        assertThat(cursor.from(seconds(2))).isEqualTo(10);
        assertThat(positions(cursor.undelivered(List.of(at(11), at(12), at(13)))))
                .containsExactly(12L);
    }

    @Test
    void oldMessagesAreNotReadAgain() {
        var cursor = new OverlappingCursor(0, seconds(0));
        for (long i = 1; i <= 30; i++) {
            long from = cursor.from(seconds(i));
            assertThat(from).isEqualTo(Math.max(0, i - 1 - OverlappingCursor.MAX_DELAY.toSeconds()));
            var read = LongStream.rangeClosed(from + 1, i)
                    .mapToObj(OverlappingCursorTest::at)
                    .toList();
            assertThat(positions(cursor.undelivered(read))).containsExactly(i);
        }
    }
}
