package kontor.kernel.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BodyWatchTest {
    private static final String BODY = "kontor.kernel.run.replay.AttemptBody";
    private static final String JSON = "kontor.kernel.model.Json";
    private static final String HOST = RunHost.class.getName();

    private static StackTraceElement[] stack(String... classes) {
        return Stream.concat(Stream.of(classes), Stream.of(HOST, "java.lang.VirtualThread"))
                .map(name -> new StackTraceElement(name, "run", "Shop.java", 7))
                .toArray(StackTraceElement[]::new);
    }

    /** Returns the look at which the attempt ends, or 0 if it lasts an hour. */
    private static int endsAt(BodyWatch watch, boolean mayRun, String... classes) {
        return IntStream.rangeClosed(1, 3_600)
                .filter(_ -> watch.after(stack(classes), mayRun) != null)
                .findFirst()
                .orElse(0);
    }

    private static BodyWatch watch() {
        return new BodyWatch(BodyWatch.LIMIT, RunHost.class);
    }

    @Test
    void aBodyHasFiveMinutesBetweenTwoStepsUnlessItsRuleHasATimeout() {
        assertThat(endsAt(watch(), true, "shop.Shop", BODY)).isEqualTo(300);
        assertThat(endsAt(watch(), false, "java.lang.Object", "shop.Shop", BODY))
                .isEqualTo(300);
        assertThat(endsAt(new BodyWatch(null, RunHost.class), true, "shop.Shop", BODY))
                .isZero();
    }

    @Test
    void aRecordHasTwentySecondsButItsConversionHasNoLimitOfItsOwn() {
        var jackson = "com.fasterxml.jackson.databind.ObjectMapper";
        assertThat(endsAt(watch(), true, "shop.Order", jackson, JSON, BODY)).isEqualTo(20);
        assertThat(endsAt(watch(), true, jackson, JSON, "shop.Shop", BODY)).isEqualTo(300);
    }

    @Test
    void waitingForAStepDoesNotCountButRenderingDoes() {
        assertThat(endsAt(watch(), false, "okhttp3.Call", HOST, "shop.Shop", BODY))
                .isZero();
        assertThat(endsAt(watch(), true, "io.pebbletemplates.For", HOST, "shop.Shop", BODY))
                .isEqualTo(300);
    }
}
