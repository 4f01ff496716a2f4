package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.seeds.SeededTest;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures of the key folder. */
@Tag("when-store-changes")
final class EmbeddedPersonalTest extends Guests {
    private static final String OLD = "o".repeat(32);
    private static final String NEW = "n".repeat(32);

    private JournalStore open() {
        return EmbeddedStore.open(files(), List.of(), StoreFixtures.SHARDS, Settings.standard());
    }

    private Path files() {
        return folder.resolve("data");
    }

    private Path file(String id, String kind) {
        var name = Ids.hash("person", "Guest", id);
        return folder.resolve("keys").resolve(name.substring(0, 2)).resolve(name + kind);
    }

    private void adaArrives() {
        try (var store = node(open())) {
            arrive(store, "a", "Ada", "attic");
        }
    }

    @Test
    void aNodeDoesNotStartWithoutItsOwnKeyFolder() throws IOException {
        adaArrives();
        Files.move(folder.resolve("keys"), folder.resolve("away"));

        assertThatThrownBy(() -> node(open())).asString().contains("KON-3603", "has no keys");
        PersonKeys.open(settings(), null, false);
        assertThatThrownBy(() -> node(open())).asString().contains("KON-3603", "the keys of another store");
    }

    @Test
    void aMissingKeyIsAnErrorUntilItsPersonIsForgotten() throws IOException {
        adaArrives();
        Files.delete(file("a", ".key"));

        try (var store = node(open())) {
            assertThatThrownBy(() -> shown(store, "a")).asString().contains("KON-3604", "was not erased");
            assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done());
            assertThat(shown(store, "a")).contains("attic");
        }
    }

    /** A link to itself can neither be read nor be said to be missing, as after an error of NFS. */
    @Test
    void forgettingFailsWhileTheLinksOfAPersonCannotBeLookedAt() throws IOException {
        adaArrives();
        try (var store = node(open())) {
            var links = Files.createSymbolicLink(file("a", ".messages"), file("a", ".messages"));
            assertThatThrownBy(() -> await(store.forget("Guest", "a")))
                    .asString()
                    .contains("KON-3603");

            Files.delete(links);
            assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done());
        }
    }

    /** A crash after the registry's entry leaves the same files as restoring an older key folder does. */
    @Test
    void aStartFinishesAnInterruptedErasure() throws IOException {
        adaArrives();
        var key = Files.readAllBytes(file("a", ".key"));
        try (var store = node(open())) {
            await(store.forget("Guest", "a"));
        }
        Files.delete(file("a", ".forgotten"));
        var leftOver = Files.createLink(folder.resolve("left-over.part"), Files.write(file("a", ".key"), key));

        try (var store = node(open())) {
            assertThat(file("a", ".key")).doesNotExist();
            assertThat(leftOver).hasBinaryContent(new byte[key.length]);
            assertThat(shown(store, "a")).doesNotContain("Ada");
        }
    }

    @Test
    void aWriteThatArrivesAfterForgettingMakesNoNewKey() {
        try (var store = node(open())) {
            arrive(store, "a", "Ada", "attic");
            var keys = new KeyCache(settings(), store.plain(), false, true, null);
            keys.forget(Ids.hash("person", "Guest", "late"));

            arrive(store, "late", "Latecomer", "cellar");

            assertThat(shown(store, "late")).doesNotContain("Latecomer").contains("cellar");
            assertThat(file("late", ".key")).doesNotExist();
        }
    }

    @Test
    void aMasterKeyCanBeAddedAndChanged() {
        adaArrives();

        assertThat(shownWith(OLD)).contains("Ada");
        assertThatThrownBy(this::shownWith).asString().contains("KON-3608", "none is configured");
        assertThatThrownBy(() -> shownWith(NEW)).asString().contains("KON-3608", "not the configured one");
        assertThat(shownWith(NEW, OLD)).contains("Ada");
        assertThat(shownWith(NEW)).contains("Ada");
    }

    private String shownWith(String... masterKeys) {
        try (var store =
                PersonalStore.ofNode(open(), new PersonalSettings(folder.resolve("keys"), List.of(masterKeys)))) {
            store.adopt(MODEL);
            return shown(store, "a");
        }
    }

    @SeededTest(1)
    void anyValueComesBackAndAnAlteredOneIsRefused(long seed) {
        var random = new Random(seed);
        try (var store = node(open())) {
            var keys = new KeyCache(settings(), store.plain(), false, true, null);
            var seals = new Seals(keys, keys.stored().id());
            for (int i = 0; i < 100; i++) {
                var names = IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(n -> Ids.hash("key" + n))
                        .toList();
                var text = new StringBuilder();
                random.ints(random.nextInt(i % 10 == 0 ? 30_000 : 30), 1, 0xd000)
                        .forEach(text::appendCodePoint);
                var value = Json.object().put("x", text.toString());
                var sealed = seals.seal(names, value).asText();
                assertThat(seals.open(sealed)).as("seed %d", seed).isEqualTo(value);

                var altered = new StringBuilder(sealed);
                int place = random.nextInt(sealed.indexOf(':', 10) + 1, sealed.length() - 2);
                altered.setCharAt(place, sealed.charAt(place) == 'a' ? ':' : 'a');
                assertThatThrownBy(() -> seals.open(altered.toString()), "seed %d", seed)
                        .isInstanceOfSatisfying(
                                KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-3604"));
            }
        }
    }

    /** A new default method of the port would bypass the underlying store, or return encrypted data. */
    @Test
    void theEncryptingStoreDecidesOnEveryMethodOfThePort() {
        assertThat(Arrays.stream(PersonalStore.class.getMethods())
                        .filter(method ->
                                method.getDeclaringClass().isInterface() && !Modifier.isStatic(method.getModifiers())))
                .isEmpty();
    }

    @Test
    void aSearchOfPersonalTextIsRefusedWhenItsRowsAreTooLarge() {
        try (var store = node(open())) {
            for (int i = 0; i < 17; i++) {
                arrive(store, "g" + i, "Guest " + i, "x".repeat(1_000_000));
                await(store.embed("Guest", "g" + i, 1, new float[] {1, i}));
            }
            assertThat(await(store.nearest("Guest", new float[] {1, 0}, Filter.EVERY, 16)))
                    .hasSize(16);
            assertThatThrownBy(() -> await(store.nearest("Guest", new float[] {1, 0}, Filter.EVERY, 17)))
                    .asString()
                    .contains("KON-3471");
        }
    }
}
