package kontor.node.ownership;

import static java.util.stream.Collectors.toCollection;
import static kontor.kernel.port.Futures.await;
import static kontor.node.ownership.Claim.Standing.FOREIGN;
import static kontor.node.ownership.Claim.Standing.OWNED;
import static kontor.node.ownership.Claim.Standing.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.node.LogLines;
import kontor.node.restore.Identity;
import kontor.node.restore.Identity.Role;
import kontor.node.third.MemoryDocuments;
import kontor.seeds.SeededTest;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.place.Places;
import kontor.store.spi.DocumentJournal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several databases with the same rows compete for one storage, in virtual time. */
final class ClaimTest {
    private static final Instant START = Instant.parse("2026-11-02T09:00:00Z");
    private static final Duration LOOK = Duration.ofMillis(2550);
    private static final String NAME = "files";

    @TempDir
    Path folder;

    private Duration elapsed = Duration.ZERO;
    private Duration period = Claim.RENEWAL;
    private final PlainJournal production = new DocumentJournal(new MemoryDocuments());

    private Claim node(PlainJournal database, String address) {
        return node(database, address, Duration.ZERO);
    }

    private Claim node(PlainJournal database, String address, Duration clockAhead) {
        var clocks = new Claim.Clocks(() -> START.plus(elapsed).plus(clockAhead), () -> elapsed.toNanos());
        return new Claim(
                new Storage.InPlace("the file storage", Places.folder(folder), "store"),
                Tokens.of(database, NAME),
                address,
                clocks,
                period);
    }

    private static PlainJournal cloneOf(PlainJournal database) {
        var clone = new DocumentJournal(new MemoryDocuments());
        for (int slot = 0; slot < Tokens.SLOTS; slot++) {
            await(database.load(Tokens.of(database, NAME).name(), new Bounds(slot, slot, 0, Long.MAX_VALUE)))
                    .ifPresent(token -> await(clone.save(token)));
        }
        return clone;
    }

    /** Lets nodes of the first identity look for a while, in their order, and returns their last standings. */
    private List<Claim.Standing> run(Duration time, Claim... nodes) {
        var end = elapsed.plus(time);
        while (true) {
            var standings =
                    Stream.of(nodes).map(node -> node.look(Identity.FIRST)).toList();
            if (elapsed.compareTo(end) >= 0) {
                return standings;
            }
            elapsed = elapsed.plus(LOOK);
        }
    }

    @Test
    void nodesThatReachOneDatabaseAtDifferentAddressesAllOwnTheStorage() {
        assertThat(run(Duration.ofMinutes(1), node(production, "direct"), node(production, "pooler")))
                .containsExactly(OWNED, OWNED);
    }

    @SeededTest(48)
    void aCloneAtAnotherAddressNeverOwnsItWhateverItsAgeAndClock(long seed) {
        var random = new SplittableRandom(seed);
        var original = node(production, "production");
        for (int i = 0; i < 20; i++) {
            run(Duration.ofMillis(random.nextInt(8_000)), original);
            var clone = node(cloneOf(production), "staging", Duration.ofSeconds(random.nextInt(-7_200, 7_200)));
            for (int look = 0; look < 10; look++) {
                assertThat(clone.look(Identity.FIRST)).isNotEqualTo(OWNED);
                elapsed = elapsed.plus(LOOK);
                assertThat(original.look(Identity.FIRST)).isEqualTo(OWNED);
            }
            assertThat(clone.look(Identity.FIRST)).isEqualTo(FOREIGN);
        }
    }

    @Test
    void aCloneOfTheWholeMachineLosesToItsRunningOriginal() {
        var original = node(production, "localhost");
        run(Duration.ofSeconds(10), original);
        var database = cloneOf(production);
        run(Duration.ofSeconds(10), original);
        var clone = node(database, "localhost");

        assertThat(clone.look(Identity.FIRST)).isEqualTo(UNDECIDED);
        assertThat(run(Duration.ofMinutes(1), clone, original)).containsExactly(FOREIGN, OWNED);
    }

