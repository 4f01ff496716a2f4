package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.sdk.Business;
import org.junit.jupiter.api.Test;

class UnplayedStoriesTest {
    static final class Idle implements Business {}

    private static List<String> warnings() {
        return UnplayedStories.warnings().stream()
                .filter(line -> line.contains("(UnplayedStoriesTest.java:"))
                .toList();
    }

    @Test
    void aStoryIsReportedWithItsLineUntilAnAssertionFollows() {
        var story = rehearse(Idle.class).after(days(1)).after(days(1));
        assertThat(warnings()).singleElement().asString().contains("KON-1195", "aStoryIsReportedWithItsLine");

        story.thenNothingFails();
        assertThat(warnings()).isEmpty();

        story.after(days(1));
        assertThat(warnings()).hasSize(1);
        story.thenNothingFails();
    }
}
