package kontor.store.personal;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.personal.PendingErasure;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.KeyFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Destroys keys in a backup, with their old versions, and knows which are gone for good. Calls block, and may come from several threads. */
final class ErasedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(ErasedKeys.class);

    private final BackedUpKeys backup;
    private final Set<String> gone = ConcurrentHashMap.newKeySet();

    /** Keys that are deleted, and whose old versions the place has refused to delete. */
    private final Set<String> versioned = ConcurrentHashMap.newKeySet();

    private volatile String refusal = "";

    ErasedKeys(BackedUpKeys backup) {
        this.backup = backup;
    }

    void destroy(String name) {
        backup.destroy(name);
        deleteVersions(KeyFile.key(name).path(), Set.of(name));
    }

    /** Finishes with deleted keys whose paths begin with a text. A refusal is only noted, since it must not stop the backup. */
    void deleteVersions(String prefix, Set<String> names) {
        if (names.isEmpty()) {
            return;
        }
        try {
            backup.deleteVersions(prefix, names);
            gone.addAll(names);
            versioned.removeAll(names);
        } catch (KontorException e) {
            if (!Code.ERASED_VERSIONS_REMAIN.is(e.code())) {
                throw e;
            }
            if (versioned.isEmpty()) {
                LOG.warn("{}", e.toString());
            }
            refusal = String.valueOf(e.getMessage());
            versioned.addAll(names);
        }
    }

    /** Tries the refused ones again, up to the first refusal. */
    void retry() {
        for (var name : versioned) {
            deleteVersions(KeyFile.key(name).path(), Set.of(name));
            if (versioned.contains(name)) {
                return;
            }
        }
    }

    boolean isGone(String name) {
        return gone.contains(name);
    }

    /** Returns what the backup may still have of some destroyed keys. */
    List<PendingErasure> pending(Collection<String> names) {
        var left = names.stream().filter(name -> !isGone(name)).toList();
        if (left.isEmpty()) {
            return List.of();
        }
        return List.of(
                left.stream().allMatch(name -> versioned.contains(name) || isGone(name))
                        ? new PendingErasure(Code.ERASED_VERSIONS_REMAIN.id(), refusal)
                        : new PendingErasure(
                                Code.FORGETTING_NOT_IN_BACKUP.id(),
                                "the person's key is not yet deleted in " + backup.address()
                                        + ", so a restore would bring them back; make the backup destination reachable, and check that this store owns it"));
    }
}
