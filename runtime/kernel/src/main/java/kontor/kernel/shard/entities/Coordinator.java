package kontor.kernel.shard.entities;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TransactionRow.Decision;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.message.TransactionSignal.Link;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/**
 * Decides the transactions of the shard's runs, by two-phase commit with presumed abort: it stores only the decision to commit, and a
 * transaction that it does not know is over.
 */
public final class Coordinator {
    private final ShardContext context;
    private final Outbox outbox;

    /** The transaction that each run is preparing. */
    private final Map<String, TransactionMove.Begin> open = new HashMap<>();

    private final Set<String> openIds = new HashSet<>();
    private final Map<String, Committing> committing = new HashMap<>();

    /** The runs that may not continue, because they could read entities that lack their own changes. */
    private final Set<String> waitingRuns = new HashSet<>();

    private final Deque<String> finishedRuns = new ArrayDeque<>();

    /** A decision, the shards that have not reported it as applied, and those that hold messages back until all have. */
    private record Committing(Decision decision, Set<Integer> pending, Set<Integer> holding) {}

    public Coordinator(ShardContext context, Outbox outbox) {
        this.context = context;
        this.outbox = outbox;
    }

    /** The reports that arrived before the restart are not stored, so it asks for them again. */
    public void recover(List<FlowRow> rows, Instant now, Out out) {
        for (var row : rows) {
            if (row instanceof Decision decision) {
                announce(decision, List.of(), now, out);
                out.boundary();
            }
        }
    }

    public void handle(String run, TransactionMove move, Instant now, Out out) {
        switch (move) {
            case TransactionMove.Begin begin -> {
                open.put(run, begin);
                openIds.add(begin.transaction());
            }
            case TransactionMove.Abort(var reserved) -> release(close(run).transaction(), shardsOf(reserved), now, out);
            case TransactionMove.Commit(var events) -> {
                var begin = close(run);
                var decision = new Decision(begin.transaction(), run, shardsOf(begin.ids()));
                out.event(new ShardEvent.FlowMoved(decision.name(), decision));
                announce(decision, ring(events), now, out);
            }
        }
    }

    /** Aborts the transaction that a run is preparing, if there is one. */
    public void abandon(String run, Instant now, Out out) {
        if (open.containsKey(run)) {
            var begin = close(run);
            release(begin.transaction(), shardsOf(begin.ids()), now, out);
        }
    }

    private TransactionMove.Begin close(String run) {
        var begin = Objects.requireNonNull(open.remove(run), "a transaction ends in the attempt that began it");
        openIds.remove(begin.transaction());
        return begin;
    }

    private static List<Link> ring(List<EntityVersion> events) {
        return IntStream.range(0, events.size())
                .mapToObj(i -> new Link(events.get(i), events.get((i + 1) % events.size())))
                .toList();
    }

    private void announce(Decision decision, List<Link> links, Instant now, Out out) {
        committing.put(
                decision.transaction(), new Committing(decision, new HashSet<>(decision.shards()), new TreeSet<>()));
        waitingRuns.add(decision.run());
        var byShard = links.stream()
                .collect(Collectors.groupingBy(link -> shardOf(link.event().id())));
        for (int shard : decision.shards()) {
            var commit = new TransactionSignal.Commit(
                    decision.transaction(), context.shard(), byShard.getOrDefault(shard, List.of()));
            post(shard, commit, now, out);
        }
    }

    public void applied(TransactionSignal.Applied report, Instant now, Out out) {
        var id = report.transaction();
        var one = committing.get(id);
        if (one == null) {
            // The shard has restarted, and has applied the transaction before.
            release(id, report.holds() ? List.of(report.shard()) : List.of(), now, out);
            return;
        }
        if (report.holds()) {
            one.holding().add(report.shard());
        }
        one.pending().remove(report.shard());
        if (one.pending().isEmpty()) {
            committing.remove(id);
            out.event(new ShardEvent.FlowMoved(one.decision().name(), null));
            finishedRuns.add(one.decision().run());
            release(id, one.holding(), now, out);
        }
    }

    public void inquire(TransactionSignal.Inquire question, Instant now, Out out) {
        var id = question.transaction();
        if (!openIds.contains(id) && !committing.containsKey(id)) {
            release(id, List.of(question.shard()), now, out);
        }
    }

    public boolean isBusy() {
        return !open.isEmpty() || !committing.isEmpty();
    }

    /** Whether a run must wait until its transaction has been applied. */
    public boolean holds(String run) {
        return waitingRuns.contains(run);
    }

    /** Returns a run whose transaction has been applied by all shards, and lets it continue; null if there is none. */
    @Nullable
    public String nextFinished() {
        var run = finishedRuns.poll();
        if (run != null) {
            waitingRuns.remove(run);
        }
        return run;
    }

    private void release(String transaction, Collection<Integer> shards, Instant now, Out out) {
        shards.forEach(shard -> post(shard, new TransactionSignal.Release(transaction), now, out));
    }

    private void post(int shard, TransactionSignal signal, Instant now, Out out) {
        outbox.post(shard, new Envelope.Transaction(signal), Moment.of(now), out);
    }

    private List<Integer> shardsOf(List<String> ids) {
        return ids.stream().map(this::shardOf).distinct().sorted().toList();
    }

    private int shardOf(String id) {
        return Ids.shard(id, context.shards());
    }
}
