package kontor.bench;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.sleepUntil;

import kontor.bench.words.$;
import kontor.sdk.Business;
import kontor.sdk.Rule;

/** The rules of the workloads with a million runs or rows. All add one, so that work that is done twice shows. */
public final class BulkBusiness implements Business {
    final Rule sleep = on($.Sleeper.sleep, sleeper -> {
        sleepUntil(sleeper.until());
        db.upsert($.Sleeper, sleeper.id(), $.Sleeper.fired.plus(1));
    });

    final Rule await = on($.Waiter.queued, waiter -> {
        next($.Waiter.called, about(waiter.id()), days(14));
        db.upsert($.Waiter, waiter.id(), $.Waiter.woken.plus(1));
    });

    final Rule hold = on($.Counter.hold, hold -> {
        sleep(days(14));
        db.upsert($.Counter, hold.id(), $.Counter.usage.plus(1L));
    });

    final Rule forward = on($.Feed.forward, event -> {
        api.fetch(event.url());
        if (db.upsert($.Feed, event.id(), $.Feed.forwarded.plus(1L)).forwarded() != event.number()) {
            db.update($.Feed, event.id(), $.Feed.misplaced.plus(1L));
        }
    });

    final Rule sweep = on($.Reading.sweep, sweep -> {
        each($.Reading, reading -> db.update($.Reading, reading.id(), $.Reading.touched.plus(1)));
    });
}
