package kontor.connectors.ai;

import ai.onnxruntime.OrtEnvironment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the embedding model's native libraries into the user's cache, once per version. By default they would be unpacked again
 * at every start, and one of them would download another.
 */
final class NativeLibraries {
    private static final String RUNTIME = "onnxruntime.native.path";

    private NativeLibraries() {}

    /**
     * Unpacks any missing libraries and sets the properties that locate them, unless an operator has set those.
     *
     * @return the folder, for other files that must be unpacked
     */
    static Path prepare() throws IOException {
        setDefault("ai.djl.offline", "true");
        setDefault("OPT_OUT_TRACKING", "true");
        var folder = folder(
                cache(System.getProperty("os.name"), System.getenv("LOCALAPPDATA"), System.getenv("XDG_CACHE_HOME")));
        if (System.getenv("ENGINE_CACHE_DIR") == null) {
            setDefault("ENGINE_CACHE_DIR", folder.toString());
        }
        if (System.getProperty(RUNTIME) == null) {
            System.setProperty(RUNTIME, unpacked(folder).toString());
        }
        return folder;
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    /** Returns the user's cache folder on this system. */
    static Path cache(String system, @Nullable String windows, @Nullable String xdg) {
        var home = Path.of(System.getProperty("user.home"));
        var os = system.toLowerCase(Locale.ROOT);
        if (os.startsWith("windows")) {
            return windows == null || windows.isBlank()
                    ? home.resolve("AppData").resolve("Local")
                    : Path.of(windows);
        }
        if (os.startsWith("mac")) {
            return home.resolve("Library").resolve("Caches");
        }
        return xdg == null || xdg.isBlank() ? home.resolve(".cache") : Path.of(xdg);
    }

    /** Returns a writable folder in the cache, or a temporary one if there is none, as in some containers. */
    static Path folder(Path cache) throws IOException {
        var folder = cache.resolve("kontor").resolve("native");
        try {
            Files.createDirectories(folder);
            if (Files.isWritable(folder)) {
                return folder.toRealPath();
            }
        } catch (IOException e) {
            // Falls back to a temporary folder, which no one else can have created.
        }
        var temporary = Files.createTempDirectory("kontor-native");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(temporary), "native libraries"));
        return temporary;
    }

    private static void delete(Path folder) {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            // Windows cannot delete loaded libraries; they are left for the cleanup of the temporary folder.
        }
    }

    /** Returns the folder with the ONNX runtime's libraries. */
    static Path unpacked(Path folder) throws IOException {
        return ExtractedResources.extract(
                folder, OrtEnvironment.class, resource("onnxruntime"), resource("onnxruntime4j_jni"));
    }

    private static String resource(String library) {
        return "/ai/onnxruntime/native/" + platform() + "/" + System.mapLibraryName(library);
    }

    // The platform, as the ONNX runtime names it.
    private static String platform() {
        var os = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        var arch = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        return (os.startsWith("mac") ? "osx" : os.startsWith("windows") ? "win" : "linux") + "-"
                + (arch.equals("amd64") || arch.equals("x86_64") ? "x64" : arch);
    }
}
