package kontor.testrunner;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/**
 * A Java agent that adds the linters to the class path of Maven's JVM. The compiler would otherwise load them with a new class loader for
 * each module and for its tests, and the JIT would compile them again each time.
 */
public final class SharedLinters {
    private SharedLinters() {}

    /** Takes the file that lists their jars. */
    public static void premain(String list, Instrumentation jvm) throws IOException {
        for (var path : Files.readString(Path.of(list)).strip().split(File.pathSeparator, -1)) {
            try (var jar = new JarFile(path)) {
                jvm.appendToSystemClassLoaderSearch(jar);
            }
        }
    }
}
