package kontor.store.cut;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kontor.sdk.spi.Code;
import kontor.store.place.Place;
import org.jetbrains.annotations.ApiStatus;

/** Notices that nobody backs up a shared store. Its nodes write no archives, although {@code backup.to} suggests so. */
@ApiStatus.Internal
public final class MissingArchives {
    /** A daily backup has failed or was never scheduled if its newest archive is older than this. */
    private static final Duration STALE = Duration.ofHours(25);

    private MissingArchives() {}

    public static boolean isStale(Instant archive, Instant now) {
        return archive.plus(STALE).isBefore(now);
    }

    /** Returns a warning unless the place has a recent archive. */
    public static Optional<String> warning(Place place, Instant now) {
        var newest = new Archives(place).lastUpTo(null);
        if (newest.filter(moment -> !isStale(moment, now)).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                Code.NO_RECENT_ARCHIVE + " backup.to is " + place.address() + ", which has no archive"
                        + newest.map(moment -> " after " + moment).orElse("") + "; expected one of the last "
                        + STALE.toHours()
                        + " hours. The nodes of this store write none, so schedule ./kontor backup; see docs/backup.md#cluster-backup");
    }
}
