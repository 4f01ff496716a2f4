package kontor.pekko;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.LoggedMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers messages to listeners in log order. A single node reads the store whenever it has accepted a message. In a cluster
 * other nodes accept messages too, so the store is polled with an {@link OverlappingCursor}. Nothing is read while there are no
 * listeners.
 */
final class Live {
    private static final Logger LOG = LoggerFactory.getLogger(Live.class);
    private static final Duration EVERY = Duration.ofMillis(500);
    private static final int PAGE = 500;

    private final Store store;
    private final Set<Consumer<LoggedMessage>> listeners = ConcurrentHashMap.newKeySet();
    private final AtomicInteger rings = new AtomicInteger();
    private final AtomicBoolean reading = new AtomicBoolean();
    private volatile boolean polled;
    private volatile long position = -1;
    private @Nullable Overlap overlap;

    Live(Store store) {
        this.store = store;
    }

    AutoCloseable listen(Consumer<LoggedMessage> listener) {
        synchronized (this) {
            if (listeners.isEmpty()) {
                position = store.lastPosition().toCompletableFuture().join();
                overlap = new Overlap(position, System.nanoTime());
            }
            listeners.add(listener);
        }
        return () -> listeners.remove(listener);
    }

    /** Signals that a message was accepted. */
    void ring() {
        if (!polled && !listeners.isEmpty() && rings.getAndIncrement() == 0) {
            read();
        }
    }

    private void read() {
        var seen = rings.get();
        store.messagesAfter(position, PAGE).whenComplete((messages, failure) -> {
            if (failure != null) {
                LOG.warn("the message log could not be read for listeners", failure);
                rings.set(0);
                return;
            }
            for (var message : messages) {
                position = message.position();
                listeners.forEach(listener -> tell(listener, message));
            }
            // Reads on after another signal or a non-empty page: even a short page need not be the last.
            if (!messages.isEmpty() || !rings.compareAndSet(seen, 0)) {
                read();
            }
        });
    }

    // --- polling, in a cluster

    /** Switches to polling the store. */
    void poll(Parts parts) {
        polled = true;
        Repeated.start(parts.system(), "reading the message log", EVERY, this::poll);
    }

    private void poll() {
        Overlap log;
        synchronized (this) {
            log = overlap;
        }
        if (log != null && !listeners.isEmpty() && reading.compareAndSet(false, true)) {
            poll(log, log.from(System.nanoTime()));
        }
    }

    private void poll(Overlap log, long from) {
        store.messagesAfter(from, PAGE).whenComplete((messages, failure) -> {
            if (failure != null) {
                LOG.warn("the message log could not be read for listeners; tried again", failure);
            } else {
                log.fresh(messages).forEach(message -> listeners.forEach(listener -> tell(listener, message)));
                if (!messages.isEmpty()) {
                    poll(log, messages.getLast().position());
                    return;
                }
            }
            reading.set(false);
        });
    }

    private static void tell(Consumer<LoggedMessage> listener, LoggedMessage message) {
        try {
            listener.accept(message);
        } catch (RuntimeException e) {
            LOG.warn("a listener to messages failed", e);
        }
    }
}
