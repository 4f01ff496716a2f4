package kontor.sdk.words;

import java.time.Instant;
import java.time.ZoneId;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.Zones;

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

    /** Returns the schedule of a cron expression in a time zone, such as {@code Europe/Berlin}. Refused (KON-2469) if there is no such zone. */
    public static Schedule of(String cron, String zone) {
        try {
            return new Schedule(cron, Zones.of(zone));
        } catch (KontorException e) {
            throw new KontorException(Code.INVALID_SCHEDULE, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the first time of this schedule after an instant. This is a recorded step. Refused (KON-2469) if the expression is invalid or never
     * fires.
     */
    public Instant after(Instant start) {
        return Run.current().after(start, this);
    }
}
