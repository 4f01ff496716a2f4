package kontor.store.cut;

import static kontor.store.cut.SimulatedCluster.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.store.cut.SimulatedCluster.Node;
import org.junit.jupiter.api.Test;

class CutTest {
    private static final int SEEDS = 400;

    /** A node freezes while it prunes, loses its shards, and wakes during a copy that has begun without it. */
    private static final long[] LATE_PRUNING = {628803302, 1000300447};

    private final List<String> notices = new ArrayList<>();
    private SimulatedCluster cluster = new SimulatedCluster(1, 3);
    private int slowestRead = 20;
    private int millisPerRow = 30;
    private final List<Integer> discardedSizes = new ArrayList<>();

    /** Runs when the copy reads its last keys. */
    private Runnable atTheEnd = () -> {};

    private final class Rows implements Copy {
        final Map<String, Long> read = new TreeMap<>();
        private boolean flushed;

        @Override
        public void readAll(Runnable betweenPages) {
            for (var key : List.copyOf(cluster.rows.keySet())) {
                readAgain(List.of(key));
                cluster.pass(millisPerRow);
                betweenPages.run();
            }
        }

        @Override
        public void readAgain(Collection<String> keys) {
            flushed = false;
            for (var key : keys) {
                cluster.pass(cluster.random.nextInt(slowestRead));
                read.put(key, cluster.rows.get(key));
            }
        }

        @Override
        public boolean readUnreported() {
            if (!flushed) {
                atTheEnd.run();
            }
            return false;
        }

        @Override
        public void flush() {
            flushed = true;
        }

        @Override
        public void discard() {
            discardedSizes.add(read.size());
            read.clear();
        }
    }

    private Cut.Made<Rows> backUp() {
        var command = cluster.command();
        try (var lead = Lead.take(cluster.board, command)) {
            return backUp(command, lead);
        }
    }

    private Cut.Made<Rows> backUp(Node command, Lead lead) {
        var made = new Cut(command, cluster.board, SHARDS, command, notices::add).make(lead, Rows::new);
        assertThat(made.copy().read).as("the copy").isEqualTo(cluster.wholeAt.get(made.moment()));
        return made;
    }

    @Test
    void theCopyOfWritingNodesIsTheStoreAtOneInstantAndWritesWaitOnlyAMoment() {
        var made = backUp();

        assertThat(made.nodes()).isEqualTo(3);
        assertThat(notices).isEmpty();
        assertThat(cluster.longestWait).isBetween(1L, 1_000L);
        assertThat(made.held()).isBetween(Duration.ofMillis(1), Duration.ofSeconds(1));
    }

    @Test
    @Simulator
    void whateverFailsACopyThatCountsIsTheStoreAtOneInstant() {
        var seeds = Seeds.first(SEEDS, LATE_PRUNING);
        var made = new AtomicInteger();
        seeds.forEach(seed -> {
            drawFaults(seed);
            try {
                backUp();
                made.incrementAndGet();
            } catch (KontorException e) {
                assertThat(e.code()).isEqualTo(Code.NO_CONSISTENT_CUT.id());
            }
            assertThat(cluster.longestWait).isLessThanOrEqualTo(8_000);
        });
        if (Seeds.areFixed()) {
            assertThat(made).as("most faults only delay a backup").hasValueGreaterThan(seeds.count() * 3 / 4);
            assertThat(notices).anyMatch(notice -> notice.contains("changed its owner"));
        }
    }

    @Test
    void aStoreThatLetsANodeWithoutShardsPruneSpoilsTheCopy() {
        for (long seed : LATE_PRUNING) {
            drawFaults(seed);
            cluster.fencesSweeps = false;

            assertThatThrownBy(this::backUp).hasMessageContaining("[the copy]");
        }
    }

    private void drawFaults(long seed) {
        cluster = new SimulatedCluster(seed, 3);
        slowestRead = 1 + cluster.random.nextInt(120);
        for (int i = cluster.random.nextInt(4); i > 0; i--) {
            cluster.after(cluster.random.nextInt(9_000), this::fault);
        }
    }

    private void fault() {
        var node = anyNode();
        int shard = cluster.random.nextInt(SHARDS);
        switch (cluster.random.nextInt(10)) {
            case 0 -> {
                node.dead = true;
                failOver(node);
            }
            case 1 -> node.freeze(cluster.random.nextInt(6_000));
            case 2 -> {
                node.freeze(cluster.random.nextInt(30_000));
                failOver(node);
            }
            case 3 -> node.take(shard);
            case 4 -> cluster.start(cluster.random.nextBoolean()).take(shard);
            case 5 -> node.gate.migrate(node::sweep);
            case 6 -> node.gate.afterBackup(node::sweep);
            case 7 -> cluster.losesRequest = true;
            case 8 -> cluster.nodes.get(shard % 3).handOver(shard, node);
            default -> cluster.nodes.forEach(one -> one.dead = true);
        }
    }

