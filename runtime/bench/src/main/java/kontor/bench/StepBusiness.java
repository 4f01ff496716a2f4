package kontor.bench;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.step;

import kontor.bench.words.$;
import kontor.sdk.Business;
import kontor.sdk.Rule;

/** A rule of so many steps with an empty body, and so many updates. */
public final class StepBusiness implements Business {
    final Rule work = on($.Counter.work, work -> {
        for (int i = 0; i < work.steps(); i++) {
            step("echo", String.class, key -> key);
        }
        for (int i = 0; i < work.updates(); i++) {
            db.upsert($.Counter, work.id(), $.Counter.usage.plus(1L));
        }
        return work.id();
    });
}
