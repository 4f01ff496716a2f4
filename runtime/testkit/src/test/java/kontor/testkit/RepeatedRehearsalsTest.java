package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.every;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** Rehearsals of the same businesses share the analysis of their class files, and nothing else. */
class RepeatedRehearsalsTest {
    private static final List<Object> RAN = new ArrayList<>();
    private static final AtomicBoolean IS_RANDOM = new AtomicBoolean();

    public static final class Diary implements Business {
        final Rule daily = every("0 0 * * *", () -> RAN.add(this));
    }

    public static final class Lottery implements Business {
        final Rule daily =
                IS_RANDOM.get() ? every("0 0 * * *", () -> RAN.add(UUID.randomUUID())) : every("0 0 * * *", () -> {});
    }

    @Test
    void eachRehearsalRunsANewInstanceOfItsBusiness() {
        rehearse(Diary.class).after(days(1)).thenNothingFails();
        rehearse(Diary.class).after(days(1)).thenNothingFails();

        assertThat(RAN).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void anInstanceWithOtherCodeIsAnalysedAgain() {
        rehearse(Lottery.class).thenNothingFails();

        IS_RANDOM.set(true);
        assertThatThrownBy(() -> rehearse(Lottery.class)).hasMessageContaining("randomUUID");

        IS_RANDOM.set(false);
        rehearse(Lottery.class).thenNothingFails();
    }
}
