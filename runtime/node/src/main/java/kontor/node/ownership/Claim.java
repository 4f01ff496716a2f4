package kontor.node.ownership;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import kontor.kernel.message.Wire;
import kontor.node.ownership.Claim.Standing;
import kontor.node.restore.Identity;
import kontor.node.restore.Identity.Role;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One process's view of who owns one storage. Only {@link #decide} waits. */
final class Claim {
    /** The least age at which the owner's nodes replace a marker. Tests shorten it; the margins for a slow owner stay the same. */
    static final Duration RENEWAL = Duration.ofMillis(Long.getLong("kontor.test.marker-renewal-millis", 5_000));

    /** A marker that stays the same for this long has no running owner. */
    static final Duration SILENCE = RENEWAL.plusSeconds(7);

    /** The longest time between two markers of a running owner. */
    private static final Duration LATE_RENEWAL = RENEWAL.plusSeconds(3);

    /** A node at a new database address waits for the next marker, so it must not take longer. */
    static final Duration LONGEST_RENEWAL = Duration.ofMinutes(1);

    /** A marker of this age is not watched, whatever the difference between the clocks. */
    private static final Duration LONG_AGO = Duration.ofDays(1);

    private static final int MAX_LISTED = 16;
    private static final Logger LOG = LoggerFactory.getLogger(Claim.class);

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
    private final Duration period;

    private volatile @Nullable Marker seen;
    private long seenAt;

    /** Whether another process has written the marker since this one first read or last wrote it. */
    private boolean hasMoved;

    /** Whether the marker's token was in this database. It stays true if a failover loses the token. */
    private boolean isKnown;

    /** Whether this process wrote the marker. It then writes the next one too, and the others only step in if that is late. */
    private boolean isWriter;

    private long lease;
    private boolean wasOwned;
    private boolean wasEmpty;
    private boolean holdsData;
    private @Nullable Long unmarkedAt;
    private volatile Obstacle obstacle = Obstacle.OTHER_OWNER;

    Claim(Storage storage, Tokens tokens, String address, Clocks clocks) {
        this(storage, tokens, address, clocks, RENEWAL);
    }

