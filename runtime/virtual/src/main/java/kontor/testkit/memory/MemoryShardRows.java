package kontor.testkit.memory;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.backend.PageCounts;
import kontor.kernel.backend.Pruning;
import kontor.kernel.backend.Pruning.RunEnd;
import kontor.kernel.backend.Recovery;
import kontor.kernel.backend.ScannedShards;
import kontor.kernel.backend.ShardRows.StoredShard;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.ListedRun;

/** Scans the tables in memory for the rows of shards. */
final class MemoryShardRows extends ScannedShards {
    private final MemoryTables tables;

    MemoryShardRows(MemoryTables tables, MemoryLists lists) {
        super(lists);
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
                List.of(),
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
                runs(shard).collect(Collectors.toMap(row -> row.run.id(), row -> row.run.state())),
                runs(shard)
                        .filter(row -> Recovery.needs(row.run, horizon))
                        .map(row -> ListedRun.of(row.run))
                        .toList()));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> run(String id, int lastStep) {
        return tables.now(() -> Optional.ofNullable(tables.runs.get(id)).map(row -> row.active(lastStep)));
    }

    @Override
    public CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return tables.now(() -> Optional.ofNullable(tables.slots.get(shard, Slot.Delayed.class, id))
                .map(slot -> slot.delayed().message()));
    }

    @Override
    protected CompletionStage<Long> deleteMessages(List<Long> positions, Instant before) {
        return tables.now(() -> {
            var gone = positions.stream()
                    .map(tables.messages::at)
                    .filter(Objects::nonNull)
                    .filter(row -> Pruning.allows(
                            row.pending, runs(row).stream().map(RunEnd::new).toList(), before))
                    .toList();
            for (var row : gone) {
                tables.deletedMessages.add(row);
                row.runs.forEach(id -> tables.deletedRuns.add(tables.runs.require(id)));
                row.runs.forEach(tables.runs::remove);
                tables.messages.remove(row);
            }
            return (long) gone.size();
        });
    }
}
