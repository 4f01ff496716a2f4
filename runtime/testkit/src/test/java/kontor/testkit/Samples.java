package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.sdk.Business;
import kontor.sdk.Lambdas;
import kontor.testkit.words.$;
import kontor.testkit.words.Matter;

/** What the tests of workflow patterns share. Their names follow the samples of Temporal and Restate, and the numbered control-flow patterns. */
final class Samples {
    static final String ID = "m";

    private Samples() {}

    static Lambdas.Test<Matter.Opened> sample(String name) {
        return opened -> opened.sample().equals(name);
    }

    static void note(String line) {
        db.upsert($.Matter, ID, $.Matter.lines.append(line));
    }

    /** Takes some hours, and is undone if it is stopped meanwhile or later. */
    static String work(String name, int hours) {
        undo(() -> note(name + " undone"));
        sleep(hours(hours));
        note(name + " done");
        return name;
    }

    /** The same for work that never begins at the same time as other work. */
    static String section(String name, int hours) {
        note(name + " begun");
        return work(name, hours);
    }

    /** Begins a story that is played with a crash at every step. */
    static Rehearsal open(Class<? extends Business> business, String sample) {
        return Rehearsal.rehearse(business)
                .afterCrashAtEveryStep()
                .when($.Matter.opened, new Matter.Opened(ID, sample));
    }

    static Matter.Signal signal(String text) {
        return new Matter.Signal(ID, text);
    }

    static List<String> linesOf(Rehearsed world) {
        return world.find($.Matter, ID).map(Matter::lines).orElse(List.of());
    }

    static Consumer<Rehearsed> noted(String... lines) {
        return world -> assertThat(linesOf(world)).containsExactly(lines);
    }
}
