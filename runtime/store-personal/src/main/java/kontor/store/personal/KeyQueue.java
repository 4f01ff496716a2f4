package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.backend.Parallel;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.Journals;

/** Names of keys in the store's journal, each of which is due a fixed time after it was added. All calls block. */
record KeyQueue(PlainJournal journal, String name, Duration delay) {
    private static final int NAMES_IN_ENTRY = 1_000;
    private static final int PAGE = 20;

    /** The first names of a queue, and the number of the last entry that has one of them. */
    record Head(Set<String> names, long last) {}

    void add(Collection<String> names, Instant now) {
        for (var some : Parallel.chunks(List.copyOf(names), NAMES_IN_ENTRY)) {
            var payload = Journals.packed(String.join("\n", some).getBytes(StandardCharsets.UTF_8));
            long next = await(journal.highest(name)) + 1;
            while (!Journals.tryAppend(journal, name, next, now.toEpochMilli(), payload)) {
                next++;
            }
        }
    }

    /** Returns the names that are due, up to the entry that reaches a limit. */
    Head due(Instant now, int limit) {
        var names = new HashSet<String>();
        long last = 0;
        List<PlainJournal.Entry> page;
        do {
            page = await(journal.read(name, last + 1, Long.MAX_VALUE, PAGE));
            for (var entry : page) {
                if (names.size() >= limit
                        || Instant.ofEpochMilli(entry.time()).plus(delay).isAfter(now)) {
                    return new Head(names, last);
                }
                new String(entry.payload().bytes(), StandardCharsets.UTF_8)
                        .lines()
                        .forEach(names::add);
                last = entry.sequence();
            }
        } while (!page.isEmpty());
        return new Head(names, last);
    }

    void drop(Head head) {
        if (head.last() > 0) {
            await(journal.delete(name, head.last()));
        }
    }
}
