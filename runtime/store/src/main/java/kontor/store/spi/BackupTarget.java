package kontor.store.spi;

import java.time.Duration;
import java.util.List;
import kontor.store.place.Place;

/**
 * The settings of a continuous backup.
 *
 * @param place receives the backup
 * @param retention how far back every moment can be restored
 * @param spoolBytes how much may wait in the data folder while the place is slow or away
 * @param before sends what the store's rows depend on; it runs every few seconds while the node owns the place, after changes are taken and
 *     before they can be restored
 * @param interval the time between two shipments
 * @param mirrors those that {@code before} flushes; they are inspected for lost items
 */
public record BackupTarget(
        Place place, Duration retention, long spoolBytes, Runnable before, Duration interval, List<Mirror> mirrors) {
    public BackupTarget(Place place, Duration retention, long spoolBytes) {
        this(place, retention, spoolBytes, () -> {});
    }

    public BackupTarget(Place place, Duration retention, long spoolBytes, Runnable before) {
        this(place, retention, spoolBytes, before, Duration.ofSeconds(1), List.of());
    }

    public BackupTarget every(Duration interval) {
        return new BackupTarget(place, retention, spoolBytes, before, interval, mirrors);
    }

    public BackupTarget preceded(Runnable before) {
        return new BackupTarget(place, retention, spoolBytes, before, interval, mirrors);
    }

    public BackupTarget inspecting(List<Mirror> mirrors) {
        return new BackupTarget(place, retention, spoolBytes, before, interval, mirrors);
    }
}
