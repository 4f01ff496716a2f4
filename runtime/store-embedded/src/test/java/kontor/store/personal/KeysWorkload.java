package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.store.disk.Trial;
import kontor.store.disk.Workload;
import kontor.store.journal.JournalStore;

/** A store with personal data on a failing disk: its key folder is made, persons arrive, a message is linked to one, and she is forgotten. */
public final class KeysWorkload implements Workload {
    private static final String ADA = Ids.hash("person", "Guest", "a");
    private static final String MESSAGE = Ids.hash("message");

    private final Function<Path, JournalStore> inner;

    public KeysWorkload(Function<Path, JournalStore> inner) {
        this.inner = inner;
    }

    private static PersonalSettings settings(Path folder) {
        return new PersonalSettings(folder.resolve("secrets/keys"), List.of());
    }

    private static PersonKeys keys(Path folder) {
        return PersonKeys.open(settings(folder), null, false);
    }

    @Override
    public JournalStore open(Path folder) {
        var store = PersonalStore.ofNode(inner.apply(folder), settings(folder));
        try {
            store.adopt(Guests.MODEL);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public void run(Trial trial) {
        var store = (PersonalStore) trial.store();
        var folder = trial.folder();
        trial.step(
                () -> keys(folder).link(ADA, MESSAGE),
                (_, of) -> assertThat(keys(of).linked(ADA)).containsExactly(MESSAGE));
        trial.step(
                () -> keys(folder).findOrCreate(MESSAGE),
                (_, of) -> assertThat(keys(of).has(MESSAGE) || keys(of).isDestroyed(MESSAGE))
                        .isTrue());
        trial.step(
                () -> Guests.arrive(store, "b", "Bob", "cellar"),
                (later, _) -> assertThat(shown(later, "b")).contains("Dear Bob"));
        trial.step(
                () -> Guests.arrive(store, "a", "Ada", "attic"),
                (later, _) -> assertThat(shown(later, "a")).contains("attic"));
        trial.step(
                () -> assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done()),
                KeysWorkload::assertForgotten);
    }

    private static void assertForgotten(JournalStore store, Path folder) {
        assertThat(shown(store, "a")).doesNotContain("Ada");
        assertThat(await(store.verify(_ -> {}))).isEmpty();
        var keys = keys(folder);
        assertThat(List.of(ADA, MESSAGE)).noneMatch(keys::has).allMatch(keys::isDestroyed);
    }

    private static String shown(JournalStore store, String id) {
        return Guests.shown((PersonalStore) store, id);
    }
}
