package kontor.testkit;

import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.run.RunState;
import kontor.testkit.words.$;
import kontor.testkit.words.Locker;
import kontor.testkit.words.Locker.Wish;
import org.junit.jupiter.api.Test;

/** A rehearsal keeps unique values as a node does, also when it crashes between the claim and the write. */
class UniqueRehearsalTest {
    @Test
    void theSecondIsRefusedUntilTheFirstGivesItUp() {
        rehearse(Lockers.class)
                .when($.Locker.wanted, new Wish("one", "red"))
                .when($.Locker.wanted, new Wish("two", "red"))
                .when($.Locker.wanted, new Wish("one", "blue"))
                .when($.Locker.wanted, new Wish("three", "red"))
                .when($.Locker.cleared, new Wish("three", "red"))
                .when($.Locker.wanted, new Wish("four", "red"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(world.entity($.Locker, "one").badge()).isEqualTo("blue");
                    assertThat(world.entity($.Locker, "two")).isEqualTo(new Locker("two", null, "KON-2411"));
                    assertThat(world.entity($.Locker, "four").badge()).isEqualTo("red");
                });
    }

    @Test
    void tryCreateTellsThatAUniqueValueIsTaken() {
        rehearse(Lockers.class)
                .when($.Locker.offered, new Wish("one", "red"))
                .when($.Locker.offered, new Wish("two", "red"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(world.entity($.Locker, "one")).isEqualTo(new Locker("one", "red", null));
                    assertThat(world.entity($.Locker, "two")).isEqualTo(new Locker("two", null, "taken"));
                });
    }

    @Test
    void aRunThatDoesNotCatchATakenValueIsRefusedAtOnce() {
        rehearse(Lockers.class)
                .given($.Locker, new Locker("one", "red", null))
                .given($.Locker, new Locker("two", "blue", null))
                .when($.Locker.swapped, new Wish("two", "red"))
                .then(world -> assertThat(world.runs("swapped")).singleElement().satisfies(run -> {
                    assertThat(run.state()).isEqualTo(RunState.REFUSED);
                    assertThat(run.attempts()).isEqualTo(1);
                }));
    }

    @Test
    void aGivenEntityOwnsItsValues() {
        rehearse(Lockers.class)
                .given($.Locker, new Locker("one", "red", null))
                .when($.Locker.wanted, new Wish("two", "red"))
                .then(world ->
                        assertThat(world.entity($.Locker, "two").refused()).isEqualTo("KON-2411"));
    }
}
