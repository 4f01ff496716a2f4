package kontor.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import kontor.ingress.access.KeyAdmin;
import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.KeyRingStore.Version;
import kontor.kernel.access.Roles;
import kontor.node.JournalKeyRing;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of two nodes that share a store's journal. */
@Tag("when-node-changes")
class JournalKeyRingTest {
    private static final List<String> READER = List.of("reader");
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final EmbeddedStore store;
    private final JournalKeyRing ring;
    private final Keys here;
    private final Keys there;
    private boolean storeOpen = true;

    JournalKeyRingTest(@TempDir Path folder) {
        store = EmbeddedStore.open(folder, List.of(), 4, Settings.standard());
        ring = new JournalKeyRing(store.plain());
        here = new Keys(ring, () -> Objects.requireNonNull(now.get()));
        there = new Keys(ring, () -> Objects.requireNonNull(now.get())).follow();
    }

    @AfterEach
    void close() {
        there.close();
        if (storeOpen) {
            store.close();
        }
    }

    private static KeyAdmin admin(Keys keys) {
        return new KeyAdmin(keys, Roles.USUAL, Set.of());
    }

    private static String add(Keys keys, String name) {
        return admin(keys).add(name, READER, null, "ada").path("key").asText();
    }

    @Test
    void anotherNodeKnowsANewKeyAtOnceAndLearnsOfItsRevocation() {
        var secret = add(here, "shop");
        assertThat(there.holder(secret)).isNotNull();
        admin(here).revoke("shop", "ada");
        assertThat(here.holder(secret)).isNull();
        Caller.await(() -> there.holder(secret) == null);
    }

    @Test
    void changesOfTwoNodesAtOneTimeAreAllKeptAndAStaleOneIsNot() {
        var other = CompletableFuture.runAsync(() -> IntStream.range(0, 15).forEach(i -> add(there, "there-" + i)));
        IntStream.range(0, 15).forEach(i -> add(here, "here-" + i));
        other.join();
        assertThat(ring.replace(Version.FIRST, KeyRing.EMPTY)).isFalse();
        assertThat(ring.read(Version.FIRST).ring().keys()).hasSize(30);
    }

    @Test
    void keysGracePeriodsAndSessionsEndWithTheirTime() {
        var old = admin(here)
                .add("shop", READER, START.plusSeconds(300), null)
                .path("key")
                .asText();
        var fresh = admin(here)
                .rotate("shop", Duration.ofSeconds(100), null)
                .path("key")
                .asText();
        var session = here.signIn("ada@example.com", READER, Duration.ofSeconds(200));
        var secrets = List.of(old, session, fresh);
        assertThat(ring.read(Version.FIRST).toString()).doesNotContain(secrets);
        for (int i = 0; i <= secrets.size(); i++) {
            now.set(START.plusSeconds(100L * i));
            assertThat(secrets)
                    .filteredOn(one -> here.holder(one) != null)
                    .isEqualTo(secrets.subList(i, secrets.size()));
        }
    }

    @Test
    void withoutItsStoreANodeKeepsTheKeysThatItKnowsAndCannotJudgeOthers() {
        var known = add(there, "shop");
        storeOpen = false;
        store.close();
        assertThat(there.holder(known)).isNotNull();
        assertThatThrownBy(() -> there.holder(Keys.PREFIX + "other")).hasFieldOrPropertyWithValue("code", "KON-1655");
    }
}
