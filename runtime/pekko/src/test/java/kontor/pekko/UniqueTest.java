package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.run.RunState;
import kontor.pekko.words.Cup;
import kontor.pekko.words.Member;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value of a unique field belongs to one entity, under any concurrency and any failure. */
@Tag("slow")
class UniqueTest {
    @TempDir
    Path folder;

    private static Message wish(String verb, String message, String member, @Nullable String email) {
        return wish(verb, message, member, email, null);
    }

    private static Message wish(
            String verb, String message, String member, @Nullable String email, @Nullable Integer card) {
        ObjectNode data =
                Json.object().put("member", member).put("email", email).put("card", card);
        return FaultyNode.message("Member." + verb, message, data);
    }

    private static void happens(FaultyNode node, Message... messages) {
        node.submitUntilAccepted(List.of(messages));
        node.awaitRunsEnded();
    }

    private static long answers(FaultyNode node, String code) {
        return node.sum(List.of(code), Cup::fills);
    }

    private static void nobodyHas(FaultyNode node, String field, String value) {
        FaultyNode.await(
                "value " + value + " set free",
                () -> node.claim(new Claim("Member", field, value, "probe", 1)).isEmpty());
        node.release(new Claim("Member", field, value, "probe", 1));
    }

    @Test
    void oneOfManyClaimantsGetsAnAddress() {
        try (var node = FaultyNode.open(folder)) {
            var wishes = IntStream.range(0, 40)
                    .mapToObj(i -> wish(i % 2 == 0 ? "joined" : "enrolled", "w" + i, "m" + i, "ada@example.com", i))
                    .toList();
            node.submitUntilAccepted(wishes);
            node.awaitRunsEnded();
            assertThat(answers(node, "done")).isEqualTo(1);
            assertThat(answers(node, "KON-2411")).isEqualTo(39);
            assertThat(node.members()).hasSize(1);
            // Members that got a card but no address have released the card.
            var taken = node.members().getFirst().card();
            for (int i = 0; i < 40; i++) {
                if (taken == null || i != taken) {
                    nobodyHas(node, "card", Integer.toString(i));
                }
            }
        }
    }

