package kontor.store.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import kontor.testkit.tools.TestTools;

/** The disk under SQLite's native calls and the JDK's. It works in a process that has preloaded {@code failing-disk.c}. */
@SuppressWarnings({"restricted", "EnumOrdinal"})
final class FailingDisk {
    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    private final SymbolLookup library = SymbolLookup.libraryLookup(System.getenv("LD_PRELOAD"), Arena.global());
    private final Map<String, MethodHandle> functions = new HashMap<>();

    enum Call {
        SYNC,
        WRITE,
        /** Truncating, linking, renaming or deleting a file, or making a folder. */
        CHANGE,
        /** Asking whether a file exists, or listing a folder. */
        LOOKUP
    }

    enum Effect {
        /** A write stores nothing. The pages of a sync never reach the disk, but can be read until the power is cut. */
        PLAIN,
        /** A write stores half of its bytes. The pages of a sync are dropped at once. */
        DESTRUCTIVE
    }

    enum Ending {
        /** Leaves the bytes and names that are synced. */
        POWER_CUT,
        /** Leaves the bytes that are synced, and all names. */
        POWER_CUT_WITH_NAMES,
        /** Leaves all that the process could read. */
        KILL
    }

    /** The failure of a call, which is numbered from 1 among those of its kind: for lack of space, or as an I/O error. */
    record Fault(Call call, int number, boolean noSpace, Effect effect) {
        static final Fault NONE = new Fault(Call.SYNC, 0, false, Effect.PLAIN);
    }

    /** Compiles the library into a folder. */
    static Path compile(Path folder) throws IOException, InterruptedException {
        var source = folder.resolve("failing-disk.c");
        var compiled = folder.resolve("failing-disk.so");
        try (var text = Objects.requireNonNull(FailingDisk.class.getResourceAsStream("/disk/failing-disk.c"))) {
            Files.copy(text, source);
        }
        var gcc = TestTools.installed()
                .process("gcc", "-w", "-shared", "-fPIC", "-o", compiled.toString(), source.toString(), "-ldl")
                .redirectErrorStream(true)
                .start();
        var output = gcc.inputReader().readAllAsString();
        assertThat(gcc.waitFor()).as(output).isZero();
        return compiled;
    }

    /** Begins with a folder whose content is all synced. Only the calls for paths that contain {@code only} count. */
    void watch(Path folder, String only) {
        call("disk_watch", folder.toString(), only);
    }

    void fail(Fault fault) {
        call(
                "disk_fail",
                fault.call().ordinal(),
                fault.number(),
                fault.noSpace() ? ENOSPC : EIO,
                fault.effect().ordinal());
    }

    int calls(Call call) {
        return call("disk_calls", call.ordinal());
    }

    /** Returns the path and the thread of the call that has failed, as {@code ./data/kontor.db by kontor-store-ch}; empty before. */
    String failure() {
        try (var arena = Arena.ofConfined()) {
            var text = arena.allocate(8192);
            call("disk_failure", text);
            return text.getString(0);
        }
    }

    boolean hasUnsyncedPages(Path file) {
        return call("disk_is_dirty", file.toString()) != 0;
    }

    /** Writes what such an ending would leave of the folder into a new one. */
    void copy(Path target, Ending ending) {
        call("disk_copy", target.toString(), ending.ordinal());
    }

    // The result of a function that has none is arbitrary.
    private int call(String name, Object... arguments) {
        var function = functions.computeIfAbsent(name, _ -> {
            var types = Arrays.stream(arguments).map(one -> one instanceof Integer ? JAVA_INT : ADDRESS);
            return Linker.nativeLinker()
                    .downcallHandle(
                            library.findOrThrow(name),
                            FunctionDescriptor.of(JAVA_INT, types.toArray(MemoryLayout[]::new)));
        });
        try (var arena = Arena.ofConfined()) {
            return (int) function.invokeWithArguments(Arrays.stream(arguments)
                    .map(one -> one instanceof String text ? arena.allocateFrom(text) : one)
                    .toList());
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
