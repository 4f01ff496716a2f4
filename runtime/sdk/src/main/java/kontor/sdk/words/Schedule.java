package kontor.sdk.words;

import java.time.ZoneId;

/**
 * The times at which an {@code every} rule runs.
 *
 * @param cron five fields (minute, hour, day of month, month, day of week), six with seconds first, or a name such as
 *     {@code @daily}
 * @param zone the time zone in which the fields are interpreted
 */
public record Schedule(String cron, ZoneId zone) {
    /** Returns the schedule of a cron expression in UTC. */
    public static Schedule of(String cron) {
        return new Schedule(cron, ZoneId.of("UTC"));
    }
}
