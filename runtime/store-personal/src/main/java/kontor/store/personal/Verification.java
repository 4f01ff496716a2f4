package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.journal.JournalStore.EntityId;
import org.jspecify.annotations.Nullable;

/** Runs a store's check of its hash chains and rows, which needs no key. Blocks. */
public final class Verification {
    private static final int PAGE = 500;

    private final JournalStore store;

    public Verification(JournalStore store) {
        this.store = store;
    }

    /** Returns the problems of a noun, or of all nouns if it is null. */
    public List<String> problems(@Nullable String noun, LongConsumer progress) {
        var all = problems(progress);
        // A truncated list may lack the noun's problems, so it is reported unfiltered.
        return noun == null || all.size() >= JournalStore.MOST_PROBLEMS
                ? all
                : all.stream()
                        .filter(problem -> problem.startsWith(noun + " '"))
                        .toList();
    }

    private List<String> problems(LongConsumer progress) {
        try {
            return await(store.verify(progress));
        } catch (RuntimeException e) {
            // A byte that breaks an event's JSON stops the check before it can name the entity.
            var unreadable = unreadable();
            if (unreadable.isEmpty()) {
                throw e;
            }
            return unreadable;
        }
    }

    private List<String> unreadable() {
        var problems = new ArrayList<String>();
        var page = await(store.entities(null, PAGE));
        while (!page.isEmpty() && problems.size() < JournalStore.MOST_PROBLEMS) {
            page.forEach(entity -> check(entity, problems));
            page = await(store.entities(page.getLast(), PAGE));
        }
        return problems;
    }

    private void check(EntityId entity, List<String> problems) {
        var name = entity.noun() + " '" + entity.id() + "': ";
        long newest;
        try {
            newest = await(store.entity(entity.noun(), entity.id()))
                    .orElseThrow()
                    .version();
        } catch (RuntimeException e) {
            problems.add(name + "its row cannot be read" + reason(e));
            return;
        }
        for (long version = 1; version <= newest; version++) {
            try {
                await(store.history(entity.noun(), entity.id(), version - 1, 1));
            } catch (RuntimeException e) {
                problems.add(name + "its history cannot be read at or after version " + version + reason(e));
                return;
            }
        }
    }

    // A parser's message would quote the data.
    private static String reason(RuntimeException failure) {
        return " ("
                + (failure instanceof KontorException known
                        ? known.code()
                        : failure.getClass().getSimpleName()) + ")";
    }
}
