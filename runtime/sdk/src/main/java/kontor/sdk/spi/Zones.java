package kontor.sdk.spi;

import java.time.DateTimeException;
import java.time.ZoneId;
import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;

/** Reads the names of time zones. */
@ApiStatus.Internal
public final class Zones {
    private Zones() {}

    /** Returns the zone with this id. Refused (KON-1160) if there is none. */
    public static ZoneId of(String id) {
        try {
            return ZoneId.of(id.strip());
        } catch (DateTimeException e) {
            throw new KontorException(
                    Code.UNKNOWN_ZONE,
                    "'" + id + "' is not a time zone; expected a name such as Europe/Berlin or UTC",
                    e);
        }
    }
}
