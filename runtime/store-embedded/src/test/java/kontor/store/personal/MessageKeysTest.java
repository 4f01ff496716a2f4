package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.backend.CleanUp;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Persons;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.KeyFile;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key of a deleted message goes, unless something still needs it. */
final class MessageKeysTest extends Members {
    private static final Duration GRACE = Duration.ofDays(90);
    private static final long DAY = 86_400;

    private static Message enquiry(String id, int day) {
        return StoreFixtures.message(id, "Member.enquired", "s", Json.of(new Enquiry("ada@example.com")), day * DAY);
    }

    private static void accept(JournalStore store, Message message) {
        write(store, "s", new ShardEvent.Accepted(message, List.of()));
    }

    /** Returns the name of the message's key. */
    private static String enquire(JournalStore store, String id, int day) {
        accept(store, enquiry(id, day));
        return Ids.hash("message", id, StoreFixtures.at(day * DAY).toString());
    }

    private static Message copyOf(String key, int day) {
        return enquiry("copy", day)
                .from(Message.RUNS)
                .causedBy(Cause.ofCaller(null).about(List.of("~" + key)));
    }

    private static int cleanUp(PersonalStore store, int day) {
        return cleanUp(store, day, false);
    }

    private static int cleanUp(PersonalStore store, int day, boolean areSeparate) {
        // The newest message always stays.
        accept(store, StoreFixtures.message("day " + day, "s", day * DAY));
        var now = StoreFixtures.at(day * DAY);
        var keys = store.messageKeys(StoreFixtures.SHARDS, areSeparate);
        new CleanUp(store.inner(), () -> CLUB, Thread::startVirtualThread)
                .run(now.minusSeconds(DAY / 2), old -> keys.note(old, now));
        return keys.sweep(now, GRACE);
    }

    private Path file(String key) {
        return folder.resolve("keys").resolve(KeyFile.key(key).path());
    }

    private Seals sealsOfOtherNode(PersonalStore store) {
        var keys = new KeyCache(settings(), store.plain(), false, true, null);
        return new Seals(keys, keys.stored().id());
    }

    @Test
    void aKeyGoesWithItsMessageAndErasesNobody() {
        try (var store = start(CLUB)) {
            var key = enquire(store, "e", 0);
            accept(store, enquiry("sent", 0).from(Message.RUNS));
            join(store, CLUB, new Member("ada", "ada@example.com", 1, "c"), 1);
            var other = sealsOfOtherNode(store).keys();
            assertThat(other.forReading(key)).isNotNull();
            watcher = (call, _) -> {
                if (call.equals("archive") && await(store.message("e")).isEmpty()) {
                    enquire(store, "e", 1);
                }
            };

            assertThat(cleanUp(store, 1)).isEqualTo(2);
            assertThat(file(key)).doesNotExist();
            assertThat(store.erasures()).isZero();
            assertThat(await(store.message("e"))).asString().contains("ada@");
            assertThat(await(store.entity("Member", "ada"))).asString().contains("ada@");
            other.registry().catchUp();
            assertThat(other.forWriting(key)).isNotNull();
            assertThat(file(key))
                    .as("no node writes with a cached key that is gone")
                    .exists();
        }
    }

    @Test
    void aKeyStaysWhileACopyIsDelayedOrInTheOutboxOrInTheLog() {
        try (var store = start(CLUB)) {
            var copy = copyOf(enquire(store, "e", 0), 20);
            write(store, "s", new ShardEvent.Delayed(copy, copy.accepted()));
            assertThat(cleanUp(store, 1)).isZero();
            write(store, "s", new ShardEvent.Undelayed("copy"), new ShardEvent.Posted(1, 1, new Envelope.Sent(copy)));
            assertThat(cleanUp(store, 10)).isZero();
            write(store, "s", new ShardEvent.Accepted(copy, List.of()), new ShardEvent.Delivered(1, 1));
            assertThat(cleanUp(store, 20)).isZero();
            assertThat(cleanUp(store, 30)).isEqualTo(1);
        }
    }

