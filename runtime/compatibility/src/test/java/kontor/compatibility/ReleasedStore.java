package kontor.compatibility;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import kontor.kernel.model.Json;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.XZInputStream;

/**
 * The data that an earlier release left in one kind of store, with the answers that it gave about them.
 *
 * @param release the commit, which names a folder in {@code released}
 * @param kind {@code embedded}, {@code postgres} or {@code cassandra}
 */
record ReleasedStore(String release, String kind) {
    private static final Set<String> BEFORE_OWNERSHIP = Set.of("fae7243", "1aa8919", "cd435e9");

    /** Returns the stores of a kind, of all releases that had that kind. */
    static List<ReleasedStore> all(String kind) throws IOException {
        return Libraries.releases().stream()
                .map(release -> new ReleasedStore(release, kind))
                .filter(store -> Files.exists(store.file(kind + ".json.xz")))
                .toList();
    }

    /** Returns the stores of a kind that were also backed up. */
    static List<ReleasedStore> backedUp(String kind) throws IOException {
        return all(kind).stream().filter(store -> Files.exists(store.backup())).toList();
    }

    private Path file(String name) {
        return Path.of("released", release, name);
    }

    private Path backup() {
        return file(kind + "-backup.tar.xz");
    }

    /** Whether the release recorded where its store belongs, so that a copy can be recognized. */
    boolean knowsItsPlace() {
        return !BEFORE_OWNERSHIP.contains(release);
    }

    /** Returns the time at which the answers were recorded. */
    Instant taken() throws IOException {
        return Instant.parse(Files.readString(file("taken")).strip());
    }

    /** Returns the jars of the businesses, as the release compiled them. */
    List<Path> businesses() throws IOException {
        try (var jars = Files.list(file("businesses"))) {
            return jars.sorted().toList();
        }
    }

    /** Returns the configuration file that came with the release. */
    String configuration() throws IOException {
        return Files.readString(file("kontor.conf"));
    }

    /** Returns an API key whose hash is in the store, or null if the release could not store keys. */
    @Nullable
    String key() throws IOException {
        var keys = file("keys.json");
        return Files.exists(keys) ? Json.parse(Files.readString(keys)).get(kind).asText() : null;
    }

    Answers answers() throws IOException {
        try (var in = decompressed(file(kind + ".json.xz"))) {
            return new Answers(Json.parseOwn(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    void unpackData(Path folder) throws IOException {
        unpack(file(kind + ".tar.xz"), folder);
    }

    /** Unpacks the backup, and returns its location within the folder. */
    Path unpackBackup(Path folder) throws IOException {
        unpack(backup(), folder);
        return folder.resolve("backup");
    }

    private static void unpack(Path archive, Path folder) throws IOException {
        try (var tar = new TarArchiveInputStream(decompressed(archive))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var target = entry.resolveIn(folder);
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.getParent());
                    Files.copy(tar, target);
                }
            }
        }
    }

    private static InputStream decompressed(Path file) throws IOException {
        return new XZInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }
}