    @Test
    void anOlderCloneAtAnotherAddressDoesNotTakeOverFromAStoppedOriginal() {
        var original = node(production, "production");
        run(Duration.ofSeconds(10), original);
        var clone = node(cloneOf(production), "staging");
        run(Duration.ofSeconds(10), original);

        assertThat(run(Duration.ofMinutes(1), clone)).containsExactly(FOREIGN);
    }

    @Test
    void aStandbyThatHasLostTheLastTokensKeepsTheStorage() {
        var before = node(production, "production");
        run(Duration.ofSeconds(10), before);
        var standby = cloneOf(production);
        run(Duration.ofSeconds(20), before);

        assertThat(run(Claim.SILENCE, node(standby, "production"), node(standby, "production")))
                .containsExactly(OWNED, OWNED);
    }

    @Test
    void aSuccessorTakesOverOnlyOnceTheOriginalIsSilentAndSaysSo() {
        var original = node(production, "production");
        run(Duration.ofSeconds(10), original);
        var restored = node(cloneOf(production), "new");
        var successor = Identity.FIRST.renewed(Role.SUCCESSOR);

        assertThat(restored.look(successor)).isEqualTo(UNDECIDED);
        run(Duration.ofSeconds(10), original);
        assertThat(restored.look(successor)).isEqualTo(FOREIGN);

        elapsed = elapsed.plus(Claim.SILENCE);
        assertThat(restored.look(successor.as(Role.COPY))).isEqualTo(FOREIGN);
        try (var log = new LogLines(Claim.class)) {
            assertThat(restored.look(successor)).isEqualTo(OWNED);
            assertThat(log.with(folder.toString())).singleElement().asString().contains("KON-3747", "use-as staging");
        }
        assertThat(original.look(Identity.FIRST)).isEqualTo(FOREIGN);
        assertThat(original.hasContinuedElsewhere(Identity.FIRST)).isTrue();
    }

    @Test
    void onlyTheOriginalTakesUnmarkedStorageThatHoldsData() {
        Places.folder(folder).put("7f/content", new byte[1]);

        for (var role : List.of(Role.COPY, Role.SUCCESSOR)) {
            var copy = node(cloneOf(production), "staging");
            var identity = Identity.FIRST.renewed(role);
            assertThat(copy.look(identity)).isEqualTo(FOREIGN);
            elapsed = elapsed.plusDays(365);
            assertThat(copy.look(identity)).isEqualTo(FOREIGN);
        }
        assertThat(node(production, "production").look(Identity.FIRST)).isEqualTo(OWNED);
    }

    @Test
    void anUpgradedOriginalGetsBackTheStorageThatACopyHasFoundEmpty() {
        var staging = node(cloneOf(production), "staging");
        var copy = Identity.FIRST.renewed(Role.COPY);
        assertThat(staging.look(copy)).isEqualTo(OWNED);

        assertThat(node(production, "production").look(Identity.FIRST)).isEqualTo(OWNED);
        assertThat(staging.look(copy)).isEqualTo(FOREIGN);
    }

    @Test
    void aSuccessorGivesTheOriginalTimeToPutALostMarkerBack() throws IOException {
        run(Duration.ofSeconds(10), node(production, "production"));
        Places.folder(folder).put("7f/content", new byte[1]);
        Files.delete(marker());
        var restored = node(cloneOf(production), "new");
        var successor = Identity.FIRST.renewed(Role.SUCCESSOR);

        assertThat(restored.look(successor)).isEqualTo(UNDECIDED);
        elapsed = elapsed.plus(Claim.SILENCE);
        assertThat(restored.look(successor)).isEqualTo(OWNED);
    }