    private Node anyNode() {
        return cluster.nodes.get(cluster.random.nextInt(3));
    }

    private void failOver(Node from) {
        cluster.after(cluster.random.nextInt(4_000), () -> {
            var next = cluster.start(true);
            from.owned.keySet().forEach(next::take);
        });
    }

    @Test
    void aShardThatMovesWhileItsOwnerHoldsVoidsTheCopy() {
        atTheEnd = () -> {
            atTheEnd = () -> {};
            cluster.start(true).take(0);
            cluster.pass(200);
        };

        backUp();

        assertThat(notices)
                .containsExactly("the copy begins again (attempt 2 of 5), because shard 0 has changed its owner");
    }

    @Test
    void aHandoverEndsTheCopyBeforeAllOfItIsRead() {
        millisPerRow = 500;
        cluster.after(4_000, () -> cluster.nodes.get(0).handOver(0, cluster.nodes.get(1)));

        backUp();

        assertThat(discardedSizes).hasSize(1).allMatch(size -> size < cluster.rows.size() / 2);
    }

    private void moveAShardEverySecondFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            var from = cluster.nodes.get(second % 2);
            var to = cluster.nodes.get(1 - second % 2);
            cluster.after(second * 1_000L, () -> from.handOver(0, to));
        }
    }

    @Test
    void aBackupWaitsForTheGradualMovesToAJoiningNode() {
        moveAShardEverySecondFor(64);

        backUp();

        assertThat(notices)
                .containsExactly(
                        "the copy begins again (attempt 2 of 5), because shard 0 has changed its owner",
                        "waiting until the shards have stopped moving between the nodes",
                        "the wait has ended, and the copy begins");
    }

    @Test
    void aNodeThatHandsOverItsShardsAndStopsLaterCostsOneAttempt() {
        millisPerRow = 500;
        var leaving = cluster.nodes.get(2);
        cluster.after(4_000, () -> leaving.handOver(2, cluster.nodes.get(0)));
        cluster.after(15_000, () -> leaving.dead = true);

        var made = backUp();

        assertThat(discardedSizes).hasSize(1);
        assertThat(made.nodes()).isEqualTo(2);
    }

    @Test
    void aNodeThatStaysWithoutShardsDelaysTheNextAttemptByAMinute() {
        cluster.after(2_000, () -> cluster.nodes.get(2).handOver(2, cluster.nodes.get(0)));

        var made = backUp();

        assertThat(made.nodes()).isEqualTo(3);
        assertThat(made.moment()).isBetween(Instant.ofEpochSecond(60), Instant.ofEpochSecond(90));
    }

    @Test
    void aBackupIsRefusedIfTheShardsNeverStopMoving() {
        moveAShardEverySecondFor(1_000);

        assertThatThrownBy(this::backUp).hasMessageContaining("5 copies were void");
    }

    @Test
    void withoutNodesTheCommandAppliesWhatTheyLeftHalfDone() {
        cluster.nodes.forEach(node -> node.dead = true);
        var left = new TreeMap<>(cluster.rows);

        var made = backUp();

        assertThat(made.nodes()).isZero();
        assertThat(made.copy().read).isNotEqualTo(left);
    }

    @Test
    void olderNodesKeepTheirShardsAndTheCommandSaysWhyThereIsNoBackup() {
        cluster = new SimulatedCluster(1, 0);
        var older = cluster.start(false);
        IntStream.range(0, SHARDS).forEach(older::take);

        assertThatThrownBy(this::backUp).hasMessageContaining("4 of 4 shards").hasMessageContaining("this version");

        assertThat(older.owned).hasSize(SHARDS);
    }

    @Test
    void whenTheCommandDiesDuringAHoldWritesAndPruningContinueAndTheNextBackupClearsUp() {
        var command = cluster.command();
        atTheEnd = () -> {
            command.dead = true;
            throw new IllegalStateException("killed");
        };
        assertThatThrownBy(() -> backUp(command, Lead.take(cluster.board, command)))
                .hasMessage("killed");
        long written = cluster.written;
        var node = anyNode();
        var pruned = node.gate.afterBackup(node::sweep).toCompletableFuture();

        cluster.pass(2_500);
        assertThat(cluster.written).isGreaterThan(written);
        assertThat(pruned).isNotDone();
        cluster.pass(Participant.ABANDONED.toMillis() + 5_000);
        assertThat(pruned).isDone();

        atTheEnd = () -> {};
        backUp();
        assertThat(cluster.documents.size()).as("a few orders, and the roll").isLessThan(12);
    }

    @Test
    void aSecondBackupIsRefusedAndOneThatWasTakenForDeadStops() {
        var first = cluster.command();
        var lead = Lead.take(cluster.board, first);
        lead.begin();
        assertThatThrownBy(this::backUp).hasMessageContaining("another backup");

        first.freeze(Duration.ofHours(1).toMillis());
        backUp();
        backUp();

        assertThatThrownBy(lead::begin).hasMessageContaining("another backup");
    }
}
