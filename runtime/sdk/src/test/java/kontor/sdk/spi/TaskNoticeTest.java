package kontor.sdk.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TaskNoticeTest {
    private static final TaskNotice NOTICE =
            new TaskNotice("t-1", "Publish?", "approved or rejected", Instant.parse("2026-11-05T09:00:00Z"));

    @Test
    void theStepIsTheOneThatWaitingRunsHaveRecorded() {
        assertThat(NOTICE.recorded()).isEqualTo("""
                Publish?

                Answer with approved or rejected: POST /db/Task/t-1/complete {"outcome": "..."}
                Please answer by 2026-11-05T09:00:00Z.""");
    }

    @Test
    void aTitleStaysATitleEvenIfItLooksLikeANotice() {
        var odd = new TaskNotice("t-2", NOTICE.recorded(), "yes", null);

        assertThat(TaskNotice.in(odd.recorded())).contains(odd);
        assertThat(TaskNotice.in(NOTICE.recorded())).contains(NOTICE);
        assertThat(TaskNotice.in(NOTICE.recorded() + "\nRegards")).isEmpty();
    }

    @Test
    void theLetterSpeaksToAPerson() {
        assertThat(NOTICE.letter(null))
                .contains("5 November 2026, 09:00 UTC", "in the console")
                .doesNotContain("POST");
    }
}
