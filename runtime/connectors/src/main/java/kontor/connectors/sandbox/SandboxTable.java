package kontor.connectors.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.files.AtomicFiles;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** The records of one kind that were written last. With a folder, each is also a file, and so survives a restart. */
final class SandboxTable<T> {
    static final int MAX_ROWS = 10_000;
    private static final String SUFFIX = ".json";
    /** A file that grows by one byte with each write, so its size shows whether another node has written. */
    private static final String WRITES = "writes";

    private final LinkedHashMap<String, T> rows = new LinkedHashMap<>();
    private final @Nullable Path folder;
    private final Class<T> type;
    private long writes;

    SandboxTable(@Nullable Path folder, Class<T> type) {
        this.folder = folder;
        this.type = type;
    }

    void refresh() {
        long found = folder == null ? 0 : folder.resolve(WRITES).toFile().length();
        if (folder == null || found == writes) {
            return;
        }
        rows.clear();
        try (var files = found == 0 ? Stream.<Path>empty() : Files.list(folder)) {
            for (var file : files.filter(one -> one.toString().endsWith(SUFFIX))
                    .sorted(Comparator.comparingLong(one -> one.toFile().lastModified()))
                    .toList()) {
                var row = Json.as(Json.parse(Files.readAllBytes(file)), type);
                rows.put(file.toFile().getName(), Objects.requireNonNull(row));
            }
        } catch (IOException | RuntimeException e) {
            writes = -1;
            throw SandboxFolder.unusable(folder, e);
        }
        writes = found;
    }

    Optional<T> find(String id) {
        return Optional.ofNullable(rows.get(fileName(id)));
    }

    /** Returns the records, beginning with the one that was written last. */
    Stream<T> all() {
        return rows.reversed().values().stream();
    }

    void put(String id, T row) {
        write(fileName(id), file -> AtomicFiles.replace(file, part -> Files.write(part, Json.bytes(Json.of(row)))));
        rows.putLast(fileName(id), row);
        while (rows.size() > MAX_ROWS) {
            write(rows.pollFirstEntry().getKey(), Files::deleteIfExists);
        }
    }

    /** Returns whether there was such a record. */
    boolean remove(String id) {
        write(fileName(id), Files::deleteIfExists);
        return rows.remove(fileName(id)) != null;
    }

    private void write(String name, AtomicFiles.Content<IOException> change) {
        if (folder == null) {
            return;
        }
        try {
            Files.createDirectories(folder);
            Files.write(
                    folder.resolve(WRITES),
                    new byte[1],
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.SYNC);
            change.writeTo(folder.resolve(name));
            writes++;
        } catch (IOException e) {
            throw SandboxFolder.unusable(folder, e);
        }
    }

    // An id may be any text, which is no safe name for a file.
    private static String fileName(String id) {
        return SandboxResponse.name(id) + SUFFIX;
    }
}
