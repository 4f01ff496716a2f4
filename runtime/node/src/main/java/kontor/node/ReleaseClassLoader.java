package kontor.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.model.OwnJackson;
import kontor.kernel.model.ReleaseContext;
import org.jspecify.annotations.Nullable;

/** Loads the classes and resources of one release, before the node's wherever {@link Delegation} allows it. */
final class ReleaseClassLoader extends URLClassLoader implements ReleaseContext {
    private static final String GUESTS = "kontor.node.guest.";

    /** Parts of the paths of class path entries whose businesses and vocabularies join no release: the examples, in Kontor's own tests. */
    private static final List<String> UNLISTED = Stream.ofNullable(System.getProperty("kontor.test.unlisted"))
            .flatMap(parts -> Stream.of(parts.split(",")))
            .toList();

    static {
        registerAsParallelCapable();
    }

    private final ReleaseFiles files;
    private final ClassSources sources;
    private final Delegation delegation;
    private final Unloading unloading;
    private volatile @Nullable OwnJackson jackson;

    ReleaseClassLoader(ReleaseFiles files, ClassLoader node) throws IOException {
        super("businesses", files.sources().urls(), node);
        this.files = files;
        this.sources = files.sources();
        this.delegation = new Delegation(sources);
        delegation.protectLog();
        this.unloading = new Unloading(this, files);
    }

    ReleaseFiles files() {
        return files;
    }

    Unloading unloading() {
        return unloading;
    }

    /** Returns the class file that this loader would define for an internal name; null if it would ask the node. */
    ClassSources.@Nullable Source source(String internalName) throws IOException {
        var file = internalName + ".class";
        return isNodes(file) ? null : sources.read(file);
    }

    /** Returns whether a file is taken from the node even if the jars have it. */
    boolean isNodes(String file) {
        return delegation.isNodeFirst(file) && getParent().getResource(file) != null;
    }

    boolean hasClass(String internalName) {
        var file = internalName + ".class";
        return sources.has(file) || getParent().getResource(file) != null;
    }

    @Override
    public Scope enter() {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        return () -> thread.setContextClassLoader(before);
    }

    @Override
    public OwnJackson jackson() {
        var known = jackson;
        if (known == null) {
            known = guest("BusinessJackson", OwnJackson.class);
            jackson = known;
        }
        return known;
    }

    /** Returns a new instance of this loader's own definition of a class in {@code kontor.node.guest}. */
    <T> T guest(String name, Class<T> type) {
        try {
            return type.cast(loadClass(GUESTS + name).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var file = name.replace('.', '/') + ".class";
            var type = findLoadedClass(name);
            if (type != null) {
                return type;
            }
            if (name.startsWith(GUESTS)) {
                return defineGuest(name, file);
            }
            return !delegation.isNodeFirst(file) && sources.has(file)
                    ? findClass(name)
                    : super.loadClass(name, resolve);
        }
    }

    private Class<?> defineGuest(String name, String file) throws ClassNotFoundException {
        try (var in = getParent().getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        ClassSources.Source source;
        try {
            source = sources.read(name.replace('.', '/') + ".class");
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
        if (source == null) {
            throw new ClassNotFoundException(name);
        }
        definePackageOf(name, source);
        var bytes = rewritten(source);
        return defineClass(name, bytes, 0, bytes.length, source.origin());
    }

    private static byte[] rewritten(ClassSources.Source source) {
        // A check in each loop would slow a library's compression or encryption.
        var braked = source.isCurrent() ? Brakes.added(source.bytes()) : Brakes.addedWithoutLoops(source.bytes());
        var bytes = Objects.requireNonNullElse(braked, source.bytes());
        return Objects.requireNonNullElse(UncheckedConstructor.added(bytes), bytes);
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
    public @Nullable URL getResource(String name) {
        var own = delegation.isNodeFirst(name) ? null : findResource(name);
        return own != null || delegation.hidesNodes(name) ? own : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        var all = new ArrayList<>(Collections.list(findResources(name)));
        if (delegation.isNodeFirst(name)) {
            all.addAll(0, nodesResources(name));
        } else if (!delegation.hidesNodes(name)) {
            all.addAll(nodesResources(name));
        }
        return Collections.enumeration(all);
    }

    private List<URL> nodesResources(String name) throws IOException {
        return Collections.list(getParent().getResources(name)).stream()
                .filter(url -> UNLISTED.stream().noneMatch(url.getPath()::contains))
                .toList();
    }

    @Override
    public @Nullable URL findResource(String name) {
        var url = super.findResource(name);
        return url == null ? null : Uncached.of(url);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        List<URL> urls = Collections.list(super.findResources(name));
        return Collections.enumeration(urls.stream().map(Uncached::of).toList());
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        try {
            // Not through URLClassLoader, which would close the node's own jar under other readers when it is closed.
            var nodes = delegation.isNodeFirst(name) ? getParent().getResourceAsStream(name) : null;
            var found = nodes == null ? sources.open(name) : nodes;
            return found != null || delegation.hidesNodes(name)
                    ? found
                    : getParent().getResourceAsStream(name);
        } catch (IOException e) {
            return null;
        }
    }

    /** The JVM's cache of jar files would keep a jar open, and its space on the disk, until the process ends. */
    private static final class Uncached extends URLStreamHandler {
        private static final Uncached HANDLER = new Uncached();

        static URL of(URL url) {
            try {
                return URL.of(URI.create(url.toString()), HANDLER);
            } catch (MalformedURLException | IllegalArgumentException e) {
                return url;
            }
        }

        @Override
        protected URLConnection openConnection(URL url) throws IOException {
            var connection = URI.create(url.toString()).toURL().openConnection();
            connection.setUseCaches(false);
            return connection;
        }
    }
}