    @Test
    void aKeyStaysForAHistoryAndForAQuotationInsideAnEncryptedStep() {
        try (var store = start(CLUB)) {
            var seals = sealsOfOtherNode(store);
            var inRow = seals.seal(List.of(enquire(store, "row", 0)), "Ada");
            join(store, CLUB, new Member("m", null, 1, inRow), 1);
            var quotation = seals.quote(List.of(enquire(store, "step", 0)), "Ada");
            var request = seals.seal(List.of(Ids.hash("person")), Json.of(quotation));
            var message = StoreFixtures.message("other", "s", 0);
            var run = StoreFixtures.run("r", Ids.shard("s", StoreFixtures.SHARDS), message, RunState.RUNNING, null);
            var step = new StepRecord(0, "call", "mail", "", request, null, message.accepted(), null, 1);
            write(
                    store.inner(),
                    "s",
                    new ShardEvent.Accepted(message, List.of(run)),
                    new ShardEvent.Stepped("r", List.of(step)));
            var unused = enquire(store, "unused", 0);

            assertThat(cleanUp(store, 1)).isEqualTo(1);
            assertThat(file(unused)).doesNotExist();
        }
    }

    @Test
    void aBackupKeepsTheKeyUntilItsPersonIsErased() throws IOException {
        try (var store = start(CLUB)) {
            join(store, CLUB, new Member("ada", "ada@example.com", 1, "c"), 1);
            sealsOfOtherNode(store).keys().link(Persons.of("Member", "ada"), enquire(store, "e", 0));
        }
        Files.copy(
                folder.resolve("data/kontor.db"),
                Files.createDirectory(folder.resolve("earlier")).resolve("kontor.db"));
        var place = Places.folder(folder.resolve("backup"));
        try (var store =
                adopting(CLUB, PersonalStore.ofNode(open("data"), settings(), new KeyMirror(settings(), place)))) {
            assertThat(cleanUp(store, 1)).isEqualTo(1);
            assertThat(restored(place, "before")).contains("ada@");
            assertThat(await(store.forget("Member", "ada"))).isEqualTo(Outcome.done());
            assertThat(restored(place, "after")).contains("Member.enquired").doesNotContain("ada@");
        }
    }

    private String restored(Place place, String into) {
        var keys = new PersonalSettings(folder.resolve(into), List.of());
        var rows = open("earlier");
        assertThat(KeyRestore.run(place, keys, rows).problems()).isEmpty();
        try (var store = adopting(CLUB, PersonalStore.ofNode(rows, keys))) {
            return await(store.message("e")).toString();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyStaysForTheGraceIfBackupsMayLackIt(boolean areSeparate) throws IOException {
        try (var store = start(CLUB)) {
            enquire(store, "e", 0);
            if (!areSeparate) {
                MessageKeys.keepForSnapshots(settings());
            }
            assertThat(cleanUp(store, 400, areSeparate)).isZero();
            assertThat(cleanUp(store, 489, areSeparate)).isZero();
            assertThat(cleanUp(store, 490, areSeparate)).isEqualTo(1);
        }
    }

    @Test
    void neitherACopyNorItsOriginalRemovesTheKeysThatTheyShare() {
        var borrowed = settings().guardedBy(() -> {
            throw new KontorException(Code.STORAGE_NOT_OWNED, "the keys are those of the original");
        });
        try (var store = start(CLUB);
                var copy = adopting(CLUB, PersonalStore.ofNode(open("copy"), borrowed))) {
            enquire(store, "e", 0);
            enquire(copy, "e", 0);
            assertThat(cleanUp(copy, 10)).isZero();
            assertThat(cleanUp(store, 100)).isZero();
            assertThat(cleanUp(store, 102)).isEqualTo(1);
        }
    }

    @Test
    void aCleanUpThatDiesIsRepeatedAfterARestart() {
        var calls = new AtomicInteger();
        var dying = settings().guardedBy(() -> {
            if (calls.incrementAndGet() > 1) {
                throw new IllegalStateException("died before the removal");
            }
        });
        try (var store = adopting(CLUB, PersonalStore.ofNode(open("data"), dying))) {
            enquire(store, "e", 0);
            assertThatThrownBy(() -> cleanUp(store, 1)).hasMessageContaining("died");
        }
        try (var store = start(CLUB)) {
            assertThat(cleanUp(store, 3)).isEqualTo(1);
        }
    }

    @Test
    void aLargeStoreIsSearchedOnlyForEnoughKeysOrAfterAMonth() {
        try (var store = start(CLUB)) {
            List.of(0, 1, 2, 3).forEach(day -> enquire(store, "e" + day, day));
            write(
                    store,
                    "s",
                    IntStream.range(0, 220)
                            .mapToObj(i ->
                                    new ShardEvent.Accepted(StoreFixtures.message("m" + i, "s", 100 * DAY), List.of()))
                            .toArray(ShardEvent[]::new));
            assertThat(IntStream.of(1, 2, 3, 4, 34).map(day -> cleanUp(store, day)))
                    .containsExactly(1, 0, 2, 0, 1);
        }
    }
}
