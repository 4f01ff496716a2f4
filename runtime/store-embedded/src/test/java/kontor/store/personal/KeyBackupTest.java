package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static kontor.store.personal.PersonalContract.arrive;
import static kontor.store.personal.PersonalContract.shown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.KeyFile;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The persons' keys in a backup. A restore here gives the keys to a copy of the store from before the forgetting. */
final class KeyBackupTest {
    private static final String MASTER = "m".repeat(32);
    private static final String ADA = Ids.hash("person", "Guest", "a");
    private static final String BOB = Ids.hash("person", "Guest", "b");
    private static final String MESSAGE = "0".repeat(32);

    @TempDir
    Path folder;

    private JournalStore open(String name) {
        return EmbeddedStore.open(folder.resolve(name), List.of(), StoreFixtures.SHARDS, Settings.standard());
    }

    private PersonalSettings keys(String name, String... masterKeys) {
        return new PersonalSettings(folder.resolve(name), List.of(masterKeys));
    }

    private Place place() {
        return Places.folder(folder.resolve("backup"));
    }

    private Path inBackup(KeyFile file) {
        return folder.resolve("backup/keys").resolve(file.path());
    }

    private PersonalStore node(String data, PersonalSettings keys, KeyMirror mirror) {
        var store = PersonalStore.ofNode(open(data), keys, mirror);
        store.adopt(PersonalContract.MODEL);
        return store;
    }

    /** Leaves a store with Ada and Bob in "data" and in "earlier", and their keys in "keys" and in the backup. */
    private void adaAndBobAreBackedUp(String... masterKeys) throws IOException {
        var mirror = new KeyMirror(keys("keys", masterKeys), place());
        mirror.flush();
        try (var store = node("data", keys("keys", masterKeys), mirror)) {
            arrive(store, "a", "Ada", "attic");
            mirror.flush();
            arrive(store, "b", "Bob", "cellar");
            mirror.flush();
        }
        Files.createDirectory(folder.resolve("earlier"));
        Files.copy(folder.resolve("data/kontor.db"), folder.resolve("earlier/kontor.db"));
    }

    private KeyRestore.Result restore(PersonalSettings keys) {
        try (var store = open("earlier")) {
            return KeyRestore.run(place(), keys, store);
        }
    }

    private String restored(String into, String... masterKeys) {
        assertThat(restore(keys(into, masterKeys)).problems()).isEmpty();
        try (var store = node("earlier", keys(into, masterKeys), null)) {
            return shown(store, "a") + shown(store, "b");
        }
    }

