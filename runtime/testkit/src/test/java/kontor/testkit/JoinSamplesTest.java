package kontor.testkit;

import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.together;
import static kontor.testkit.Samples.note;
import static kontor.testkit.Samples.noted;
import static kontor.testkit.Samples.open;
import static kontor.testkit.Samples.sample;
import static kontor.testkit.Samples.work;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.words.Branching;
import kontor.testkit.words.$;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Joins that end before all branches have, and branches of different types. */
@Tag("slow")
class JoinSamplesTest {
    record Quote(int cents) {}

    @KontorEdition(2)
    static final class Joins implements Business {
        final Rule async = on($.Matter.opened, _ -> {
                    var both = together(
                            String.class,
                            () -> work("name", 2),
                            Quote.class,
                            () -> new Quote(work("quote", 1).length()));
                    note(both.first() + " " + both.second().cents());
                })
                .when(sample("HelloAsync"));

        final Rule lambdas = on($.Matter.opened, _ -> {
                    var three = together(
                            String.class,
                            () -> work("a", 1) + work("b", 1),
                            Integer.class,
                            () -> 7,
                            Boolean.class,
                            () -> true);
                    note(three.first() + three.second() + three.third());
                    throw refuse("after all");
                })
                .when(sample("HelloAsyncLambda"))
                .without(Rule.Guarantee.UNDO_BRANCHES);

        final Rule discriminator = on(
                        $.Matter.opened,
                        _ -> note(
                                "first " + first(HOURS, String.class, atOnce(3).leavingOthers(), Joins::part)))
                .when(sample("9"));

        final Rule partial = on($.Matter.opened, _ -> join(atOnce(3).enough(2).leavingOthers()))
                .when(sample("30"));

        final Rule cancelling =
                on($.Matter.opened, _ -> join(atOnce(3).enough(2))).when(sample("32"));

        final Rule instances =
                on($.Matter.opened, _ -> join(atOnce(1).enough(2))).when(sample("35"));

        final Rule veto = on($.Matter.opened, _ -> vote(atOnce(3).failFast())).when(sample("43"));

        final Rule quorum = on($.Matter.opened, _ -> vote(atOnce(3).enough(3))).when(sample("impossible"));

        private static final List<Integer> HOURS = List.of(1, 2, 3);

        private static String part(int hours) {
            return work("" + hours, hours);
        }

        private static void join(Branching options) {
            note("joined " + all(HOURS, String.class, options, Joins::part));
        }

        private static void vote(Branching options) {
            all(HOURS, options, hours -> {
                part(hours);
                if (hours == 2) {
                    throw refuse("veto");
                }
            });
        }
    }

    private static Rehearsal played(String sample) {
        return open(Joins.class, sample).after(days(1));
    }

    @Test
    void helloAsyncJoinsTwoTypes() {
        played("HelloAsync").then(noted("quote done", "name done", "name 5"));
    }

    @Test
    void helloAsyncLambdaJoinsThreeSequencesAndUndoesThemWithItsRun() {
        played("HelloAsyncLambda").then(noted("a done", "b done", "ab7true", "b undone", "a undone"));
    }

    @Test
    void pattern9GoesOnAfterTheFirstResultAndLeavesTheOthers() {
        played("9").then(noted("1 done", "first 1", "2 done", "3 done"));
    }

    @Test
    void patterns30And34GoOnAfterEnoughResultsAndLeaveTheOthers() {
        played("30").then(noted("1 done", "2 done", "joined [1, 2, null]", "3 done"));
    }

    @Test
    void pattern32StopsTheOthersAndWaitsForTheirCompensations() {
        played("32").then(noted("1 done", "2 done", "3 undone", "joined [1, 2, null]"));
    }

    @Test
    void pattern35StartsNoFurtherInstanceThanItNeeds() {
        played("35")
                .then(noted("1 done", "2 done", "joined [1, 2, null]"))
                .then(world -> assertThat(world.runs("instances")).hasSize(3));
    }

    @Test
    void pattern43EndsAllBranchesAtAVeto() {
        played("43")
                .then(noted("1 done", "2 done", "2 undone", "3 undone", "1 undone"))
                .thenFails("KON-2500");
    }

    @Test
    void aJoinThrowsAsSoonAsTooFewBranchesAreLeft() {
        played("impossible")
                .then(noted("1 done", "2 done", "2 undone", "3 undone", "1 undone"))
                .thenFails("KON-2500");
    }
}
