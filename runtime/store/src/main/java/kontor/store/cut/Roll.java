package kontor.store.cut;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kontor.store.cut.Report.State;
import kontor.store.spi.Heartbeat;
import kontor.store.spi.Timing;
import org.jspecify.annotations.Nullable;

/** The nodes of one attempt, as their reports show them to the backup. */
final class Roll {
    /** A node that reports nothing for this long is taken for dead. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    private final Board board;
    private final String attempt;
    private final Timing timing;
    private final Map<Long, Node> nodes = new TreeMap<>();
    private final Set<String> touched = new LinkedHashSet<>();
    private Map<Integer, Long> firstEpochs = Map.of();

    private final class Node {
        long reports;
        Report last = new Report(List.of(), State.BUSY, 0, Map.of(), 0);
        final Heartbeat heartbeat = new Heartbeat(timing::elapsed, 0L);
        boolean silent;

        /** The node's report when the copy began, with only the shards whose newest epoch it had. */
        @Nullable
        Report first;

        /** The last hold that the node kept, and the last that it did not. */
        int kept;

        int lapsed;

        void read(Report report) {
            reports++;
            last = report;
            kept = report.state() == State.KEPT ? report.hold() : kept;
            lapsed = report.state() == State.LAPSED ? report.hold() : lapsed;
            if (first != null) {
                touched.addAll(report.keys());
                requireAsBefore(first, report);
            }
        }
    }

    Roll(Board board, String attempt, Timing timing) {
        this.board = board;
        this.attempt = attempt;
        this.timing = timing;
    }

    /** Before the copy: finds new nodes, and reads the reports. */
    void call() {
        board.enlisted(attempt).forEach(number -> nodes.computeIfAbsent(number, _ -> new Node()));
        nodes.forEach(this::read);
    }

    private List<Node> living() {
        return nodes.values().stream().filter(node -> !node.silent).toList();
    }

    boolean isEmpty() {
        return living().isEmpty();
    }

    int size() {
        return nodes.size();
    }

    boolean isBusy() {
        return living().stream().anyMatch(node -> node.last.state() == State.BUSY);
    }

    /** Returns the shards that no node reports as its own. */
    List<Integer> unowned(int shards) {
        var newest = newestEpochs();
        return IntStream.range(0, shards)
                .filter(shard -> !newest.containsKey(shard))
                .boxed()
                .toList();
    }

    /** Returns whether a node answers that has the newest epoch of no shard. */
    boolean hasNodeWithoutShards() {
        var newest = newestEpochs().entrySet();
        return living().stream()
                .anyMatch(
                        node -> Collections.disjoint(newest, node.last.epochs().entrySet()));
    }

    /** Returns the highest epoch that a node reports for each shard. */
    Map<Integer, Long> newestEpochs() {
        var newest = new HashMap<Integer, Long>();
        living().forEach(node -> node.last.epochs().forEach((shard, epoch) -> newest.merge(shard, epoch, Math::max)));
        return newest;
    }

    /** Fixes the nodes and their shards for the copy that begins next. */
    void close() {
        nodes.values().removeIf(node -> node.silent);
        firstEpochs = newestEpochs();
        for (var node : nodes.values()) {
            var epochs = new TreeMap<>(node.last.epochs());
            epochs.entrySet().retainAll(firstEpochs.entrySet());
            node.first = new Report(List.of(), node.last.state(), 0, epochs, node.last.migrations());
        }
    }

    /** During the copy: reads the reports, and voids the attempt if a write may have gone unreported. */
    void listen() {
        nodes.forEach((number, node) -> {
            read(number, node);
            if (node.silent) {
                throw new Voided("a node has not answered for " + SILENCE.toSeconds() + " s");
            }
        });
    }

    private void read(long number, Node node) {
        for (var next = board.report(number, node.reports + 1);
                next.isPresent();
                next = board.report(number, node.reports + 1)) {
            node.read(next.get());
        }
        node.silent = node.heartbeat.hasStopped(node.reports, SILENCE);
    }

    private void requireAsBefore(Report first, Report report) {
        if (report.migrations() != first.migrations()) {
            throw new Voided("a node has changed the tables for a release");
        }
        first.epochs().forEach((shard, epoch) -> {
            if (!epoch.equals(report.epochs().get(shard))) {
                throw moved(shard);
            }
        });
        // A node that has handed a shard over reports its old epoch until the proof, which comes after the whole copy.
        report.epochs().forEach((shard, epoch) -> {
            if (epoch > firstEpochs.getOrDefault(shard, epoch)) {
                throw moved(shard);
            }
        });
    }

    private static Voided moved(int shard) {
        return new Voided("shard " + shard + " has changed its owner");
    }

    /** Returns the keys that were reported since the last call. */
    List<String> takeTouched() {
        var keys = List.copyOf(touched);
        touched.clear();
        return keys;
    }

    boolean allHold(int hold) {
        return nodes.values().stream().allMatch(node -> node.last.state() == State.HELD && node.last.hold() == hold);
    }

    boolean anyLapsed(int hold) {
        return nodes.values().stream().anyMatch(node -> node.lapsed == hold);
    }

    boolean allKept(int hold) {
        return nodes.values().stream().allMatch(node -> node.kept == hold);
    }
}
