package kontor.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.guard.Guard;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.lint.OutsideCall;
import kontor.kernel.lint.OutsideScan;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.pekko.PlatformWorkers;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Index;
import org.jspecify.annotations.Nullable;

/**
 * The businesses of a node, with their class loader.
 *
 * @param classes the business classes, the built-in one first
 * @param loader loads the businesses, their vocabularies and their templates
 */
public record Businesses(List<Class<? extends Business>> classes, ClassLoader loader) {
    private static final Duration LOADING_LIMIT = Duration.ofSeconds(60);

    /**
     * Loads business jars. A jar lists its businesses in {@code META-INF/services/kontor.sdk.Business}; a jar with only
     * a vocabulary lists none. All jars share one class loader, so that patterns compose over one vocabulary.
     *
     * <p>Refused with KON-1033 if a jar is missing or one of its businesses cannot be loaded.
     */
    public static Businesses load(List<Path> jars) {
        ClassLoader parent = Businesses.class.getClassLoader();
        var loader = jars.isEmpty() ? parent : new Jars(jars, parent);
        var classes = new ArrayList<Class<? extends Business>>();
        classes.add(BuiltIn.class);
        try {
            ServiceLoader.load(Business.class, loader).stream()
                    .map(ServiceLoader.Provider::type)
                    .filter(type -> !classes.contains(type))
                    .forEach(classes::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_LOADED,
                    "a business cannot be loaded: " + e.getMessage() + "; give every jar that it needs with --business",
                    e);
        }
        return new Businesses(List.copyOf(classes), loader);
    }

    /** Returns the built-in business and the given ones, which are on this program's own class path. */
    public static Businesses of(List<Class<? extends Business>> businesses) {
        var classes = new ArrayList<Class<? extends Business>>();
        classes.add(BuiltIn.class);
        classes.addAll(businesses);
        var loader = businesses.isEmpty()
                ? Businesses.class.getClassLoader()
                : businesses.getFirst().getClassLoader();
        return new Businesses(List.copyOf(classes), loader);
    }

    private static URL url(Path jar) {
        if (!Files.isReadable(jar)) {
            throw new KontorException(Code.BUSINESS_NOT_LOADED, "there is no business jar " + jar.toAbsolutePath());
        }
        try {
            return jar.toRealPath().toUri().toURL();
        } catch (MalformedURLException e) {
            throw new KontorException(Code.BUSINESS_NOT_LOADED, "not a path of a jar: " + jar, e);
        } catch (IOException e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_LOADED, "the business jar " + jar + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Builds the combined model of the businesses. Refused with KON-11xx if they do not fit together. */
    public Model model(Function<Object, String> fingerprint) {
        return guarded(() -> ModelBuilder.build(indexes(), classes, fingerprint));
    }

    /** Returns whether any of the vocabularies declares a verb with this wire name. */
    boolean declares(String verb) {
        return indexes().stream()
                .flatMap(index -> index.verbs().stream())
                .anyMatch(one -> one.name().equals(verb));
    }

    /** Returns the model together with the analysis of the class files. */
    public BusinessCode code() {
        return guarded(() -> new BusinessCode(indexes(), classes, this::classFile));
    }

    /** Returns the calls that constructing the businesses would make outside, without executing any of their code. */
    public List<OutsideCall> callsOfLoading() {
        return new OutsideScan(classes, this::classFile).loading();
    }

    /** Executes the businesses' constructors and static initialisers, which may throw anything, or never return. */
    private static <T> T guarded(Supplier<T> loading) {
        try {
            return Guard.within(LOADING_LIMIT, PlatformWorkers.SHARED, loading);
        } catch (Guard.Failure e) {
            if (e.getCause() instanceof KontorException refused) {
                throw refused;
            }
            throw new KontorException(
                    Code.BUSINESS_NOT_CREATED,
                    "a business cannot be constructed: its code " + e.getMessage()
                            + "; constructors and static initialisers must return, and should only declare rules",
                    e);
        }
    }

    private byte @Nullable [] classFile(String internalName) {
        try (var in = loader.getResourceAsStream(internalName + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the jars and folders that the businesses were loaded from; empty if they are on this program's own class
     * path.
     */
    public List<Path> jars() {
        return loader instanceof Jars jars ? jars.paths : List.of();
    }

    /** Closes the jars. */
    public void unload() {
        try {
            if (loader instanceof Jars jars) {
                jars.close();
                Json.forgetClasses();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Jars extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final List<Path> paths;
        private final ClassSources sources;

        Jars(List<Path> paths, ClassLoader parent) {
            super("businesses", paths.stream().map(Businesses::url).toArray(URL[]::new), parent);
            this.paths = List.copyOf(paths);
            this.sources = new ClassSources(paths, getURLs());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            var file = name.replace('.', '/') + ".class";
            var url = findResource(file);
            var source = url == null ? null : sources.read(url, file);
            var changed = source == null ? null : rewritten(source.bytes());
            if (source == null || changed == null) {
                return super.findClass(name);
            }
            definePackageOf(name, source);
            return defineClass(name, changed, 0, changed.length, source.origin());
        }

        /** Returns null if the class stays as it is. */
        private static byte @Nullable [] rewritten(byte[] bytes) {
            var braked = Brakes.added(bytes);
            var both = UncheckedConstructor.added(braked == null ? bytes : braked);
            return both == null ? braked : both;
        }

        private void definePackageOf(String name, ClassSources.Source source) {
            var pack = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            if (source.manifest() != null && !pack.isEmpty() && getDefinedPackage(pack) == null) {
                try {
                    definePackage(pack, source.manifest(), source.origin().getLocation());
                } catch (IllegalArgumentException defined) {
                    // Another thread was first.
                }
            }
        }

        @Override
        public void close() throws IOException {
            try (sources) {
                super.close();
            }
        }

        // Without the JVM's cache of jar files: closing this loader would close them under other readers, the node's
        // own jar too.
        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            var url = getResource(name);
            if (url == null) {
                return null;
            }
            try {
                var connection = url.openConnection();
                connection.setUseCaches(false);
                return connection.getInputStream();
            } catch (IOException e) {
                return null;
            }
        }
    }

    private List<Index> indexes() {
        var byClass = new LinkedHashMap<Class<?>, Index>();
        try {
            ServiceLoader.load(Index.class, loader).forEach(index -> byClass.putIfAbsent(index.getClass(), index));
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new KontorException(
                    Code.BUSINESS_NOT_LOADED,
                    "a vocabulary cannot be loaded: " + e.getMessage()
                            + "; give every jar that it needs with --business",
                    e);
        }
        return List.copyOf(byClass.values());
    }
}
