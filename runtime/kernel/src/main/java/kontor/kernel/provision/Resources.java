package kontor.kernel.provision;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.sdk.Lambdas.Opener;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The clients and pools that releases have opened on one node. Each is opened by the first step that needs it, and
 * stays open while its release is the newest or a step uses that release's resources.
 */
public final class Resources {
    /** By a rule, which all models of one class loader share. The same release may be loaded again, with other classes. */
    private final IdentityHashMap<RuleModel, OfRelease> releases = new IdentityHashMap<>();

    /**
     * A resource that nothing uses any more.
     *
     * @param release holding it keeps the classes loaded that closing needs
     */
    public record Retired(Model release, AutoCloseable resource) {}

    private static final class OfRelease {
        private final Model model;
        private final Map<Object, Slot> slots = new ConcurrentHashMap<>();
        private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
        private int leases;

        OfRelease(Model model) {
            this.model = model;
        }
    }

    private static final class Slot {
        private final ReentrantLock opening = new ReentrantLock();
        private @Nullable Object value;
    }

    private static RuleModel key(Model release) {
        return release.rules().iterator().next();
    }

    /** Returns a lease, which keeps a release's resources open from its first use until it is closed. */
    public Lease lease(Model release) {
        return new Lease(release);
    }

    /** The use of a release's resources by one step. */
    public final class Lease implements AutoCloseable {
        private final Model release;
        private volatile @Nullable OfRelease held;

        private Lease(Model release) {
            this.release = release;
        }

        private OfRelease hold() {
            synchronized (Resources.this) {
                var resources = held;
                if (resources == null) {
                    resources = releases.computeIfAbsent(key(release), _ -> new OfRelease(release));
                    resources.leases++;
                    held = resources;
                }
                return resources;
            }
        }

        /**
         * Returns the resource of a key, and opens it if this is its first use. Other steps wait for that. If opening
         * fails, the next use tries again.
         */
        public <T> T get(Object key, Opener<T> opener) {
            try {
                return open(hold(), key, opener);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("a resource cannot be opened: " + Thrown.describe(e), e);
            }
        }

        @SuppressWarnings("unchecked") // A key belongs to one opener.
        private static <T> T open(OfRelease resources, Object key, Opener<T> opener) throws Exception {
            var slot = resources.slots.computeIfAbsent(key, _ -> new Slot());
            slot.opening.lockInterruptibly();
            try {
                if (slot.value == null) {
                    slot.value = Objects.requireNonNull(opener.open(), "the opener of a resource returned null");
                    if (slot.value instanceof AutoCloseable closeable) {
                        resources.opened.add(closeable);
                    }
                }
                return (T) slot.value;
            } finally {
                slot.opening.unlock();
            }
        }

        @Override
        public void close() {
            var resources = held;
            if (resources != null) {
                synchronized (Resources.this) {
                    resources.leases--;
                }
            }
        }
    }

    /** Forgets the resources of older releases that no step is using, and returns them in the order of closing. */
    @ApiStatus.Internal
    public synchronized List<Retired> retireOthers(Model newest) {
        var kept = releases.get(key(newest));
        return retire(releases.values().stream()
                .filter(one -> one.leases == 0 && !one.equals(kept))
                .toList());
    }

    /**
     * Forgets the unused resources of all releases with another id.
     *
     * @deprecated it keeps those of an earlier loading of the same release
     */
    @Deprecated
    public synchronized List<Retired> retireBefore(String newest) {
        return retire(releases.values().stream()
                .filter(one -> one.leases == 0 && !one.model.release().equals(newest))
                .toList());
    }

    /** Forgets all resources, and returns them in the order of closing. */
    public synchronized List<Retired> retireAll() {
        return retire(List.copyOf(releases.values()));
    }

    // A resource may be built on one that was opened before it.
    private List<Retired> retire(List<OfRelease> ended) {
        releases.values().removeAll(ended);
        var retired = new ArrayList<Retired>();
        ended.forEach(one -> one.opened.reversed().forEach(resource -> retired.add(new Retired(one.model, resource))));
        return retired;
    }
}
