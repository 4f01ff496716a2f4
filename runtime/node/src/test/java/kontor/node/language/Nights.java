package kontor.node.language;

import static kontor.node.language.Notes.note;
import static kontor.sdk.Do.*;
import static kontor.sdk.Do.db;

import java.time.Duration;
import kontor.node.language.words.$;
import kontor.node.language.words.Lamp.Touch;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;

/** Schedules, and rules that become due while the node is down. */
public final class Nights implements Business {
    final Rule dozed = on($.Lamp.dozed, touch -> {
        // Until the test creates the lamp: so the run is asleep however long the test takes.
        do {
            sleep(seconds(2));
        } while (db.find($.Lamp, touch.lamp()).isEmpty());
        note(touch.lamp(), "awake");
    });

    final Rule postponed =
            on($.Lamp.postponed, touch -> send($.Lamp.echoed, new Touch(touch.lamp(), null, 1), in(seconds(2))));

    final Rule echoed = on($.Lamp.echoed, touch -> note(touch.lamp(), "echo"));

    final Rule waited = on($.Lamp.waited, touch -> {
        var bell = next($.Bell.rung, $.Bell.hall.is(touch.lamp()));
        note(touch.lamp(), "bell " + bell.number());
    });

    // Takes longer than a second, so ticks arrive while an earlier one is running.
    final Rule slow = every("* * * * * *", () -> {
        World.sees("slow", "begins");
        World.work(Duration.ofMillis(1_400));
        World.sees("slow", "ends");
        note("slow", now().toString());
    });

    final Rule often = every("* * * * * *", () -> note("often", now().toString()));

    final Rule always =
            every("* * * * * *", () -> note("always", now().toString())).missed(Missed.ALL);

    final Rule rare = every("0 0 1 1 *", () -> note("rare", now().toString()));
}
