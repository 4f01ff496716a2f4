package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.function.LongConsumer;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/**
 * Runs a store's check of its hash chains and rows, which needs no key. Blocks.
 *
 * @deprecated use {@link JournalStore#verify} or {@link JournalStore#problems}
 */
@Deprecated
public final class Verification {
    private final JournalStore store;

    public Verification(JournalStore store) {
        this.store = store;
    }

    /** Returns the problems of a noun, or of all nouns if it is null. */
    public List<String> problems(@Nullable String noun, LongConsumer progress) {
        var all = await(store.verify(progress));
        // A truncated list may lack the noun's problems, so it is reported unfiltered.
        return noun == null || all.size() >= JournalStore.MOST_PROBLEMS
                ? all
                : all.stream().filter(one -> one.startsWith(noun + " '")).toList();
    }
}
