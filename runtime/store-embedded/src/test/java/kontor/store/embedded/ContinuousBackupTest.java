package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.store.embedded.BackedUp.addThings;
import static kontor.store.embedded.BackedUp.awaitShipped;
import static kontor.store.embedded.BackedUp.dump;
import static kontor.store.embedded.BackedUp.figure;
import static kontor.store.embedded.BackedUp.ship;
import static kontor.store.embedded.BackedUp.until;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.deleted;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.Indexed;
import kontor.sdk.Unique;
import kontor.seeds.SeededTest;
import kontor.store.embedded.backup.EmbeddedBackup;
import kontor.store.place.Places;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything that changes a store reaches its backup, whatever happens to the place. */
final class ContinuousBackupTest {
    private BackedUp site = new BackedUp(Path.of(""));
    private Path data = Path.of("");

    /** A later form of a thing. */
    record Later(
            String id,
            @Unique @Nullable String name,
            @Nullable Long views,
            @Indexed @Nullable BigDecimal margin) {}

    @BeforeEach
    void folders(@TempDir Path root) {
        site = new BackedUp(root);
        data = site.newFolder();
    }

    @Test
    void aRestoreToJustBeforeADeletionHasTheEntity() {
        try (var store = site.open(data)) {
            addThings(store, "a", "b");
            var before = site.now();
            await(store.write(deleted("a", await(store.entity("Thing", "a")).orElseThrow(), 2)));
            awaitShipped(store);

            assertThat(site.thingsAt(before)).containsExactly("a", "b");
            assertThat(site.thingsAt(null)).containsExactly("b");
        }
    }

    @Test
    void pruningRebuildingAndSchemaChangesArriveWithoutANewBase() throws Exception {
        var later = noun("Thing", Later.class);
        try (var store = site.open(data)) {
            await(store.write(created("a", "{'id':'x','name':'Ada','views':1}", 1)));
            await(store.embed("Thing", "a", 1, new float[] {1, 2}));
            await(store.write(new ShardRecord(0, 1, 1, List.of(over("old", 1), over("new", 200)))));
            assertThat(await(store.prune(at(100)))).isEqualTo(1);
            store.adopt(List.of(later, noun("Other", Later.class)));
            assertThat(await(store.rebuild("Thing", _ -> {}))).isEqualTo(1);
        }
        // This start changes the schema back, before its log begins.
        try (var store = site.open(data)) {
            addThings(store, "b");
            await(store.write(new ShardRecord(0, 2, 1, List.of(over("next", 300)))));
        }

        assertThat(site.items(".base")).hasSize(1);
        assertThat(dump(site.restore(null))).isEqualTo(dump(data)).anyMatch(line -> line.contains("margin"));
    }

    private static ShardEvent over(String id, long second) {
        var message = message(id, "x", second);
        return new ShardEvent.Accepted(message, List.of(run(id, 0, message, RunState.CANCELLED, null)));
    }

    @Test
    void theMigrationOfAFormatArrivesWithoutANewBase() throws Exception {
        try (var store = site.open(data)) {
            addThings(store, "a");
        }
        var older = List.of(
                "DROP INDEX k_wait_address",
                "ALTER TABLE k_wait DROP COLUMN digest",
                "ALTER TABLE k_schedule DROP COLUMN skipped",
                "ALTER TABLE k_run DROP COLUMN steps",
                "UPDATE k_meta SET value = '6' WHERE name = 'format'");
        // As if an earlier release had written the store and its backup.
        try (var store = site.open(data)) {
            await(((EmbeddedShardRows) store.backend().shardRows()).writer().submitUnlogged(tables -> {
                for (var statement : older) {
                    tables.db.exec(statement);
                }
            }));
        }
        assertThat(dump(site.restore(null))).contains("k_meta|format|6");

        site.open(data).close();

        assertThat(site.items(".base")).hasSize(1);
        assertThat(dump(site.restore(null))).isEqualTo(dump(data)).contains("k_meta|format|10");
    }

