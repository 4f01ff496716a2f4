package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.step;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In edition 2, the messages about a subject take effect in their order, also through waits, branches and commands. */
@Tag("slow")
class SubjectOrderTest {
    @KontorEdition(2)
    static final class Office implements Business {
        final Rule plain = on($.Tally.hit, SubjectOrderTest::file);

        final Rule waiting = on($.Tally.listened, hit -> {
            for (int i = 0; i < 2; i++) {
                file(next($.Tally.echoed, about(hit.tally())));
            }
        });

        final Rule fetching = on($.Tally.gathered, hit -> {
            all(List.of(1, 2), Integer.class, item -> step("fetch", Integer.class, _ -> item));
            file(hit);
        });

        final Rule racing = on(
                $.Tally.raced, hit -> file(first(List.of(1), Hit.class, _ -> next($.Tally.sweep, about(hit.tally())))));
        final Rule passing = on($.Tally.toggled, hit -> send($.Tally.sweep, new Hit(hit.tally(), "", hit.number())));

        final Rule asking = on($.Tally.wondered, hit -> {
            send($.Tally.hit, new Hit(hit.tally(), "", 10));
            send($.Tally.take, new Tally.Take(hit.tally(), 11));
            all(List.of(12), Tally.Taken.class, number -> send($.Tally.take, new Tally.Take(hit.tally(), number)));
        });

        final Rule finding = on($.Tally.dozed, hit -> {
            var _ = db.find($.Tally, hit.tally()).orElseThrow(() -> new IllegalStateException("no tally"));
            file(hit);
        });

        final Rule taking = on($.Tally.take, take -> {
            file(new Hit(take.tally(), "", take.number()));
            return new Tally.Taken(1);
        });
    }

    private static void file(Hit hit) {
        db.upsert($.Tally, hit.tally(), $.Tally.seen.append(hit.number()));
    }

    /** Sends the events with the numbers from 1, and expects these numbers in every order of the steps. */
    private static void files(List<Event<Hit>> events, Long... numbers) {
        var story = rehearse(Office.class);
        for (int i = 0; i < events.size(); i++) {
            story.when(events.get(i), new Hit("t", "", i + 1));
        }
        story.inManyOrders(40)
                .then(world -> assertThat(world.entity($.Tally, "t").seen()).containsExactly(numbers));
    }

    @Test
    void aRunThatAnEventWakesTakesThePlaceOfThatEvent() {
        files(
                List.of($.Tally.listened, $.Tally.hit, $.Tally.echoed, $.Tally.hit, $.Tally.echoed, $.Tally.hit),
                2L,
                3L,
                4L,
                5L,
                6L);
    }

    @Test
    void aRunThatThrowsOnAnEmptyFindLetsTheCreationPassAndFindsItsEntityThen() {
        rehearse(Office.class)
                .when($.Tally.dozed, new Hit("t", "", 1))
                .when($.Tally.hit, new Hit("t", "", 2))
                .after(minutes(1))
                .then(world -> assertThat(world.entity($.Tally, "t").seen()).containsExactly(2L, 1L));
    }

    @Test
    void aRunKeepsItsTurnWhileItsBranchesAreAtWork() {
        files(List.of($.Tally.gathered, $.Tally.hit), 1L, 2L);
    }

    @Test
    void itGivesItUpWhenTheyOnlyWait() {
        files(List.of($.Tally.raced, $.Tally.toggled), 2L);
    }

    @Test
    void aCommandDoesNotPassAnEventThatItsRunHasSentBefore() {
        files(List.of($.Tally.wondered), 10L, 11L, 12L);
    }
}