    @Test
    void onlyItsRunningOwnerReplacesAnUnreadableMarker() throws IOException {
        var original = node(production, "production");
        run(Duration.ofSeconds(10), original);

        for (var damage : List.of("", "{\"owner\":", "null", "{}", "[]", "{\"owner\":\"first\"}")) {
            Files.writeString(marker(), damage);
            for (var role : Role.values()) {
                assertThat(node(cloneOf(production), "other").look(Identity.FIRST.as(role)))
                        .isEqualTo(FOREIGN);
            }
            assertThat(marker()).hasContent(damage);
            assertThat(run(LOOK, original, node(production, "production"))).containsExactly(OWNED, OWNED);
        }
    }

    @SeededTest(8)
    void nodesWhoseMarkersArriveInReverseOrderDoNotMistakeEachOtherForACopy(long seed) throws IOException {
        var nodes =
                Stream.generate(() -> node(production, "production")).limit(3).collect(toCollection(ArrayList::new));
        var random = new SplittableRandom(seed);
        nodes.getFirst().look(Identity.FIRST);
        for (int round = 0; round < 20; round++) {
            nodes.set(0, node(production, "production"));
            Collections.shuffle(nodes, random);
            assertThat(run(Duration.ZERO, nodes.toArray(Claim[]::new))).containsOnly(OWNED);
            elapsed = elapsed.plus(Claim.SILENCE);
            var read = Files.readString(marker());
            var written = new ArrayList<String>();
            for (var node : nodes) {
                Files.writeString(marker(), read);
                node.look(Identity.FIRST);
                written.add(Files.readString(marker()));
            }
            Files.writeString(marker(), written.getFirst());
        }
    }

    @Test
    void theLastWriterRenewsTheMarkerUntilItStops() throws IOException {
        var writer = node(production, "production");
        var other = node(production, "production");
        run(Duration.ZERO, writer, other);
        var first = Files.readString(marker());

        run(Claim.RENEWAL, other);
        assertThat(marker()).hasContent(first);
        run(LOOK, other);
        assertThat(marker()).content().isNotEqualTo(first);
    }

    @Test
    void aLongIntervalSavesWritesAndIsNotTakenForSilence() throws IOException {
        var restored = node(cloneOf(production), "new");
        var successor = Identity.FIRST.renewed(Role.SUCCESSOR);
        period = Duration.ofMinutes(5);
        var nodes =
                Stream.generate(() -> node(production, "production")).limit(3).toArray(Claim[]::new);
        var markers = new HashSet<String>();

        while (elapsed.toMinutes() < 10) {
            assertThat(run(LOOK, nodes)).containsOnly(OWNED);
            assertThat(restored.look(successor)).isNotEqualTo(OWNED);
            markers.add(Files.readString(marker()));
        }
        assertThat(markers).hasSize(11);

        elapsed = elapsed.plusSeconds(67);
        assertThat(restored.look(successor)).isEqualTo(OWNED);
    }

    @Test
    void aMarkerWithoutAPeriodStaysItsOwners() throws IOException {
        run(Duration.ZERO, node(production, "production"));
        var whole = Files.readString(marker());
        Files.writeString(marker(), whole.substring(0, whole.indexOf(",\"periodMillis")) + "}");

        assertThat(node(production, "production").look(Identity.FIRST)).isEqualTo(OWNED);
    }

    private Path marker() {
        return folder.resolve("owners/store.json");
    }

    @Test
    void aCopyDoesNotClaimStorageThatIsEmptiedAndDoesNotDeposeTheOriginalByBeingFirst() throws IOException {
        var original = node(production, "production");
        run(Duration.ofSeconds(10), original);
        var staging = node(cloneOf(production), "staging");
        var copy = Identity.FIRST.renewed(Role.COPY);
        assertThat(staging.look(copy)).isEqualTo(FOREIGN);

        Files.delete(folder.resolve("owners/store.json"));
        assertThat(staging.look(copy)).isEqualTo(FOREIGN);

        assertThat(node(cloneOf(production), "staging").look(copy)).isEqualTo(OWNED);
        assertThat(original.look(Identity.FIRST)).isEqualTo(FOREIGN);
        assertThat(original.hasContinuedElsewhere(Identity.FIRST)).isFalse();
    }
}
