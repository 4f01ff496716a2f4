package kontor.testkit;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.sdk.Business;
import org.jspecify.annotations.Nullable;

/**
 * The installed Kontor in this process, with the businesses of this class path: for a debugger, from the {@code main} of a
 * project.
 *
 * <p>The node comes from the installation ({@code lib/kontor-node.jar}) in a class loader of its own. So a project downloads
 * none of its 160 MB, its tests meet none of its libraries, and the node that is debugged is the one that {@code kontor run}
 * starts. Breakpoints do not care about class loaders.
 */
public final class LocalNode {
    private LocalNode() {}

    /**
     * Runs a node until the process ends, with the options of {@code kontor run}, as {@code --port}.
     *
     * @throws IllegalStateException when Kontor is not found: neither {@code -Dkontor.home} nor {@code KONTOR_HOME} names its
     *     folder, and no {@code kontor dev} has noted it in the project
     */
    public static void run(String... options) {
        var command = new ArrayList<>(List.of("run"));
        businesses().forEach(entry -> command.addAll(List.of("--business", entry.toString())));
        command.addAll(List.of(options));
        try {
            // Open until the process ends.
            @SuppressWarnings("resource")
            var loader = new URLClassLoader(
                    "kontor", new URL[] {nodeJar().toUri().toURL()}, ClassLoader.getPlatformClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass("kontor.node.Main")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) command.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the node has ended: " + e.getCause(), e.getCause());
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the node cannot be loaded: " + e.getMessage(), e);
        }
    }

    /** Returns the class path without the libraries that every node has. */
    private static List<Path> businesses() {
        var known = Stream.of(Business.class, Model.class, LocalNode.class)
                .map(LocalNode::place)
                .toList();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> Files.exists(entry) && !known.contains(entry))
                .toList();
    }

    private static Path place(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path nodeJar() throws IOException {
        var home = Stream.of(System.getProperty("kontor.home"), System.getenv("KONTOR_HOME"), noted())
                .filter(Objects::nonNull)
                .filter(told -> !told.isBlank())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Kontor is not found on this machine: unpack it and call"
                        + " `kontor dev` in this project once, or set KONTOR_HOME to its folder"));
        var jar = Path.of(home.strip(), "lib", "kontor-node.jar");
        if (!Files.isReadable(jar)) {
            throw new IllegalStateException("there is no " + jar
                    + ": Kontor has moved or is gone; call `kontor dev` in this project once, or set KONTOR_HOME");
        }
        return jar;
    }

    /** Returns the installation's path as `kontor new` or `kontor dev` wrote it into the project. */
    private static @Nullable String noted() throws IOException {
        for (var folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            var note = folder.resolve(".kontor");
            if (Files.isRegularFile(note)) {
                return Files.readString(note);
            }
        }
        return null;
    }
}
