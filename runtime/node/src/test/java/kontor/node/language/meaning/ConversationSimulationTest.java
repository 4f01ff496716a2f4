package kontor.node.language.meaning;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.after;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.select;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.upon;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events of two types join a run that continues itself, ends and starts again, while shards and nodes die. */
@Tag("slow")
class ConversationSimulationTest {
    private static final String ID = VirtualRecital.ID;

    static final class FirstEdition implements Business {
        final Rule cued =
                on($.Recital.cued, cue -> listen(note(cue))).joiningOpenRun().exclusiveWith("ear");
        final Rule prompted = on($.Recital.prompted, cue -> listen(note(cue)))
                .joiningOpenRun()
                .exclusiveWith("ear");
        final Rule resumed =
                on($.Recital.resumed, state -> listen(state.from())).exclusiveWith("ear");
    }

    @KontorEdition(2)
    static final class SecondEdition implements Business {
        final Rule cued =
                on($.Recital.cued, cue -> listen(note(cue))).joiningOpenRun().exclusiveWith("ear");
        final Rule prompted = on($.Recital.prompted, cue -> listen(note(cue)))
                .joiningOpenRun()
                .exclusiveWith("ear");
        final Rule resumed =
                on($.Recital.resumed, state -> listen(state.from())).exclusiveWith("ear");
    }

    private static int note(Recital.Cue cue) {
        db.upsert($.Recital, ID, $.Recital.lines.append(String.valueOf(cue.number())));
        return cue.number();
    }

    /** The last number decides whether the run pauses, ends or continues. */
    private static void listen(int first) {
        for (int last = first; last % 7 != 0; ) {
            if (last % 5 == 0) {
                sleep(hours(2));
            }
            last = select(
                    upon($.Recital.cued, about(ID), ConversationSimulationTest::note),
                    upon($.Recital.prompted, about(ID), ConversationSimulationTest::note),
                    after(hours(1), () -> 0));
            if (last % 2 == 1) {
                continueAs(
                        $.Recital.resumed,
                        new Recital.Resumed(ID, new Recital.Begun(ID, 0, true, true), Instant.EPOCH, last));
            }
        }
    }

    @Test
    @Simulator
    void eachEventIsHandledOnceAndThoseOfOneTypeInOrder() {
        Seeds.first(40, 1512644997, 303250798).forEach(ConversationSimulationTest::simulate);
    }

    private static void simulate(long seed) {
        var recital = new VirtualRecital(seed % 2 == 0 ? SecondEdition.class : FirstEdition.class, seed);
        var random = recital.dice.random();
        var cues = new ArrayList<String>();
        var prompts = new ArrayList<String>();
        for (int number = 1; number <= 60; number++) {
            if (random.nextInt(6) == 0) {
                recital.node.advance(Duration.ofMinutes(30L * random.nextInt(6)));
            }
            recital.node.work(random.nextInt(3) * random.nextInt(20));
            boolean isCue = random.nextInt(4) > 0;
            (isCue ? cues : prompts).add(String.valueOf(number));
            recital.submit(isCue ? $.Recital.cued : $.Recital.prompted, number, new Recital.Cue(ID, number));
        }
        recital.node.advance(Duration.ofDays(9));

        var lines = recital.lines();
        assertThat(lines).as("seed %d", seed).filteredOn(cues::contains).isEqualTo(cues);
        assertThat(lines).as("seed %d", seed).filteredOn(prompts::contains).isEqualTo(prompts);
        assertThat(recital.runs())
                .as("seed %d", seed)
                .extracting(RunRecord::state)
                .containsOnly(RunState.COMPLETED);
    }
}
