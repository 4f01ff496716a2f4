package kontor.kernel.archive;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/** Makes items of messages and their runs. It notes which messages are pending when it first needs to know. */
final class MessageItems {
    /** The runs that are read at once, unless one message has more. */
    private static final int RUNS = 128;

    private final Backend backend;
    private final int shards;
    private final Map<Integer, Set<String>> pending = new HashMap<>();

    MessageItems(Backend backend, int shards) {
        this.backend = backend;
        this.shards = shards;
    }

    /** Passes on each message, and then its runs. */
    void pass(List<LoggedMessage> messages, Consumer<Item> items) {
        var group = new ArrayList<LoggedMessage>();
        int runs = 0;
        for (var message : messages) {
            group.add(message);
            runs += message.runs().size();
            if (runs >= RUNS) {
                passGroup(group, items);
                group.clear();
                runs = 0;
            }
        }
        passGroup(group, items);
    }

    private void passGroup(List<LoggedMessage> messages, Consumer<Item> items) {
        var ids = messages.stream()
                .flatMap(message -> message.runs().stream())
                .map(RunBrief::id)
                .toList();
        var found = await(Parallel.all(ids, id -> backend.shardRows().run(id, Integer.MAX_VALUE)))
                .iterator();
        for (var message : messages) {
            var runs = message.runs().stream().map(_ -> found.next()).toList();
            // Only pruning deletes a run, together with its message.
            if (runs.stream().allMatch(Optional::isPresent)) {
                items.accept(logged(
                        message,
                        runs.stream().map(run -> run.orElseThrow().run()).toList()));
                runs.forEach(run -> items.accept(item(run.orElseThrow())));
            }
        }
    }

    static Item item(ActiveRun run) {
        return new Item.Run(run.run(), run.steps());
    }

    private Item logged(LoggedMessage logged, List<RunRecord> runs) {
        var message = logged.message();
        int shard = runs.isEmpty()
                ? Ids.shard(message.subject(), shards)
                : runs.getFirst().shard();
        boolean isPending = runs.isEmpty() && pendingOf(shard).contains(message.identity());
        return new Item.Logged(shard, logged.position(), message, isPending, runs);
    }

    private Set<String> pendingOf(int shard) {
        return pending.computeIfAbsent(
                shard,
                _ -> await(backend.shardRows().read(shard, Instant.MIN)).pending().stream()
                        .map(Message::identity)
                        .collect(Collectors.toSet()));
    }
}
