package kontor.testkit.virtual;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;

/** The wall clock of a shard, which may be offset from the true virtual time, and its alarms. */
final class WallClock {
    private final VirtualContext context;
    private final Set<Alarm> alarms = new LinkedHashSet<>();
    private Duration offset = Duration.ZERO;

    private record Alarm(Instant at, Runnable action) {}

    WallClock(VirtualContext context) {
        this.context = context;
    }

    /** Returns the clock's reading at a true time. */
    Instant shows(Instant time) {
        return time.plus(offset);
    }

    void set(Duration newOffset) {
        offset = newOffset;
        alarms.forEach(this::arm);
    }

    /** Runs an action when the clock shows a time. */
    void at(Instant time, Runnable action) {
        var alarm = new Alarm(time, action);
        alarms.add(alarm);
        arm(alarm);
    }

    private void arm(Alarm alarm) {
        context.timers.at(alarm.at().minus(offset), () -> {
            if (!shows(context.now()).isBefore(alarm.at()) && alarms.remove(alarm)) {
                alarm.action().run();
            }
        });
    }

    void forgetAlarms() {
        alarms.clear();
    }
}
