package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.place.Place;
import kontor.store.spi.KeyFile;

/**
 * The part {@code keys/} of a backup, which has the layout of a key folder. Its {@code folder.json} also has a version and a checksum; the
 * encryption of a key is its checksum. All calls block.
 */
final class BackedUpKeys {
    private static final int VERSION = 1;
    private static final int AT_ONCE = 16;

    private final Place place;

    BackedUpKeys(Place backup) {
        this.place = backup.under("keys");
    }

    String address() {
        return place.address();
    }

    String address(String path) {
        return place.address() + "/" + path;
    }

    /** Returns the {@link RootKeys} as they are stored, if the backup has any. Refused with KON-3702 if they are altered or too new. */
    Optional<JsonNode> root() {
        var root = storedRoot();
        if (root.isPresent() && !isIntact(root.get())) {
            throw unusable(address(RootKeys.FILE)
                    + " is cut or altered; a start of the node that has the key folder writes it again");
        }
        return root;
    }

    private Optional<JsonNode> storedRoot() {
        var root = place.read(RootKeys.FILE).map(BackedUpKeys::parsed);
        if (root.isPresent() && root.get().path("version").asInt() > VERSION) {
            throw unusable(
                    address(RootKeys.FILE) + " has the version " + root.get().path("version")
                            + ", and this release reads up to " + VERSION + "; use a newer release");
        }
        return root;
    }

    private static boolean isIntact(JsonNode root) {
        return root.path("checksum").asText().equals(checksum(root));
    }

    static JsonNode parsed(byte[] root) {
        try {
            return Json.parse(root);
        } catch (KontorException e) {
            // The parser's message would quote the keys.
            return Json.object();
        }
    }

    /** Stores the {@link RootKeys}. Refused with KON-3702 if the backup has those of another folder. */
    void putRoot(ObjectNode root) {
        var before = storedRoot().filter(BackedUpKeys::isIntact).orElse(null);
        if (before != null && !before.path("id").equals(root.path("id"))) {
            throw unusable(address()
                    + " has the keys of another store; give each store a destination of its own in backup.to");
        }
        if (before == null || !checksum(before).equals(checksum(root))) {
            place.put(
                    RootKeys.FILE,
                    Json.bytes(root.deepCopy().put("version", VERSION).put("checksum", checksum(root))));
        }
    }

    private static String checksum(JsonNode root) {
        return Ids.hash(
                root.path("id").asText(),
                root.path("encrypted").asText(),
                root.path("wrapping").asText(),
                root.path("index").asText());
    }

    boolean hasIntactRoot() {
        return storedRoot().filter(BackedUpKeys::isIntact).isPresent();
    }

    Set<KeyFile> list(String slice) {
        return sizes(slice).keySet();
    }

    /** Returns the files whose names begin with a text, with their sizes. */
    Map<KeyFile, Long> sizes(String prefix) {
        var sizes = new HashMap<KeyFile, Long>();
        place.list(prefix).forEach(item -> KeyFile.at(item.name()).ifPresent(file -> sizes.put(file, item.size())));
        return sizes;
    }

    Optional<byte[]> read(KeyFile file) {
        return place.read(file.path());
    }

    void put(KeyFile file, byte[] content) {
        place.put(file.path(), content);
    }

    /** Writes a tombstone, then deletes the key. Idempotent. */
    void destroy(String name) {
        put(KeyFile.tombstone(name), new byte[0]);
        place.delete(KeyFile.key(name).path());
    }

    /** Deletes the old versions of destroyed keys whose paths begin with a text. Refused with KON-3705 if the place does not allow that. */
    void deleteVersions(String prefix, Set<String> names) {
        place.deleteVersions(
                prefix,
                path -> KeyFile.at(path)
                        .filter(file -> file.kind() == KeyFile.Kind.KEY && names.contains(file.name()))
                        .isPresent());
    }

    /** Works on several files at once, since each request waits for the network. Ends at the first failure. */
    static void forEach(Collection<KeyFile> files, Consumer<KeyFile> work) {
        var left = new ConcurrentLinkedQueue<>(files);
        Callable<Boolean> worker = () -> {
            try {
                for (var file = left.poll(); file != null; file = left.poll()) {
                    work.accept(file);
                }
                return true;
            } finally {
                left.clear();
            }
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var done : threads.invokeAll(Collections.nCopies(Math.min(AT_ONCE, left.size()), worker))) {
                if (done.state() == Future.State.FAILED) {
                    throw done.exceptionNow() instanceof RuntimeException e
                            ? e
                            : new IllegalStateException(done.exceptionNow());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KontorException(Code.PLACE_AWAY, "the copying of the persons' keys was interrupted", e);
        }
    }

    static KontorException unusable(String problem) {
        return new KontorException(Code.BACKUP_KEYS_UNUSABLE, problem);
    }
}
