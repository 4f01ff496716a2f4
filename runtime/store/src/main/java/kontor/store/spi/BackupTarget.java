package kontor.store.spi;

import java.time.Duration;
import kontor.store.place.Place;

/**
 * The settings of a continuous backup.
 *
 * @param place receives the backup
 * @param retention how far back every moment can be restored
 * @param spoolBytes how much may wait in the data folder while the place is slow or away
 * @param before sends what the store's rows depend on; it runs every few seconds while the node owns the place, after changes are taken and
 *     before they can be restored
 */
public record BackupTarget(Place place, Duration retention, long spoolBytes, Runnable before) {
    public BackupTarget(Place place, Duration retention, long spoolBytes) {
        this(place, retention, spoolBytes, () -> {});
    }
}
