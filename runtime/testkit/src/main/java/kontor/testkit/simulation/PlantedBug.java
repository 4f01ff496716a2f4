package kontor.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.ToolProvider;

/**
 * A known bug that a simulation must find. It is put into a copy of a source file, which is compiled and loaded in place of the class
 * that ships; so the shipped code has no switch for it.
 *
 * @param source the source file
 * @param right a text that it has once
 * @param wrong the text that replaces it
 */
public record PlantedBug(Path source, String right, String wrong) {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Everything but Kontor is loaded and compiled once for all bugs. */
    private static final ClassLoader LIBRARIES = new ClassLoader(null) {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("kontor.")) {
                throw new ClassNotFoundException(name);
            }
            return PlantedBug.class.getClassLoader().loadClass(name);
        }
    };

    /** A search that is given the loader of the faulty classes. */
    @FunctionalInterface
    public interface Search {
        void in(ClassLoader faulty) throws Exception;
    }

    /** Compiles the bug into a folder, and searches for it with all of Kontor's classes loaded again. */
    public void plant(Path folder, Search search) throws Exception {
        compile(folder);
        var thread = Thread.currentThread();
        var own = thread.getContextClassLoader();
        // Never closed: that would also close the jars that the JVM has cached for the tests next to this one.
        var loader = loader(folder);
        try {
            thread.setContextClassLoader(loader);
            search.in(loader);
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    /**
     * Plants the bug, and returns what the first seed that finds it has thrown. Fails if none does.
     *
     * @param scenario a static method of the simulation that plays one seed
     * @param first where the search begins. It only saves time: all seeds are tried if need be.
     */
    public Throwable find(Path folder, Class<?> simulation, String scenario, int first, int seeds) throws Exception {
        var found = new ArrayList<Throwable>();
        plant(folder, loader -> {
            var play = loader.loadClass(simulation.getName()).getDeclaredMethod(scenario, long.class);
            play.setAccessible(true);
            try {
                for (long tried = 0; tried < seeds; tried++) {
                    play.invoke(null, (first + tried) % seeds);
                }
            } catch (InvocationTargetException e) {
                found.add(Objects.requireNonNull(e.getCause()));
            }
        });
        assertThat(found).as("the failures of %d seeds", seeds).hasSize(1);
        System.err.println(
                wrong + ": " + found.getFirst().toString().lines().findFirst().orElseThrow());
        return found.getFirst();
    }

    private void compile(Path folder) throws IOException {
        var text = Files.readString(source);
        assertThat(text).containsOnlyOnce(right);
        var copy = Files.writeString(folder.resolve(source.getFileName()), text.replace(right, wrong));
        String[] arguments = {"-proc:none", "-cp", CLASS_PATH, "-d", folder.toString(), copy.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private static URLClassLoader loader(Path folder) throws IOException {
        var urls = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (var entry : CLASS_PATH.split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), LIBRARIES);
    }
}
