package kontor.connectors.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.files.AtomicFiles;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The records of one kind that were written last. With a folder, each is also a file, and so survives a restart. */
final class SandboxTable<T> {
    static final int MAX_ROWS = 10_000;
    private static final String SUFFIX = ".json";

    private final LinkedHashMap<String, T> rows = new LinkedHashMap<>();
    private final @Nullable Path folder;

    SandboxTable(@Nullable Path parent, String name, Class<T> type) {
        folder = parent == null ? null : parent.resolve(name);
        if (folder == null || !Files.isDirectory(folder)) {
            return;
        }
        try (var files = Files.list(folder)) {
            for (var file : files.filter(one -> one.toString().endsWith(SUFFIX))
                    .sorted(Comparator.comparingLong(one -> one.toFile().lastModified()))
                    .toList()) {
                var row = Json.as(Json.parse(Files.readAllBytes(file)), type);
                rows.put(file.toFile().getName().replace(SUFFIX, ""), Objects.requireNonNull(row));
            }
        } catch (IOException | RuntimeException e) {
            throw new KontorException(
                    Code.SANDBOX_UNREADABLE,
                    "the sandbox cannot read " + folder + ": " + e.getMessage() + "; delete " + parent
                            + " to start without its simulated customers and payments",
                    e);
        }
    }

    Optional<T> find(String id) {
        return Optional.ofNullable(rows.get(key(id)));
    }

    /** Returns the records, beginning with the one that was written last. */
    Stream<T> all() {
        return rows.reversed().values().stream();
    }

    void put(String id, T row) {
        try {
            if (folder != null) {
                Files.createDirectories(folder);
                AtomicFiles.replace(folder.resolve(key(id) + SUFFIX), part -> Files.write(part, Json.bytes(Json.of(row))));
            }
            rows.putLast(key(id), row);
            while (rows.size() > MAX_ROWS) {
                var oldest = rows.pollFirstEntry().getKey();
                if (folder != null) {
                    Files.deleteIfExists(folder.resolve(oldest + SUFFIX));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the sandbox cannot write to " + folder + ": " + e, e);
        }
    }

    // An id may be any text, which is no safe name for a file.
    private static String key(String id) {
        return SandboxResponse.name(id);
    }
}
