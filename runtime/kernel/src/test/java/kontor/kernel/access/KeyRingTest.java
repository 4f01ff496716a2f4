package kontor.kernel.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.kernel.access.KeyRing.Session;
import kontor.kernel.access.StoredKey.Change;
import kontor.kernel.access.StoredKey.Secret;
import org.junit.jupiter.api.Test;

class KeyRingTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");
    private static final Change CHANGE = new Change("add", "ada", NOW);
    private static final List<String> READER = List.of("reader");
    private static final KeyRing ONE = KeyRing.EMPTY.add("shop", READER, "h1", null, CHANGE);

    @Test
    void aNameIsFreeAgainOnlyAfterItsKeyHasEnded() {
        assertThatThrownBy(() -> ONE.add("shop", READER, "h2", null, CHANGE))
                .hasFieldOrPropertyWithValue("code", "KON-1652");
        var again = ONE.revoke("shop", CHANGE).add("shop", READER, "h2", null, CHANGE);
        assertThat(again.keys().getFirst().secrets()).containsExactly(new Secret("h2", null));
    }

    @Test
    void aKeyCannotBeNamedLikeAPersonOrAToken() {
        for (var name : List.of("ada@example.com", "jwt:robot", "anonymous", "", "a b")) {
            assertThatThrownBy(() -> ONE.add(name, READER, "h", null, CHANGE))
                    .hasFieldOrPropertyWithValue("code", "KON-1653");
        }
    }

    @Test
    void aRotationKeepsOnlyTheSecretBeforeIt() {
        var hour = Duration.ofHours(1);
        var twice = ONE.rotate("shop", "h2", hour, CHANGE).rotate("shop", "h3", hour, CHANGE);
        assertThat(twice.keys().getFirst().secrets())
                .containsExactly(new Secret("h2", NOW.plus(hour)), new Secret("h3", null));
    }

    @Test
    void aRotationDoesNotReviveARevokedKey() {
        assertThatThrownBy(() -> ONE.revoke("shop", CHANGE).rotate("shop", "h2", Duration.ZERO, CHANGE))
                .hasMessageContaining("is revoked");
    }

    @Test
    void aFullRingDropsAnEndedKeyAndNoActiveOne() {
        var ring = ONE;
        for (int i = 1; i < KeyRing.MOST_KEYS; i++) {
            ring = ring.add("k" + i, READER, "h" + i, null, CHANGE);
        }
        var full = ring;
        assertThatThrownBy(() -> full.add("more", READER, "h", null, CHANGE))
                .hasFieldOrPropertyWithValue("code", "KON-1654");
        assertThat(full.revoke("k7", CHANGE)
                        .add("more", READER, "h", null, CHANGE)
                        .keys())
                .extracting(StoredKey::name)
                .hasSize(KeyRing.MOST_KEYS)
                .contains("shop", "more")
                .doesNotContain("k7");
    }

    @Test
    void onePersonsSignInsEndOnlyTheirOwnSessionsAndExpiredOnes() {
        var ring = KeyRing.EMPTY
                .signIn(new Session("old@example.com", READER, "old", NOW.minusSeconds(9), NOW))
                .signIn(new Session("kim@example.com", READER, "kim", NOW.minusSeconds(9), NOW.plusSeconds(9)));
        for (int i = 0; i <= KeyRing.MAX_SESSIONS_PER_PERSON; i++) {
            ring = ring.signIn(new Session("ada@example.com", READER, "a" + i, NOW, NOW.plusSeconds(9)));
        }
        assertThat(ring.sessions())
                .extracting(Session::hash)
                .contains("kim", "a1")
                .doesNotContain("old", "a0");
        assertThat(ring.revoke("Ada@example.com", CHANGE).sessions())
                .extracting(Session::hash)
                .containsExactly("kim");
    }
}
