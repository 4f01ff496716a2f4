package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TimelineTest {
    private static final Timeline TWICE = new Timeline(Instant.EPOCH, List.of())
            .after(new Timeline.Restore("one", 10, Instant.EPOCH))
            .after(new Timeline.Restore("two", 20, Instant.EPOCH));

    @Test
    void aPositionKeepsTheMarkOfTheTimelineInWhichItWasWritten() {
        assertThat(LongStream.of(10, 11, 20, 21).mapToObj(position -> TWICE.marked("@" + position, position)))
                .containsExactly("@10", "@11~one", "@20~one", "@21~two");
    }

    @Test
    void aReaderOfAnAbandonedTimelineContinuesWhereThatOneWasLeft() {
        assertThat(Stream.of("@15", "@25~one", "@25~abandoned", "@25~two").map(TWICE::sharedWith))
                .containsExactly(10L, 20L, 20L, Long.MAX_VALUE);
        assertThat(Timeline.NONE.sharedWith("@25~abandoned")).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTildeInTheIdOfAnEntityIsNoMark() {
        assertThat(Timeline.unmarked("Item.created/a~b/1")).isEqualTo("Item.created/a~b/1");
        assertThat(Timeline.unmarked(TWICE.marked("Item.created/a~b/1"))).isEqualTo("Item.created/a~b/1");
    }
}
