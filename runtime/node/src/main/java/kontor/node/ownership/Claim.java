package kontor.node.ownership;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import kontor.kernel.message.Wire;
import kontor.node.ownership.Claim.Standing;
import kontor.node.restore.Identity;
import kontor.pekko.PekkoNode;
import org.jspecify.annotations.Nullable;

/** One process's view of who owns one storage. Only {@link #decide} waits. */
final class Claim {
    /** The age at which the owner's nodes replace a marker. Tests shorten it; the margins for a slow owner stay the same. */
    static final Duration RENEWAL = Duration.ofMillis(Long.getLong("kontor.test.marker-renewal-millis", 5_000));

    /** A marker that stays the same for this long has no running owner. */
    static final Duration SILENCE = RENEWAL.plusSeconds(7);

    /** The longest time between two markers of a running owner. */
    private static final Duration LATE_RENEWAL = RENEWAL.plusSeconds(3);

    /** A marker of this age is not watched, whatever the difference between the clocks. */
    private static final Duration LONG_AGO = Duration.ofDays(1);

    private static final int MAX_LISTED = 16;

    /** The answer to whether this store owns the storage. */
    enum Standing {
        OWNED,
        /** The marker is being watched. */
        UNDECIDED,
        FOREIGN
    }

    /** The time of day, and a clock that never jumps. */
    record Clocks(InstantSource date, LongSupplier nanos) {
        static final Clocks SYSTEM = new Clocks(PekkoNode.CLOCK, System::nanoTime);
    }

    private final Storage storage;
    private final Tokens tokens;
    private final String address;
    private final Clocks clocks;

    private @Nullable Marker seen;
    private long seenAt;

    /** Whether another process has written the marker since this one first read or last wrote it. */
    private boolean hasMoved;

    /** Whether the marker's token was in this database. It stays true if a failover loses the token. */
    private boolean isKnown;

    /** Takes the address at which this process reaches its database. */
    Claim(Storage storage, Tokens tokens, String address, Clocks clocks) {
        this.storage = storage;
        this.tokens = tokens;
        this.address = address;
        this.clocks = clocks;
    }

    Storage storage() {
        return storage;
    }

    Tokens tokens() {
        return tokens;
    }

    /** Reads the marker, and writes it if it is missing, due for renewal, or may be taken over. Blocks. */
    synchronized Standing look(Identity identity) {
        if (!storage.exists()) {
            return Standing.OWNED;
        }
        var marker = storage.marker().orElse(null);
        if (marker == null) {
            // Storage that is emptied stays its owner's, who is about to mark it again.
            return seen != null && !seen.owner().equals(identity.owner()) && identity.role() != Identity.Role.SUCCESSOR
                    ? Standing.FOREIGN
                    : write(identity, null, List.of());
        }
        observe(marker);
        if (!marker.owner().equals(identity.owner())) {
            return identity.role() == Identity.Role.SUCCESSOR ? takeOverIfSilent(identity, marker) : Standing.FOREIGN;
        }
        boolean isListed = marker.addresses().contains(address);
        if (!isKnown) {
            // At a known address this is a standby that has lost the last token, unless someone else keeps writing.
            return isListed ? takeOverIfSilent(identity, marker) : Standing.FOREIGN;
        }
        if (isListed) {
            return isDue(marker) ? write(identity, marker, marker.addresses()) : Standing.OWNED;
        }
        // A clone that is only seconds old knows the token too, but will not know the next one.
        return hasMoved || isSilent(marker) ? write(identity, marker, marker.addresses()) : Standing.UNDECIDED;
    }

    /** Looks until the standing is decided, which takes at most {@link #SILENCE}. */
    Standing decide(Identity identity) {
        var standing = look(identity);
        while (standing == Standing.UNDECIDED && Pauses.briefly()) {
            standing = look(identity);
        }
        return standing;
    }

    /** Returns the standing that a successor would get, and writes nothing. */
    synchronized Standing watch() {
        var marker = storage.exists() ? storage.marker().orElse(null) : null;
        if (marker == null) {
            return Standing.OWNED;
        }
        observe(marker);
        if (hasMoved) {
            return Standing.FOREIGN;
        }
        return isSilent(marker) ? Standing.OWNED : Standing.UNDECIDED;
    }

    /** Whether the last marker shows that this store's own line has continued elsewhere, and not just that a copy was here first. */
    synchronized boolean hasContinuedElsewhere(Identity identity) {
        return seen != null
                && (seen.owner().equals(identity.owner()) || seen.deposed().contains(identity.owner()));
    }

    private void observe(Marker marker) {
        if (!marker.equals(seen)) {
            hasMoved = seen != null;
            seen = marker;
            seenAt = clocks.nanos().getAsLong();
            isKnown = false;
        }
        isKnown = isKnown || tokens.has(marker.token());
    }

    private Standing takeOverIfSilent(Identity identity, Marker marker) {
        if (isSilent(marker)) {
            return write(identity, marker, List.of());
        }
        return hasMoved ? Standing.FOREIGN : Standing.UNDECIDED;
    }

    // A node that restarts writes at once if the marker is old, so that the pause of a deployment is not taken for the
    // owner's end.
    private boolean isDue(Marker marker) {
        return watched().compareTo(RENEWAL) >= 0 || (!hasMoved && age(marker).compareTo(LATE_RENEWAL) >= 0);
    }

    // The marker's own time shortens the wait, but never below a renewal: the writer's clock may be behind.
    private boolean isSilent(Marker marker) {
        return (!hasMoved && age(marker).compareTo(LONG_AGO) >= 0)
                || watched().compareTo(age(marker).compareTo(SILENCE) >= 0 ? LATE_RENEWAL : SILENCE) >= 0;
    }

    private Duration age(Marker marker) {
        return Duration.between(marker.at(), clocks.date().instant());
    }

    private Duration watched() {
        return Duration.ofNanos(clocks.nanos().getAsLong() - seenAt);
    }

    private Standing write(Identity identity, @Nullable Marker current, List<String> others) {
        var now = clocks.date().instant();
        var deposed = current == null ? List.<String>of() : newest(current.owner(), current.deposed());
        var marker = new Marker(
                identity.owner(),
                deposed.stream()
                        .filter(owner -> !owner.equals(identity.owner()))
                        .toList(),
                tokens.next(current == null ? null : current.token(), now),
                newest(address, others),
                now);
        storage.write(Wire.write(marker, Marker.class));
        seen = marker;
        seenAt = clocks.nanos().getAsLong();
        hasMoved = false;
        isKnown = true;
        return Standing.OWNED;
    }

    private static List<String> newest(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream())
                .distinct()
                .limit(MAX_LISTED)
                .toList();
    }
}
