package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Persons;
import kontor.store.journal.JournalStore;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/**
 * The ids under which somebody has tried to create a person with a unique personal value of an existing one. The refused messages are
 * encrypted for those ids, but have the values of the existing person. So the key of an id that never became an entity is destroyed with theirs.
 * All calls block.
 */
final class RefusedSignups {
    private static final int PAGE = 500;

    private final JournalStore store;
    private final NounModel noun;
    private final String name;

    RefusedSignups(JournalStore store, NounModel noun, String holder) {
        this.store = store;
        this.noun = noun;
        this.name = JournalName.REFUSED.of(Persons.of(noun, holder));
    }

    /** Notes an entity that has asked for the holder's value. */
    void add(String id) {
        boolean isDone = wasCreated(id);
        while (!isDone) {
            long next = await(store.plain().highest(name)) + 1;
            isDone = Journals.tryAppend(store.plain(), name, next, id.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns the persons of the ids that have not become entities. */
    Set<String> persons() {
        var persons = new TreeSet<String>();
        var page = await(store.plain().read(name, 1, Long.MAX_VALUE, PAGE));
        while (!page.isEmpty()) {
            page.stream()
                    .map(entry -> new String(entry.payload().bytes(), StandardCharsets.UTF_8))
                    .distinct()
                    .filter(id -> !wasCreated(id))
                    .forEach(id -> persons.add(Persons.of(noun, id)));
            page = await(store.plain().read(name, page.getLast().sequence() + 1, Long.MAX_VALUE, PAGE));
        }
        return persons;
    }

    private boolean wasCreated(String id) {
        return await(store.entity(noun.name(), id))
                .filter(entity -> entity.version() > 0)
                .isPresent();
    }
}
