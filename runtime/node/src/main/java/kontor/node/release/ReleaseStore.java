package kontor.node.release;

import static kontor.kernel.port.Futures.await;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.release.Catalog;
import kontor.kernel.release.Catalog.Jar;
import kontor.kernel.release.Manifest;
import kontor.node.internal.Journals;
import kontor.node.restore.Timelines;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;

/**
 * Stores releases in the store's journal, so that both stores and their backups contain them without extra tables. Each
 * version of the catalog is an event, which only one node can append. Jars and manifests are split into chunks, each
 * stored as a snapshot. All calls block.
 */
final class ReleaseStore {
    private static final String CATALOG = "kontor|releases";
    private static final int CHUNK = 512 * 1024;

    /** This many versions of the catalog are retained, so that a slow node finds its sequence number taken. */
    private static final int RETAINED_VERSIONS = 16;

    private static final Bounds ALL = new Bounds(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);

    private final PlainJournal journal;
    private final Map<String, Manifest> manifests = new ConcurrentHashMap<>();
    private volatile State last = new State(0, Catalog.EMPTY);

    /** The catalog and its version number. */
    record State(long sequence, Catalog catalog) {}

    ReleaseStore(PlainJournal journal) {
        this.journal = journal;
    }

    State read() {
        var known = last;
        var later = await(journal.read(
                CATALOG, Math.max(known.sequence + 1, await(journal.highest(CATALOG))), Long.MAX_VALUE, 1));
        if (later.isEmpty()) {
            return known;
        }
        var state = new State(
                later.getFirst().sequence(),
                Wire.read(later.getFirst().payload().bytes(), Catalog.class));
        manifests.keySet().removeIf(id -> state.catalog.release(id).isEmpty());
        last = state;
        return state;
    }

    /** Replaces the catalog. Returns false if another node has replaced it since it was read. */
    boolean replace(State before, Catalog next) {
        if (read().sequence != before.sequence) {
            return false;
        }
        if (!Journals.tryAppend(journal, CATALOG, before.sequence + 1, Wire.write(next, Catalog.class))) {
            return false;
        }
        if (before.sequence > RETAINED_VERSIONS) {
            await(journal.delete(CATALOG, before.sequence - RETAINED_VERSIONS));
        }
        return true;
    }

    /** Stores a candidate, except for the jars that the catalog already has. This does not deploy it. */
    Catalog.Release upload(Candidate candidate, Catalog catalog) {
        long upload = catalog.deployments() + 1;
        var jars = candidate.jars.stream()
                .map(content -> catalog.jars().stream()
                        .filter(jar -> jar.hash().equals(content.hash))
                        .findFirst()
                        .orElseGet(() -> {
                            var jar = new Jar(content.name, content.hash, content.bytes.length, upload);
                            save(key(jar), content.bytes);
                            return jar;
                        }))
                .toList();
        var release = new Catalog.Release(
                candidate.id,
                catalog.release(candidate.id).map(Catalog.Release::upload).orElse(upload),
                jars,
                Lineage.NONE,
                Instant.EPOCH,
                null);
        if (release.upload() == upload) {
            save(key(release), Wire.write(Manifest.of(candidate.code), Manifest.class));
        }
        return release;
    }

    /** Deletes the releases and jars that are no longer in the catalog. */
    void delete(Catalog before, Catalog after) {
        before.releases().stream()
                .filter(release -> after.release(release.id()).isEmpty())
                .forEach(release -> await(journal.deleteSnapshots(key(release), ALL)));
        before.jars().stream()
                .distinct()
                .filter(jar -> !after.jars().contains(jar))
                .forEach(jar -> await(journal.deleteSnapshots(key(jar), ALL)));
    }

    /** Refused with KON-1404 if there is no such release. */
    Manifest manifest(String id) {
        var known = manifests.get(id);
        if (known == null) {
            var release = last.catalog
                    .release(id)
                    .or(() -> read().catalog.release(id))
                    .orElseThrow(() -> new KontorException(
                            Code.NOT_FOUND, "there is no release '" + id + "'; GET /releases lists them"));
            known = Wire.read(load(key(release)), Manifest.class);
            manifests.put(id, known);
        }
        return known;
    }

    /** Returns the model that a release's code has as the newest release of this catalog. */
    Model model(String id, BusinessCode code, Catalog catalog) {
        return code.model().in(catalog.deploymentOf(id, this::manifest).on(Timelines.of(journal)));
    }

    /** Refused with KON-1035 if the bytes do not match the jar's hash. */
    byte[] bytes(Jar jar) {
        var bytes = load(key(jar));
        if (!JarContent.hash(bytes).equals(jar.hash())) {
            throw new KontorException(
                    Code.RELEASE_NOT_LOADED,
                    "the stored jar " + jar.name() + " does not have its SHA-256 " + jar.hash()
                            + "; restore the store from a backup");
        }
        return bytes;
    }

    private static String key(Jar jar) {
        return "kontor|jar|" + jar.hash() + "|" + jar.upload();
    }

    private static String key(Catalog.Release release) {
        return "kontor|release|" + release.id() + "|" + release.upload();
    }

    // The last chunk is never full, which marks the end.
    private void save(String key, byte[] bytes) {
        for (int from = 0; from <= bytes.length; from += CHUNK) {
            await(journal.save(new Snapshot(
                    key,
                    from,
                    0,
                    Journals.packed(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK))),
                    null)));
        }
    }

    private byte[] load(String key) {
        var bytes = new ByteArrayOutputStream();
        for (int from = 0; from == bytes.size(); from += CHUNK) {
            await(journal.load(key, new Bounds(from, from, 0, 0)))
                    .ifPresent(chunk -> bytes.writeBytes(chunk.payload().bytes()));
        }
        return bytes.toByteArray();
    }
}