    @Test
    void aStoreThatWasOnlyExaminedContinuesItsTimeline() {
        site.open(data).close();
        try (var store = site.open(data, List.of(THING), false)) {
            addThings(store, "a");
        }
        assertThat(site.thingsAt(null)).isEmpty();

        site.open(data).close();

        assertThat(site.items(".base")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a");
    }

    @Test
    void aStoreThatWasOpenWithoutItsBackupGetsANewBaseAndTheGapIsRefused() {
        site.open(data).close();
        Instant unrecorded;
        try (var store = EmbeddedStore.open(data, List.of(THING), SHARDS, Settings.standard())) {
            addThings(store, "a");
            unrecorded = site.now();
        }
        site.open(data).close();

        assertThat(site.thingsAt(null)).containsExactly("a");
        assertThatThrownBy(() -> site.restore(unrecorded))
                .hasMessageContainingAll("does not cover", "the last moment before it", "the first moment after it");
    }

    @Test
    void aPlaceThatHangsStopsNoWriteAndIsCaughtUpWith() {
        try (var store = site.open(data)) {
            var back = new CompletableFuture<Boolean>();
            site.onWrite = _ -> back.join();
            addThings(store, "a", "b");
            until(() -> figure(store, "lag_seconds") > 0);
            assertThat(site.thingsAt(null)).isEmpty();

            back.complete(true);
            awaitShipped(store);

            assertThat(site.thingsAt(null)).containsExactly("a", "b");
        }
    }

    @Test
    void aPlaceThatIsAwayShowsInMetricsAndDoctorAndIsCaughtUpWithAfterARestart() {
        try (var store = site.open(data)) {
            assertThat(doctor().state()).isEqualTo(Diagnosis.State.OK);
            site.goAway();
            addThings(store, "a");
            until(() -> figure(store, "failing") == 1);
            assertThat(figure(store, "failures_total")).isPositive();
            until(() -> doctor().isFailed() && doctor().found().contains("the place is away"));
        }
        try (var store = site.open(data, List.of(THING), true)) {
            addThings(store, "b");
            site.comeBack();
            awaitShipped(store);
            until(() -> figure(store, "failing") == 0 && !doctor().isFailed());
        }
        assertThat(site.items(".base")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
    }

    private Diagnosis doctor() {
        return new EmbeddedBackup().examine(new StoreSite(data, SHARDS, false, site.target()));
    }

    @Test
    void theSpoolStaysWithinItsLimitAndANewBaseMakesUpForIt() {
        site.spoolBytes = 16 * 1024;
        try (var store = site.open(data)) {
            site.goAway();
            for (int i = 0; i < 100; i++) {
                addThings(store, "t" + i);
                assertThat(figure(store, "spool_bytes")).isLessThan(1.5 * site.spoolBytes);
            }
            site.comeBack();
            awaitShipped(store);

            assertThat(site.items("heads/")).hasSize(2);
            assertThat(site.thingsAt(null)).hasSize(100);
        }
    }

    /** A write fails before or after it takes effect, which is also what a crash between any two of them leaves. */
    @SeededTest(1)
    void whicheverWritesToThePlaceFailTheBackupIsWholeAtEveryStep(long seed) throws Exception {
        var random = new Random(seed);
        var faults = new ArrayList<String>();
        site.upkeep = Duration.ofMillis(5);
        site.open(data).close();
        site.onWrite = name -> {
            synchronized (faults) {
                if (random.nextInt(8) == 0) {
                    faults.addAll(site.audit());
                    throw BackedUp.away();
                }
            }
        };
        for (int start = 0; start < 3; start++) {
            try (var store = site.open(data)) {
                for (int i = 0; i < 15; i++) {
                    ship(store, "t" + start + "-" + i);
                }
                site.leap = site.leap.plusDays(5);
            }
        }
        site.comeBack();
        site.open(data).close();

        assertThat(faults).as("seed " + seed).isEmpty();
        assertThat(dump(site.restore(null))).isEqualTo(dump(data));
    }

    @Test
    void smallPiecesAreMergedAndEachMomentStays() {
        var moments = new ArrayList<Instant>();
        site.upkeep = Duration.ofMillis(20);
        try (var store = site.open(data)) {
            for (int i = 0; i < 40; i++) {
                ship(store, "t" + i);
                moments.add(site.now());
            }
            until(() -> site.items(".log").size() <= 11);
        }
        assertThat(site.audit()).isEmpty();
        IntStream.of(0, 17, 39)
                .forEach(i -> assertThat(site.thingsAt(moments.get(i))).hasSize(i + 1));
    }

    @Test
    void theRetentionKeepsItsLastMomentAndDropsWhatIsOlder() {
        site.upkeep = Duration.ofMillis(5);
        var moments = new ArrayList<Instant>();
        site.open(data).close();
        EmbeddedStore.open(data, List.of(THING), SHARDS, Settings.standard()).close();
        try (var store = site.open(data)) {
            for (int day = 1; day <= 10; day++) {
                ship(store, "t" + day);
                moments.add(site.now());
                double bases = figure(store, "bases_total");
                site.leap = site.leap.plusDays(1).plusMinutes(1);
                until(() -> figure(store, "bases_total") > bases);
            }
            until(() -> site.items("heads/").size() == 1 && site.items(".base").size() <= 8);
        }
        assertThat(site.audit()).isEmpty();
        assertThat(site.items("timelines/00000001")).isEmpty();
        assertThat(site.thingsAt(site.now().minus(BackedUp.RETENTION))).hasSize(4);
        assertThatThrownBy(() -> site.restore(moments.getFirst())).hasMessageContaining("does not cover");
    }

    @Test
    void aBackupOfFormat1IsRestored() throws Exception {
        try (var zip = new ZipInputStream(
                Objects.requireNonNull(getClass().getResourceAsStream("/released/backup-format-1.zip")))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Places.folder(site.backup).put(entry.getName(), zip.readAllBytes());
            }
        }
        assertThat(site.audit()).isEmpty();
        assertThat(site.thingsAt(null)).containsExactly("a", "b", "c");
    }
}
