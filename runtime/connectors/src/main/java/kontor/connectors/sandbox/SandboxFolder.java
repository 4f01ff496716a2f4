package kontor.connectors.sandbox;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Where the sandbox keeps its tables. Several nodes may share it. It is created by the first write. */
final class SandboxFolder {
    // A file lock excludes only other processes.
    private static final Object IN_PROCESS = new Object();

    private final @Nullable Path path;
    private final List<SandboxTable<?>> tables = new ArrayList<>();

    /** Without a path, the tables are in memory only. */
    SandboxFolder(@Nullable Path path) {
        this.path = path;
    }

    <T> SandboxTable<T> table(String name, Class<T> type) {
        var table = new SandboxTable<>(path == null ? null : path.resolve(name), type);
        tables.add(table);
        return table;
    }

    /** Works on the current tables while nobody else does. */
    <T> T exclusively(Supplier<T> work) {
        synchronized (IN_PROCESS) {
            if (path == null || !Files.isDirectory(path)) {
                return refreshed(work);
            }
            try (var file = FileChannel.open(
                            path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = file.lock()) {
                return refreshed(work);
            } catch (IOException e) {
                throw unusable(path, e);
            }
        }
    }

    private <T> T refreshed(Supplier<T> work) {
        tables.forEach(SandboxTable::refresh);
        return work.get();
    }

    static KontorException unusable(@Nullable Path folder, Exception cause) {
        return new KontorException(
                Code.SANDBOX_UNUSABLE,
                "the sandbox cannot use " + folder + ": " + cause
                        + "; make it writable, or delete it to forget what was simulated",
                cause);
    }
}
