package kontor.store.place;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PatrolTest {
    private final Patrol patrol = new Patrol();

    @Test
    void aSmallPlaceIsListedWholeInEachRound() {
        patrol.counted("", 900);

        assertThat(patrol.nextRound()).containsExactly("");
        assertThat(patrol.nextRound()).containsExactly("");
    }

    @Test
    void aMillionItemsAreListedOnceInTwoHundredRounds() {
        patrol.counted("", 1_000_000);

        assertThat(IntStream.range(0, 200).boxed().flatMap(_ -> patrol.nextRound().stream()))
                .hasSize(16)
                .doesNotHaveDuplicates();
    }
}
