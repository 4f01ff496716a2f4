package kontor.node.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.node.config.NodeConfig;
import kontor.node.config.StagingFolder;
import kontor.node.move.Move;
import kontor.node.move.NodePresence;
import kontor.node.ownership.Claim.Standing;
import kontor.node.restore.Copies;
import kontor.node.restore.Identity;
import kontor.node.restore.Identity.Role;
import kontor.node.restore.StoredPause;
import kontor.node.restore.Timelines;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.Diagnosis;

/**
 * What commands do with the ownership of a store. All calls block.
 *
 * @param store the store beneath the encryption
 * @param say receives lines for the operator
 */
public record Declarations(NodeConfig config, JournalStore store, Consumer<String> say) {
    private static final String CHECK = "ownership";
    private static final String DECLARE =
            "run ./kontor use-as staging or ./kontor use-as production; see docs/copies.md";

    /** Turns a stopped store into a paused staging system. Refused with KON-3743 or KON-3753. */
    public void useAsStaging() {
        useAsStaging(List.of());
    }

    /** The same, and gives it those of the {@link #kindsOfStorage} that are its {@code own}. Refused with KON-3742 if one has another's marker. */
    public void useAsStaging(List<String> own) {
        requireStopped();
        var before = Identity.of(store.plain());
        // A store that has run as production may be a clone of the one that owns the storage.
        boolean keepsItsOwn = new Copies(store, config.data(), _ -> {}).evidence() == null
                && (before.staging()
                        || (before.role() != Role.ORIGINAL
                                && new StoredPause(store, PekkoNode.CLOCK)
                                        .state()
                                        .paused()));
        // First, so that an interruption leaves no store that passes for production.
        config.store().continuousBackup().ifPresent(_ -> StagingFolder.mark(config.data(), true));
        var staging = Identity.change(
                store.plain(),
                now -> now.renewed(Role.COPY).in(store.databaseIds()).withStaging(true));
        new Copies(store, config.data(), _ -> {}).declare();
        if (keepsItsOwn) {
            forEachClaim(kindsOfStorage(), claim -> carry(claim, before, staging));
        }
        forEachClaim(own, claim -> {
            if (claim.storage().read().isPresent() && !claim.isFirstOwner(staging)) {
                throw new KontorException(
                        Code.STORAGE_NOT_OWNED,
                        "the store is a staging system, but " + claim.storage().title()
                                + " has the marker of another. If you have copied that storage, delete the marker in your copy and try again; see docs/runbooks/staging-copy.md");
            }
            claim.take(staging, List.of());
        });
        owners(staging).forEach(check -> say.accept(check.found()));
    }

    private void carry(Claim claim, Identity before, Identity staging) {
        try {
            if (claim.isFirstOwner(before)) {
                claim.take(staging, List.of());
            }
        } catch (KontorException e) {
            say.accept(claim.storage().title() + " cannot be marked: " + e);
        }
    }

    /** Returns the words by which an operator names storage. */
    public static List<String> kindsOfStorage() {
        return Stream.of(StorageKind.values()).map(kind -> kind.word).toList();
    }

    /** Visits those of some kinds of storage that exist outside the store. */
    void forEachClaim(List<String> kinds, Consumer<Claim> action) {
        var id = Timelines.findStore(store.plain()).orElse("");
        for (var kind : StorageKind.values()) {
            kind.of(config, store, id).filter(_ -> kinds.contains(kind.word)).ifPresent(storage -> {
                try (storage) {
                    if (storage.exists()) {
                        action.accept(StorageOwnership.claim(config, store, kind.word, storage));
                    }
                }
            });
        }
    }

    /** Makes a stopped store the paused owner of its storage. Refused with KON-3743, KON-3746 or KON-3753. */
    public void useAsProduction() {
        requireStopped();
        var id = Timelines.findStore(store.plain()).orElse("");
        var claims = new ArrayList<Claim>();
        try {
            for (var kind : StorageKind.values()) {
                kind.of(config, store, id)
                        .ifPresent(storage -> claims.add(StorageOwnership.claim(config, store, kind.word, storage)));
            }
            requireSilent(claims);
            requireNoWriter();
            new Copies(store, config.data(), say).declare();
            var former = Stream.of(Identity.of(store.plain()).owner(), Identity.FIRST.owner())
                    .distinct()
                    .toList();
            var successor = Identity.change(
                    store.plain(),
                    now -> now.renewed(Role.SUCCESSOR).in(store.databaseIds()).withStaging(false));
            for (var claim : claims) {
                if (claim.storage().exists() && claim.storage().marker().isEmpty()) {
                    claim.take(successor, former);
                } else if (claim.decide(successor) != Standing.OWNED) {
                    Identity.change(store.plain(), now -> now.as(Role.COPY));
                    throw running(claim.storage().title());
                }
            }
            Identity.change(store.plain(), now -> now.as(Role.ORIGINAL));
            config.store().continuousBackup().ifPresent(backup -> {
                backup.declareRestore(config.data());
                StagingFolder.mark(config.data(), false);
            });
        } finally {
            claims.forEach(claim -> claim.storage().close());
        }
    }