    @Test
    void aRefusedCreationReleasesWhatItsRunHadClaimed() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "ada@example.com"));
            // As if the run had claimed both values, and had lost the address to a question of its rival.
            node.claim(new Claim("Member", "card", "7", "b", 1));
            happens(node, wish("joined", "2", "b", "ada@example.com", 7));
            assertThat(node.claim(new Claim("Member", "card", "7", "probe", 1))).isEmpty();
        }
    }

    @Test
    void aRefusalNamesTheOwnerOfTheValue() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "ada@example.com"));
            assertThat(node.created("c", "charles@example.com").path("status").asInt())
                    .isEqualTo(201);
            var refused = node.created("b", "ada@example.com");
            assertThat(refused.path("status").asInt()).isEqualTo(409);
            assertThat(refused.path("code").asText()).isEqualTo("KON-2411");
            assertThat(refused.path("detail").asText())
                    .isEqualTo("Member 'b': email 'ada@example.com' is taken by 'a'; choose another one");
            assertThat(refused.at("/errors/0/pointer").asText()).isEqualTo("/email");
        }
    }

    @Test
    void aReleasedValueCanBeClaimed() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "ada@example.com", 1));
            happens(node, wish("moved", "2", "a", "lovelace@example.com", 1));
            nobodyHas(node, "email", "ada@example.com");
            happens(node, wish("joined", "3", "b", "ada@example.com", 2));
            assertThat(answers(node, "KON-2411")).isZero();
            happens(node, wish("left", "4", "b", null));
            nobodyHas(node, "email", "ada@example.com");
            nobodyHas(node, "card", "2");
            happens(node, wish("joined", "5", "b", "ada@example.com", 2));
            happens(node, wish("joined", "6", "c", "ada@example.com", 3));
            assertThat(answers(node, "KON-2411")).isEqualTo(1);
            happens(node, wish("moved", "7", "a", null, 1));
            nobodyHas(node, "email", "lovelace@example.com");
            assertThat(node.members()).extracting(Member::id).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void aWriteThatKeepsItsValuesClaimsNothing() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "ada@example.com", 1));
            var before = node.store().calls("claim");
            happens(node, wish("visited", "2", "a", null), wish("visited", "3", "a", null));
            happens(node, wish("moved", "4", "a", "ada@example.com", 1));
            assertThat(node.store().calls("claim")).isEqualTo(before);
        }
    }

    @Test
    void aClaimLeftByACrashBlocksNoOtherEntity() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "ada@example.com"));
            // As if the node had died between the claim and the write: once for an entity that never existed, once for
            // an
            // existing one.
            node.claim(new Claim("Member", "email", "ghost@example.com", "ghost", 1));
            node.claim(new Claim("Member", "email", "more@example.com", "a", 2));
            node.restart();
            happens(node, wish("joined", "2", "b", "ghost@example.com"), wish("joined", "3", "c", "more@example.com"));
            assertThat(answers(node, "done")).isEqualTo(3);
            assertThat(node.members()).hasSize(3);
        }
    }

    @Test
    void twoMembersThatClaimEachOthersAddressAreBothRefused() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "a@example.com"), wish("joined", "2", "b", "b@example.com"));
            node.store().delay(Duration.ofMillis(100), "claim");
            happens(node, wish("moved", "3", "a", "b@example.com"), wish("moved", "4", "b", "a@example.com"));
            assertThat(answers(node, "KON-2411")).isEqualTo(2);
        }
    }

    @Test
    void aStepThatArrivesDuringAClaimRunsAfterIt() {
        try (var node = FaultyNode.open(folder)) {
            happens(node, wish("joined", "1", "a", "a@example.com"));
            node.store().delay(Duration.ofMillis(300), "claim");
            var wishes = new ArrayList<Message>();
            for (int i = 0; i < 20; i++) {
                wishes.add(wish(i % 5 == 0 ? "moved" : "visited", "w" + i, "a", "a" + i + "@example.com"));
            }
            node.submitUntilAccepted(wishes);
            node.awaitRunsEnded();
            var member = node.members().getFirst();
            assertThat(member.visits()).isEqualTo(16);
            assertThat(node.mostAttempts()).isEqualTo(1);
            for (int i : new int[] {0, 5, 10, 15}) {
                var email = "a" + i + "@example.com";
                if (!email.equals(member.email())) {
                    nobodyHas(node, "email", email);
                }
            }
        }
    }

    @SeededTest(1)
    void noFailureLetsTwoEntitiesHaveTheSameValue(long seed) {
        var chance = new Random(seed);
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMillis(200), Duration.ofSeconds(1))) {
            var writes = new AtomicInteger();
            node.store()
                    .refuse(write -> write instanceof Stored stored
                            && stored.noun().equals("Member")
                            && writes.incrementAndGet() % 7 == 0);
            node.store().delay(Duration.ofMillis(30), "claim", "release");
            var verbs = List.of("joined", "moved", "left", "enrolled");
            var wishes = new ArrayList<Message>();
            for (int i = 0; i < 200; i++) {
                var verb = verbs.get(chance.nextInt(chance.nextInt(10) == 0 ? 4 : 3));
                var email = chance.nextInt(10) == 0 ? null : "e" + chance.nextInt(8) + "@example.com";
                var card = chance.nextInt(4) == 0 ? chance.nextInt(8) : null;
                wishes.add(wish(verb, "w" + i, "m" + chance.nextInt(12), email, card));
            }
            node.submitUntilAccepted(wishes);
            node.awaitRunsEnded();
            node.store().heal();
            assertThat(node.runs(RunState.FAILED)).isZero();
            var emails = new HashMap<String, String>();
            var cards = new HashMap<Long, String>();
            for (var member : node.members()) {
                if (member.email() != null) {
                    assertThat(emails.put(member.email(), member.id()))
                            .as("seed " + seed + ": " + member)
                            .isNull();
                }
                if (member.card() != null) {
                    assertThat(cards.put(member.card(), member.id()))
                            .as("seed " + seed)
                            .isNull();
                }
            }
            assertThat(node.verify()).as("seed " + seed).isEmpty();
            assertThat(answers(node, "KON-2411")).isPositive();
        }
    }
}
