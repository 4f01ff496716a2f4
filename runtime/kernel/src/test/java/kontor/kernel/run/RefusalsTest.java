package kontor.kernel.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
    @ParameterizedTest(name = "{0}: with a waiting caller {1}, without one {2}")
    @CsvSource({
        "KON-2500, refused, refused",
        "KON-2409, refused, refused",
        "KON-2411, refused, refused",
        "KON-2422, refused, refused",
        "KON-4213, refused, failed",
        "KON-4120, refused, failed",
        "KON-2404, refused, tried again",
        "KON-2301, failed, failed",
        "KON-2423, tried again, tried again",
        "KON-4210, tried again, tried again",
        "KON-5001, tried again, tried again",
        "KON-5002, tried again, tried again"
    })
    void aRefusalThatNoRetryCanChangeEndsTheRun(String code, String asked, String listening) {
        assertThat(end(code, true)).isEqualTo(asked);
        assertThat(end(code, false)).isEqualTo(listening);
    }

    private static String end(String code, boolean answers) {
        if (!Refusals.areFinal(code, answers)) {
            return "tried again";
        }
        return Refusals.isAnswer(code, answers) ? "refused" : "failed";
    }
}
