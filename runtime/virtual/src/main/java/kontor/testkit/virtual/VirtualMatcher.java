package kontor.testkit.virtual;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.backend.RepeatedSearches;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;

/**
 * Matches messages with the runs that wait for them. Waiting writes the wait and then reads the messages; accepting writes the
 * message and then reads the waits, so no interleaving misses a match.
 */
final class VirtualMatcher {
    private final VirtualNode node;
    private final VirtualContext context;

    /** The types that runs have waited for. A shard that recovers searches for each of its waits, which adds their types. */
    private final Set<String> awaited = new TreeSet<>();

    VirtualMatcher(VirtualNode node, VirtualContext context) {
        this.node = node;
        this.context = context;
    }

    void announce(Message message) {
        var queries = queries();
        var waits = context.join(queries.candidates(message.type(), List.of(message)));
        queries.matches(waits, List.of(message), Wanted::matches).forEach(this::matched);
    }

    Optional<Message> search(Waiting wait) {
        awaited.add(wait.type());
        return context.join(repeated().arrived(wait.type(), List.of(wait))).stream()
                .findFirst()
                .map(WaitQueries.Match::message);
    }

    private void search(String type, List<Waiting> waits) {
        context.join(repeated().arrived(type, waits)).forEach(this::matched);
    }

    /**
     * Searches all waits again: a shard that died may have written messages without announcing them, and the runs that wait for
     * those may live on other shards.
     */
    void searchAll() {
        // A node may move the marks at any moment. This is the worst one, since matches have just been lost.
        if (!awaited.isEmpty() && RepeatedSearches.endOf(context.store) instanceof String end) {
            repeated().advance(end, awaited);
        }
        for (var type : awaited) {
            var waits = context.join(queries().waiting(type));
            if (!waits.isEmpty()) {
                context.task(() -> search(type, waits));
            }
        }
    }

    private void matched(WaitQueries.Match match) {
        var wait = match.waiting();
        node.shard(wait.shard()).tell(new ShardCommand.Matched(wait.run(), wait.step(), match.message()));
    }

    private WaitQueries queries() {
        return new WaitQueries(context.model, context.store);
    }

    private RepeatedSearches repeated() {
        return new RepeatedSearches(context.model, context.store);
    }
}
