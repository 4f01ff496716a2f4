package kontor.testkit.memory;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.PageCounts;
import kontor.kernel.backend.Pruning;
import kontor.kernel.backend.Pruning.RunEnd;
import kontor.kernel.backend.Recovery;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.backend.Slot;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/** Scans the tables in memory for the rows of shards. */
final class MemoryShardRows implements ShardRows {
    private final MemoryTables tables;

    MemoryShardRows(MemoryTables tables) {
        this.tables = tables;
    }

    private Stream<RunRows.Row> runs(int shard) {
        return tables.runs.all().stream().filter(row -> row.run.shard() == shard);
    }

    private List<RunRecord> runs(MessageLog.Row message) {
        return message.runs.stream().map(id -> tables.runs.require(id).run).toList();
    }

    @Override
    public CompletionStage<StoredShard> read(int shard, Instant horizon) {
        return tables.now(() -> new StoredShard(
                tables.slots.ofShard(shard),
                runs(shard)
                        .filter(row -> Recovery.needs(row.run, horizon))
                        .map(row -> row.active(Integer.MAX_VALUE))
                        .toList(),
                List.of(),
                tables.messages
                        .after(0)
                        .filter(row -> row.pending && row.shard == shard)
                        .map(row -> row.message)
                        .toList(),
                runs(shard)
                        .filter(row -> row.run.row() != null)
                        .map(row -> row.message)
                        .distinct()
                        .map(page -> PageCounts.of(runs(page)).page(page.message))
                        .toList(),
                runs(shard).collect(Collectors.toMap(row -> row.run.id(), row -> row.run.state()))));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> run(String id, int lastStep) {
        return tables.now(() -> Optional.ofNullable(tables.runs.get(id)).map(row -> row.active(lastStep)));
    }

    @Override
    public CompletionStage<List<Due>> timers(int shard, Instant after, Instant until) {
        return tables.now(() -> Stream.concat(
                        runs(shard).map(row -> Recovery.timer(row.run)).filter(Objects::nonNull),
                        tables.slots
                                .ofShard(shard, Slot.Delayed.class)
                                .map(Slot.Delayed::delayed)
                                .map(delayed -> new Due(delayed.due(), null, delayed.message())))
                .toList());
    }

    @Override
    public CompletionStage<List<Waiting>> waits(String type) {
        return tables.now(() -> tables.slots
                .all(Slot.Wait.class)
                .map(Slot.Wait::waiting)
                .filter(wait -> wait.type().equals(type))
                .toList());
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return tables.now(() -> tables.runs.all().stream()
                .filter(row -> !row.run.state().ended())
                .collect(Collectors.groupingBy(row -> row.run.rule(), Collectors.counting())));
    }

    @Override
    public CompletionStage<Map<Integer, Long>> sequences(int first, int last) {
        return tables.now(() -> IntStream.rangeClosed(first, Math.min(last, tables.shards - 1))
                .boxed()
                .filter(shard -> sequence(shard) > 0)
                .collect(Collectors.toMap(shard -> shard, this::sequence)));
    }

    private long sequence(int shard) {
        return new MemoryRows(tables, shard).head().sequence();
    }

    @Override
    public OldMessages<?> oldMessages(Instant before) {
        return new OldMessages<MessageLog.Row>() {
            private long position;

            @Override
            public CompletionStage<Batch<MessageLog.Row>> next(int limit) {
                return tables.now(() -> {
                    var old = tables.messages
                            .after(position)
                            .filter(row -> row.message.accepted().isBefore(before))
                            .limit(limit)
                            .toList();
                    position = old.isEmpty() ? position : old.getLast().position;
                    return new Batch<>(old, old.size() < limit);
                });
            }

            @Override
            public CompletionStage<Long> delete(List<MessageLog.Row> candidates) {
                return tables.now(() -> {
                    var gone = candidates.stream()
                            .filter(row -> isDeletable(row, before))
                            .toList();
                    for (var row : gone) {
                        row.runs.forEach(tables.runs::remove);
                        tables.messages.remove(row);
                    }
                    return (long) gone.size();
                });
            }
        };
    }

    // Another pass may have deleted the message since the scan.
    private boolean isDeletable(MessageLog.Row row, Instant before) {
        return row.equals(tables.messages.get(row.message.source(), row.message.id()))
                && Pruning.allows(
                        row.pending, runs(row).stream().map(RunEnd::new).toList(), before);
    }
}