    /** Returns a place that names each call, as in "put ab/….key", before it executes it. */
    private static Place watched(Place place, Consumer<String> before) {
        return (Place) Proxy.newProxyInstance(
                Place.class.getClassLoader(), new Class<?>[] {Place.class}, (_, method, arguments) -> {
                    if (method.getName().equals("under")) {
                        return watched(place.under((String) arguments[0]), before);
                    }
                    if (arguments != null) {
                        before.accept(method.getName() + " " + arguments[0]);
                    }
                    try {
                        return method.invoke(place, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static void failIf(boolean isAway) {
        if (isAway) {
            throw new KontorException(Code.PLACE_AWAY, "the place is away");
        }
    }

    @Test
    void aPersonWhoIsForgottenAfterTheRestoredMomentStaysForgotten() throws IOException {
        adaAndBobAreBackedUp();
        assertThat(restored("before")).contains("Ada", "Bob");

        var mirror = new KeyMirror(keys("keys"), place());
        try (var store = node("data", keys("keys"), mirror)) {
            await(store.forget("Guest", "a"));
            mirror.flush();
        }

        assertThat(inBackup(KeyFile.key(ADA))).doesNotExist();
        assertThat(restored("after")).contains("attic", "Bob").doesNotContain("Ada");
        assertThat(restored("before")).doesNotContain("Ada");
    }

    @Test
    void forgettingGoesToTheBackupWithoutAFlushAndIsCaughtUpWithIfThatIsAway() throws IOException {
        adaAndBobAreBackedUp();
        var isAway = new AtomicBoolean(true);
        var calls = new AtomicInteger();
        var mirror =
                new KeyMirror(keys("keys"), watched(place(), _ -> failIf(calls.incrementAndGet() > 0 && isAway.get())));
        try (var store = node("data", keys("keys"), mirror)) {
            assertThat(await(store.forget("Guest", "a"))).asString().contains("pending", "KON-3704");
            assertThat(calls).hasPositiveValue();
            assertThatThrownBy(mirror::flush).hasMessageContaining("away");
            assertThat(inBackup(KeyFile.key(ADA))).exists();

            isAway.set(false);
            mirror.flush();
            assertThat(inBackup(KeyFile.key(ADA))).doesNotExist();

            isAway.set(true);
            assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done());
        }
    }

    @Test
    void anErasureThatAnotherProcessBeganIsCompleteOnlyWithTheKeysOfTheMessages() {
        var files = PersonKeys.open(keys("keys"), null, true);
        List.of(ADA, MESSAGE).forEach(files::findOrCreate);
        files.link(ADA, MESSAGE);
        var mirror = new KeyMirror(keys("keys"), place());
        mirror.flush();
        List.of(ADA, MESSAGE).forEach(files::destroy);
        assertThat(mirror.pendingOf(ADA)).hasSize(1);

        mirror.awaitForgetting(ADA);
        mirror.flush();

        assertThat(mirror.pendingOf(ADA)).isEmpty();
        assertThat(inBackup(KeyFile.key(MESSAGE))).doesNotExist();
    }

    @Test
    void aNodeOfAClusterCatchesUpByItself() throws IOException {
        adaAndBobAreBackedUp();
        PersonKeys.open(keys("keys"), null, true).destroy(ADA);
        var calls = new AtomicInteger();
        var deleting = new CompletableFuture<Boolean>();
        try (var mirror = new KeyMirror(keys("keys"), watched(place(), call -> {
            failIf(calls.getAndIncrement() == 0);
            if (call.equals("delete " + KeyFile.key(ADA).path())) {
                deleting.complete(true);
            }
        }))) {
            mirror.keepUp();

            assertThat(deleting).succeedsWithin(Duration.ofMinutes(3));
            assertThat(inBackup(KeyFile.tombstone(ADA))).exists();
            // The folder is deleted after the test, so the running flush must end.
            mirror.flush();
        }
    }

    @Test
    void whateverTheBackupLosesOfTheKeysIsFoundAndSentAgain() {
        var mirror = new KeyMirror(keys("keys"), place());
        var files = PersonKeys.open(keys("keys"), null, true, mirror::expect);
        List.of(ADA, BOB, MESSAGE).forEach(files::findOrCreate);
        files.link(BOB, MESSAGE);
        files.destroy(ADA);
        mirror.flush();
        var all = place().list("");

        for (var item : all) {
            assertThat(mirror.findLoss()).isEmpty();
            place().delete(item.name());
            assertThat(mirror.findLoss()).contains(place().address() + "/" + item.name());
            mirror.flush();
            assertThat(place().list("")).isEqualTo(all);
        }
        place().put("keys/" + KeyFile.key(BOB).path(), new byte[3]);
        assertThat(mirror.findLoss()).isPresent();
        mirror.flush();
        assertThat(place().list("")).isEqualTo(all);
    }

    @Test
    void aKeyThatIsOnItsWayIsNoLossAndASmallBackupIsCheckedWithTwoRequests() {
        var calls = new AtomicInteger();
        var mirror = new KeyMirror(keys("keys"), watched(place(), _ -> calls.incrementAndGet()));
        var files = PersonKeys.open(keys("keys"), null, true, mirror::expect);
        mirror.flush();
        files.findOrCreate(ADA);
        calls.set(0);

        assertThat(mirror.findLoss()).isEmpty();
        assertThat(calls).hasValue(2);
    }

    @Test
    void aNodeOfAClusterFillsAnEmptiedBackupAgain() throws IOException {
        adaAndBobAreBackedUp();
        var sent = new CompletableFuture<Boolean>();
        try (var mirror = new KeyMirror(keys("keys"), watched(place(), call -> {
            if (call.equals("put " + KeyFile.key(ADA).path())) {
                sent.complete(true);
            }
        }))) {
            mirror.flush();
            place().list("").forEach(item -> place().delete(item.name()));
            mirror.keepUp(Duration.ofMillis(50));

            assertThat(sent).succeedsWithin(Duration.ofMinutes(3));
            mirror.flush();
        }
        assertThat(restored("restored")).contains("Ada", "Bob");
    }

    @Test
    void aNodeThatDiesAtAnyRequestOfAnErasureFinishesItAfterItsStart() {
        for (int requests = 0; ; requests++) {
            var keys = keys("keys" + requests);
            var place = place().under("n" + requests);
            var left = new AtomicInteger(Integer.MAX_VALUE);
            var dying = new KeyMirror(keys, watched(place, _ -> failIf(left.getAndDecrement() <= 0)));
            var files = PersonKeys.open(keys, null, true, dying::expect);
            List.of(ADA, BOB, MESSAGE).forEach(files::findOrCreate);
            files.link(ADA, MESSAGE);
            dying.flush();

            left.set(requests);
            List.of(ADA, MESSAGE).forEach(files::destroy);
            dying.awaitForgetting(ADA);
            new KeyMirror(keys, place).flush();

            assertThat(place.under("keys").list(""))
                    .extracting(Place.Item::name)
                    .containsExactlyInAnyOrder(
                            RootKeys.FILE,
                            KeyFile.key(BOB).path(),
                            KeyFile.link(ADA, MESSAGE).path(),
                            KeyFile.tombstone(ADA).path(),
                            KeyFile.tombstone(MESSAGE).path());
            if (left.get() >= 0) {
                return;
            }
        }
    }

    @Test
    void aNodeWhoseStoreAndKeysAreBothFromBeforeAnErasureRepeatsIt() throws IOException {
        adaAndBobAreBackedUp();
        assertThat(restored("earlier keys")).contains("Ada");
        try (var store = node("data", keys("keys"), new KeyMirror(keys("keys"), place()))) {
            await(store.forget("Guest", "a"));
        }

        var mirror = new KeyMirror(keys("earlier keys"), place());
        try (var store = node("earlier", keys("earlier keys"), mirror)) {
            assertThat(shown(store, "a")).contains("Ada");
            mirror.flush();

            assertThat(shown(store, "a") + shown(store, "b")).contains("Bob").doesNotContain("Ada");
        }
    }

    @Test
    void aTombstoneAloneKeepsThePersonAndTheirMessagesFromARestore() throws IOException {
        adaAndBobAreBackedUp();
        var files = PersonKeys.open(keys("keys"), null, true);
        files.findOrCreate(MESSAGE);
        files.link(ADA, MESSAGE);
        new KeyMirror(keys("keys"), place()).flush();
        Files.createFile(inBackup(KeyFile.tombstone(ADA)));

        assertThat(restored("restored")).contains("Bob").doesNotContain("Ada");
        assertThat(PersonKeys.open(keys("restored"), null, false).find(MESSAGE)).isNull();
    }

    @Test
    void aKeyThatIsDestroyedOnItsWayDoesNotStayInTheBackup() {
        var files = PersonKeys.open(keys("keys"), null, true);
        files.findOrCreate(ADA);
        var otherNode = new KeyMirror(keys("keys"), place());

        new KeyMirror(keys("keys"), watched(place(), call -> {
                    if (call.equals("put " + KeyFile.key(ADA).path())) {
                        files.destroy(ADA);
                        otherNode.flush();
                    }
                }))
                .flush();

        assertThat(inBackup(KeyFile.tombstone(ADA))).exists();
        assertThat(inBackup(KeyFile.key(ADA))).doesNotExist();
    }

    @Test
    void aKeyThatIsAnnouncedIsCopiedOnceItExists() {
        var mirror = new KeyMirror(keys("keys"), place());
        PersonKeys.open(keys("keys"), null, true, file -> {
                    mirror.expect(file);
                    mirror.flush();
                })
                .findOrCreate(ADA);

        mirror.flush();

        assertThat(inBackup(KeyFile.key(ADA))).exists();
    }

    @Test
    void aKeyThatIsMissingOrAlteredIsNamed() throws IOException {
        adaAndBobAreBackedUp();
        Files.delete(inBackup(KeyFile.key(ADA)));
        var key = Files.readAllBytes(inBackup(KeyFile.key(BOB)));
        key[key.length / 3] ^= 1;
        Files.write(inBackup(KeyFile.key(BOB)), key);

        assertThat(restore(keys("restored")).problems())
                .containsExactlyInAnyOrder(
                        "KON-3702 " + inBackup(KeyFile.key(ADA)) + " is missing, and Guest 'a' needs it",
                        "KON-3702 " + inBackup(KeyFile.key(BOB)) + " is cut or altered");
    }

    @Test
    void rootKeysThatAreMissingAlteredOrTooNewAreRefused() throws IOException {
        adaAndBobAreBackedUp();
        var file = folder.resolve("backup/keys/folder.json");
        var text = Files.readString(file);

        Files.writeString(file, text.replace("\"version\":1", "\"version\":2"));
        assertThatThrownBy(() -> restore(keys("restored"))).hasMessageContaining("use a newer release");
        Files.delete(file);
        assertThatThrownBy(() -> restore(keys("restored"))).hasMessageContaining(file + " is missing");
        Files.writeString(file, text.replace("\"index\":\"", "\"index\":\"A"));
        assertThatThrownBy(() -> restore(keys("restored"))).hasMessageContaining(file + " is cut or altered");

        new KeyMirror(keys("keys"), place()).flush();
        assertThat(restored("restored")).contains("Ada");
    }

    @Test
    void theBackupFollowsTheMasterKeyAndDoesNotOpenWithoutIt() throws IOException {
        adaAndBobAreBackedUp();
        var mirror = new KeyMirror(keys("keys", MASTER), place());
        mirror.flush();
        node("data", keys("keys", MASTER), mirror).close();
        mirror.flush();

        assertThatThrownBy(() -> KeyRestore.requireMasterKey(place(), keys("restored")))
                .asString()
                .contains("KON-3608", "backup/keys/folder.json");
        assertThatThrownBy(() -> restore(keys("restored", "x".repeat(32))))
                .asString()
                .contains("KON-3608");
        assertThat(folder.resolve("restored")).doesNotExist();
        assertThat(restored("restored", MASTER)).contains("Ada", "Bob");
    }

    @Test
    void aRestoreKeepsTheTombstonesOfAFolderThatHasSurvived() throws IOException {
        adaAndBobAreBackedUp();
        PersonKeys.open(keys("keys"), null, true).destroy(ADA);

        assertThat(restored("keys")).contains("Bob").doesNotContain("Ada");
    }

    @Test
    void aStoreFromBeforeItsFirstPersonForgetsThoseOfTheAbandonedTimeline() throws IOException {
        adaAndBobAreBackedUp();
        try (var store = open("empty")) {
            assertThat(KeyRestore.run(place(), keys("restored"), store).summary())
                    .isEqualTo("personal keys: 2; forgotten: 0");
        }
        var mirror = new KeyMirror(keys("restored"), place());
        try (var store = node("empty", keys("restored"), mirror)) {
            assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done());
            mirror.flush();
        }

        assertThat(restored("abandoned")).contains("Bob").doesNotContain("Ada");
    }

    @Test
    void anotherStoreNeitherWritesNorGetsTheKeys() throws IOException {
        adaAndBobAreBackedUp();
        var other = new KeyMirror(keys("other"), place());
        try (var store = node("other-data", keys("other"), other)) {
            arrive(store, "a", "Alan", "hall");
            await(store.forget("Guest", "a"));

            assertThatThrownBy(other::flush).hasMessageContaining("another store");
            assertThatThrownBy(() -> KeyRestore.run(place(), keys("copy"), store.inner()))
                    .hasMessageContaining("another store");
        }
        assertThat(restored("restored")).contains("Ada");
    }

    @Test
    void aKeyFolderThatIsUnmountedDoesNotCountAsCopied() throws IOException {
        adaAndBobAreBackedUp();
        var ofNode = new KeyMirror(keys("keys"), place());
        ofNode.flush();
        Files.move(folder.resolve("keys"), folder.resolve("away"));

        assertThatThrownBy(ofNode::flush).asString().contains("KON-3603");
        try (var store = open("data")) {
            assertThatThrownBy(() -> new KeyMirror(keys("keys"), place()).flushFor(store))
                    .asString()
                    .contains("KON-3603");
        }
    }
}
