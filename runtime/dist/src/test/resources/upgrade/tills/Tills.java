package tills;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.step;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import tills.words.$;

/** One rule has a backlog behind a slow partner, and the other is paused. */
public final class Tills implements Business {
    final Rule ring = on($.Till.sold, sale -> {
        step("serve", hours(1), _ -> {
            while (Files.notExists(Path.of(sale.folder(), Long.toString(sale.number())))) {
                LockSupport.parkNanos(200_000_000);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        });
        db.upsert($.Till, sale.till(), $.Till.rung.append(sale.number()));
    });

    final Rule note = on($.Till.counted, sale -> db.upsert($.Till, sale.till(), $.Till.noted.append(sale.number())));
}
