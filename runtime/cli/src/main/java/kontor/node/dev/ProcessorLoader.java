package kontor.node.dev;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/**
 * Loads annotation processors and their libraries in isolation from the node; they share only the JDK. The loader
 * ignores the compiler's {@code close} after each use, so that processors are loaded once.
 */
final class ProcessorLoader extends URLClassLoader {
    ProcessorLoader(List<Path> jars) {
        super("processors", jars.stream().map(ProcessorLoader::url).toArray(URL[]::new), new Jdk());
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public void close() {
        // Called by the compiler; see dispose().
    }

    void dispose() throws IOException {
        super.close();
    }

    /** The JDK including its compiler, whose classes are in the application class loader. */
    private static final class Jdk extends ClassLoader {
        Jdk() {
            super("jdk", getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("com.sun.source.") || name.startsWith("com.sun.tools.")) {
                return getSystemClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }
}
