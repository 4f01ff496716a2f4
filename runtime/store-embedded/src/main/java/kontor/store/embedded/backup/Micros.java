package kontor.store.embedded.backup;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** The times of a backup are microseconds since 1970: two writes can be acknowledged within one millisecond. */
final class Micros {
    static final long SECOND = 1_000_000;

    private Micros() {}

    static long now(InstantSource clock) {
        return of(clock.instant());
    }

    static long of(Instant time) {
        return time.getEpochSecond() * SECOND + time.getNano() / 1000;
    }

    static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