    // All are watched before one is taken, so that a refusal leaves the original with everything.
    private static void requireSilent(List<Claim> claims) {
        var watched = new ArrayList<>(claims);
        do {
            for (var claim : List.copyOf(watched)) {
                switch (claim.watch()) {
                    case FOREIGN -> throw running(claim.storage().title());
                    case OWNED -> watched.remove(claim);
                    case UNDECIDED -> {}
                }
            }
        } while (!watched.isEmpty() && Pauses.briefly());
    }

    private void requireNoWriter() {
        var backup = config.store().continuousBackup().orElse(null);
        var place = Places.ofBackup(config.source()).orElse(null);
        if (backup != null && place != null && backup.isBeingWritten(place)) {
            throw running("the backup destination " + place.address());
        }
    }

    private static KontorException running(String storage) {
        return new KontorException(
                Code.ORIGINAL_IS_RUNNING,
                "a node on another copy of this store is using " + storage + "; stop all its nodes, and try again");
    }

    private void requireStopped() {
        NodePresence.requireUnmarked(store);
        if (NodePresence.isInUse(store)) {
            throw Identity.of(store.plain()).isElsewhere(store.databaseIds())
                    ? StorageOwnership.replica()
                    : new KontorException(
                            Code.SOURCE_IN_USE,
                            "a node is running on " + Move.place(config) + "; stop all its nodes, and try again");
        }
    }

    /** Refuses (KON-3721) to back this store up into a destination that belongs to another copy of it. It never takes one over. */
    public void requireDestination(Place place) {
        var id = Timelines.findStore(store.plain()).orElse(null);
        if (id == null) {
            return;
        }
        var storage = StorageKind.backup(place, id);
        var identity = identityAtStart();
        if (identity.isElsewhere(store.databaseIds())) {
            throw new KontorException(
                    Code.BACKUP_OF_ANOTHER,
                    Move.place(config)
                            + " is a copy of the store, and its archives could be taken for those of the original. First "
                            + DECLARE);
        }
        boolean isOfNodes = Places.ofBackup(config.source())
                .filter(own -> own.address().equals(place.address()))
                .isPresent();
        var name = isOfNodes ? StorageKind.BACKUP.word : Ids.hash(place.address());
        var claim = StorageOwnership.claim(config, store, name, storage);
        if (claim.decide(identity.role() == Role.SUCCESSOR ? identity.as(Role.COPY) : identity) != Standing.OWNED) {
            throw new KontorException(
                    Code.BACKUP_OF_ANOTHER,
                    claim.obstacle().of(storage) + ". Name an empty destination, or " + claim.obstacle().remedy);
        }
    }

    // A copy from before version 0.3.0 is recorded as one only by its first node.
    private Identity identityAtStart() {
        var identity = Identity.of(store.plain());
        return new Copies(store, config.data(), _ -> {}).isOfEarlierVersion() ? identity.as(Role.COPY) : identity;
    }

    /** Checks for {@code ./kontor doctor} whether the store is a copy, and whose its storage is. It changes nothing. */
    public List<Diagnosis> examine() {
        var identity = identityAtStart();
        var evidence = Optional.ofNullable(new Copies(store, config.data(), _ -> {}).evidence())
                .or(() -> new Surroundings(config, store).evidenceOfClone(_ -> {}))
                .orElse(null);
        if (evidence != null) {
            return List.of(
                    Diagnosis.note(CHECK, "this store is a copy and starts paused, because " + evidence, DECLARE));
        }
        var checks = new ArrayList<Diagnosis>();
        if (identity.staging()) {
            checks.add(Diagnosis.note(
                    CHECK,
                    "this store is a staging system",
                    "it makes only the external calls in staging.allow-calls"));
        }
        if (identity.role() != Role.SUCCESSOR) {
            checks.addAll(owners(identity));
        }
        return checks;
    }

    /** Returns a note for each storage that is another's, or is unreachable. */
    private List<Diagnosis> owners(Identity identity) {
        var id = Timelines.findStore(store.plain()).orElse("");
        var notes = new ArrayList<Diagnosis>();
        for (var storage : Stream.of(StorageKind.values())
                .flatMap(kind -> kind.of(config, store, id).stream())
                .toList()) {
            try (storage) {
                Obstacle.find(storage, identity)
                        .ifPresent(obstacle -> notes.add(Diagnosis.note(
                                CHECK,
                                obstacle.of(storage),
                                obstacle != Obstacle.OTHER_OWNER
                                        ? obstacle.remedy
                                        : identity.staging() ? "" : DECLARE)));
            } catch (KontorException e) {
                notes.add(Diagnosis.skipped(CHECK, "the owner of " + storage.title() + " cannot be read: " + e, ""));
            }
        }
        return notes;
    }
}
