package kontor.store.embedded.sqlite;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the steps of SQLite's virtual machine in the databases below a folder. It slows them down, so only tests use it. */
public final class StepCounter implements AutoCloseable {
    /** About the fewest steps in which SQLite passes a row. */
    public static final int RESOLUTION = 4;

    private static final List<StepCounter> OPEN = new CopyOnWriteArrayList<>();

    private final Path folder;
    private final LongAdder steps = new LongAdder();
    private volatile Consumer<String> listener = _ -> {};

    private StepCounter(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    /** Counts on the connections that are opened from now on. */
    public static StepCounter below(Path folder) {
        var counter = new StepCounter(folder);
        OPEN.add(counter);
        return counter;
    }

    static @Nullable StepCounter of(Path file) {
        return OPEN.stream()
                .filter(counter -> file.toAbsolutePath().startsWith(counter.folder))
                .findFirst()
                .orElse(null);
    }

    void advance() {
        steps.add(RESOLUTION);
    }

    /** Passes the text of each further statement to a listener, on the thread that executes it. */
    public void onStatement(Consumer<String> next) {
        listener = next;
    }

    void executing(String sql) {
        listener.accept(sql);
    }

    public long steps() {
        return steps.sum();
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
