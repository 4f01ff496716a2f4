package kontor.kernel.guard;

import java.lang.invoke.MethodType;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stops a business's calls that have an effect outside while its code is only being tried. It catches the calls that no
 * scan can foresee: a node puts {@link #check} before each of them, in all classes that it loads from a business's jars.
 */
public final class Fence implements AutoCloseable {
    /** All that a call reads, as long as nothing is tried. */
    private static final List<Fence> STANDING = new CopyOnWriteArrayList<>();

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Pattern REMOTE = Pattern.compile("(?is)(jar:)?(https?|ftp|mailto):.*");

    private static final String STOPPED = " was stopped, because this code is only being tried";

    private static final ScopedValue<Fence> ADOPTING = ScopedValue.newInstance();
    private static final Cleaner CLEANER = Cleaner.create();

    private final Predicate<Class<?>> encloses;
    private final Set<String> stopped = new LinkedHashSet<>();
    private @Nullable String latest;

    /** The fence that reports the calls which this one stops. */
    private final Fence reporter;

    private Fence(Predicate<Class<?>> encloses, @Nullable Fence reporter) {
        this.reporter = reporter == null ? this : reporter;
        this.encloses = encloses;
    }

    private static final class Stopped extends Error {
        private static final long serialVersionUID = 1L;

        Stopped(String call) {
            super(call + STOPPED);
        }
    }

    /** Stops the calls of a loader's classes on every thread. For a release that will never run in this process. */
    public static Fence around(ClassLoader release) {
        return raise(caller -> release.equals(caller.getClassLoader()));
    }

    /**
     * Stops the calls of one thread. Static initialisers pass: the release is going to run, and one that is stopped
     * breaks its class for good.
     */
    public static Fence around(Thread thread) {
        return raise(_ -> thread.equals(Thread.currentThread()) && Brake.mayStop(new Throwable().getStackTrace()));
    }

    /** Stops the calls that are made while a condition holds for the calling thread. */
    public static Fence where(BooleanSupplier isInside) {
        return raise(_ -> isInside.getAsBoolean());
    }

    /** Does work during which every release that the calling thread loads is {@linkplain #adopt adopted} by this fence. */
    public <T> T adopting(Supplier<T> work) {
        return ScopedValue.where(ADOPTING, this).call(work::get);
    }

    /**
     * Stops the calls of a new loader's classes on every thread, if it is created for code that is only being tried. That lasts as long as
     * the loader, because a task that the code has scheduled may outlive the trial.
     */
    public static void adopt(ClassLoader release) {
        if (ADOPTING.isBound()) {
            var weak = new WeakReference<>(release);
            var fence = new Fence(
                    caller -> caller.getClassLoader() != null && weak.refersTo(caller.getClassLoader()),
                    ADOPTING.get());
            STANDING.add(fence);
            CLEANER.register(release, fence::close);
        }
    }

    /** Whether the error of a run says that a fence has stopped it. */
    public static boolean hasCaused(String error) {
        return error.contains(STOPPED);
    }

    private static Fence raise(Predicate<Class<?>> encloses) {
        var fence = new Fence(encloses, null);
        STANDING.add(fence);
        return fence;
    }

    /** Throws if the calling code is inside a fence. */
    public static void check(String call) {
        if (!STANDING.isEmpty()) {
            stop(call);
        }
    }

    /** Like {@link #check}, before a URL is opened; that of a resource passes. */
    public static void checkUrl(Object url, String call) {
        if (!STANDING.isEmpty() && REMOTE.matcher(String.valueOf(url)).matches()) {
            stop(call);
        }
    }

    /** Like {@link #check}, before a call by reflection. */
    public static void checkReflected(Executable target) {
        if (!STANDING.isEmpty()) {
            var owner = target.getDeclaringClass().getName().replace('.', '/');
            var name = target instanceof Method ? target.getName() : "<init>";
            var type = MethodType.methodType(void.class, target.getParameterTypes());
            var reach = Reach.of(owner, name, type.toMethodDescriptorString());
            if (reach != null && reach.hasEffect()) {
                stop(Reach.written(owner, name));
            }
        }
    }

    private static void stop(String call) {
        var caller = STACK.walk(frames -> frames.filter(frame -> frame.getDeclaringClass() != Fence.class)
                        .findFirst())
                .orElseThrow();
        var fences = STANDING.stream()
                .filter(fence -> fence.encloses.test(caller.getDeclaringClass()))
                .toList();
        if (!fences.isEmpty()) {
            var located = call + " (" + caller.getFileName() + ":" + caller.getLineNumber() + ")";
            fences.forEach(fence -> fence.reporter.note(located));
            throw new Stopped(located);
        }
    }

    private synchronized void note(String call) {
        stopped.add(call);
        latest = call;
    }

    /** Returns a call that was stopped since this was last asked. */
    public synchronized Optional<String> takeLatest() {
        var call = Optional.ofNullable(latest);
        latest = null;
        return call;
    }

    /** Returns the calls that were stopped, also if their code has caught the error. */
    public synchronized List<String> stopped() {
        return List.copyOf(stopped);
    }

    @Override
    public void close() {
        STANDING.remove(this);
    }
}