    /** Takes the address at which this process reaches its database, and the wanted time between two markers. */
    Claim(Storage storage, Tokens tokens, String address, Clocks clocks, Duration period) {
        this.period = bounded(period.toMillis());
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

    /** Says why the last look has answered {@link Standing#FOREIGN}. */
    Obstacle obstacle() {
        return obstacle;
    }

    /** Returns how long the last marker must stay the same to have no running owner. */
    private Duration silence() {
        return SILENCE.plus(slack());
    }

    /** Reads the marker, and writes it if it is due for renewal or the storage may be taken. Blocks. */
    synchronized Standing look(Identity identity) {
        if (!storage.exists()) {
            wasEmpty = identity.role() != Role.ORIGINAL && isKnownToBeEmpty();
            return Standing.OWNED;
        }
        var bytes = storage.read();
        var marker = bytes.flatMap(Marker::parse).orElse(null);
        Standing standing;
        if (marker != null) {
            obstacle = Obstacle.OTHER_OWNER;
            standing = ofMarked(identity, marker);
        } else if (wasOwned) {
            standing = write(identity, seen, seen == null ? List.of() : seen.addresses());
        } else if (bytes.isPresent()) {
            obstacle = Obstacle.UNREADABLE_MARKER;
            standing = Standing.FOREIGN;
        } else {
            standing = ofUnmarked(identity);
        }
        wasOwned = standing == Standing.OWNED;
        return standing;
    }

    // A store without personal data must not depend on its key storage.
    private boolean isKnownToBeEmpty() {
        try {
            return storage.isEmpty();
        } catch (KontorException e) {
            return false;
        }
    }

    private Standing ofUnmarked(Identity identity) {
        // Storage that is emptied stays its owner's, who is about to mark it again.
        if (seen != null && !seen.owner().equals(identity.owner()) && identity.role() != Role.SUCCESSOR) {
            return Standing.FOREIGN;
        }
        if (identity.role() == Role.ORIGINAL || wasEmpty || (!holdsData && storage.isEmpty())) {
            return write(identity, null, List.of());
        }
        holdsData = true;
        obstacle = Obstacle.UNMARKED_DATA;
        // An original that has never written a marker may be running unseen.
        if (identity.role() == Role.COPY || tokens.latest().isEmpty()) {
            return Standing.FOREIGN;
        }
        return staysUnmarked() ? write(identity, null, List.of()) : Standing.UNDECIDED;
    }

    /** Whether a running owner would have put the marker back by now. */
    private boolean staysUnmarked() {
        long now = clocks.nanos().getAsLong();
        if (unmarkedAt == null) {
            unmarkedAt = now;
        }
        return now - unmarkedAt >= LATE_RENEWAL.toNanos();
    }

    private Standing ofMarked(Identity identity, Marker marker) {
        observe(marker);
        if (!marker.owner().equals(identity.owner())) {
            // The copy has found it empty while the original ran a version without markers.
            if (marker.ofCopy()
                    && identity.role() == Role.ORIGINAL
                    && identity.owner().equals(Identity.FIRST.owner())
                    && tokens.latest().isEmpty()) {
                return write(identity, marker, List.of());
            }
            return identity.role() == Role.SUCCESSOR ? takeOverIfSilent(identity, marker) : Standing.FOREIGN;
        }
        boolean isListed = marker.addresses().contains(address);
        if (!isKnown) {
            // At a known address this is a standby that has lost the last token, unless someone else keeps writing.
            return isListed ? takeOverIfSilent(identity, marker) : Standing.FOREIGN;
        }
        if (isListed) {
            return isDue(marker) ? write(identity, marker, marker.addresses()) : confirm(marker);
        }
        // A clone that is only seconds old knows the token too, but will not know the next one.
        return hasMoved || isSilent(marker) ? write(identity, marker, marker.addresses()) : Standing.UNDECIDED;
    }

    // Between rare markers, a starting node learns from the database that others use the storage.
    private Standing confirm(Marker marker) {
        var now = clocks.date().instant();
        if (slack().isPositive()
                && tokens.latest()
                        .filter(latest ->
                                Duration.between(latest.at(), now).abs().compareTo(RENEWAL) < 0)
                        .isEmpty()) {
            tokens.confirm(marker.token(), now);
        }
        return Standing.OWNED;
    }

    /** Marks the storage whatever it holds, as taken from the {@code deposed} owners. */
    synchronized void take(Identity identity, List<String> deposed) {
        write(identity, storage.marker().orElse(null), List.of(), deposed);
    }

    /** Whether this very database has marked the storage, and has taken it from nobody. */
    boolean isFirstOwner(Identity identity) {
        return storage.marker()
                .filter(marker -> marker.owner().equals(identity.owner())
                        && marker.deposed().isEmpty()
                        && marker.addresses().contains(address)
                        && tokens.has(marker.token()))
                .isPresent();
    }

    /** Looks until the standing is decided, which takes at most {@link #silence}. */
    Standing decide(Identity identity) {
        var standing = look(identity);
        while (standing == Standing.UNDECIDED && Pauses.briefly()) {
            standing = look(identity);
        }
        return standing;
    }

    /** Returns the standing that a successor would get, and writes nothing. */
    synchronized Standing watch() {
        if (!storage.exists()) {
            return Standing.OWNED;
        }
        var marker = storage.marker().orElse(null);
        if (marker == null) {
            holdsData = holdsData || !storage.isEmpty();
            return !holdsData || tokens.latest().isEmpty() || staysUnmarked() ? Standing.OWNED : Standing.UNDECIDED;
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
        unmarkedAt = null;
        if (!marker.equals(seen)) {
            hasMoved = seen != null;
            seen = marker;
            seenAt = clocks.nanos().getAsLong();
            isKnown = false;
            isWriter = false;
        }
        isKnown = isKnown || tokens.has(marker.token());
    }

    private Standing takeOverIfSilent(Identity identity, Marker marker) {
        if (isSilent(marker)) {
            var standing = write(identity, marker, List.of());
            if (!marker.owner().equals(identity.owner())) {
                LOG.warn(
                        "{} this restored store has taken over {}, which its original last used at {}. If the restore is only a trial,"
                                + " stop it, and run ./kontor use-as staging on it and ./kontor use-as production on the original; see docs/copies.md",
                        Code.STORAGE_TAKEN_OVER,
                        storage.title(),
                        marker.at());
            }
            return standing;
        }
        return hasMoved ? Standing.FOREIGN : Standing.UNDECIDED;
    }

    // A node that restarts writes at once if the marker is old, so that the pause of a deployment is not taken for the
    // owner's end.
    private boolean isDue(Marker marker) {
        // A long period need not be a multiple of the time between two looks, so it ends one look early.
        var look = RENEWAL.dividedBy(2);
        var due = bounded(RENEWAL.plus(slack()).minus(look).toMillis());
        boolean isLate = age(marker).compareTo(due.plus(slack().isZero() ? look.dividedBy(2) : look)) >= 0;
        return watched().compareTo(isWriter || isLate ? due : due.plus(look)) >= 0
                || (!hasMoved && age(marker).compareTo(LATE_RENEWAL.plus(slack())) >= 0);
    }

    /** Returns how much longer than {@link #RENEWAL} the last marker lasts. */
    private Duration slack() {
        var last = seen;
        return bounded(last == null ? 0 : last.periodMillis()).minus(RENEWAL);
    }

    private static Duration bounded(long periodMillis) {
        return Duration.ofMillis(Math.clamp(periodMillis, RENEWAL.toMillis(), LONGEST_RENEWAL.toMillis()));
    }

    // The marker's own time shortens the wait, but never below a renewal: the writer's clock may be behind.
    private boolean isSilent(Marker marker) {
        return (!hasMoved && age(marker).compareTo(LONG_AGO) >= 0)
                || watched().compareTo(age(marker).compareTo(silence()) >= 0 ? LATE_RENEWAL.plus(slack()) : silence())
                        >= 0;
    }

    private Duration age(Marker marker) {
        return Duration.between(marker.at(), clocks.date().instant());
    }

    private Duration watched() {
        return Duration.ofNanos(clocks.nanos().getAsLong() - seenAt);
    }

    private Standing write(Identity identity, @Nullable Marker current, List<String> others) {
        return write(
                identity, current, others, current == null ? List.of() : newest(current.owner(), current.deposed()));
    }

    private Standing write(Identity identity, @Nullable Marker current, List<String> others, List<String> deposed) {
        var now = clocks.date().instant();
        lease = tokens.lease(lease);
        var marker = new Marker(
                identity.owner(),
                deposed.stream()
                        .filter(owner -> !owner.equals(identity.owner()))
                        .toList(),
                tokens.next(lease, current == null ? null : current.token(), now),
                newest(address, others),
                now,
                period.toMillis(),
                identity.role() == Role.COPY);
        storage.write(Wire.write(marker, Marker.class));
        seen = marker;
        seenAt = clocks.nanos().getAsLong();
        hasMoved = false;
        isKnown = true;
        isWriter = true;
        return Standing.OWNED;
    }

    private static List<String> newest(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream())
                .distinct()
                .limit(MAX_LISTED)
                .toList();
    }
}
