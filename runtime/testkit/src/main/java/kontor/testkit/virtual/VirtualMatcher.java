package kontor.testkit.virtual;

import java.util.Set;
import java.util.TreeSet;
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
        for (var wait : context.join(queries().waiting(message.type()))) {
            if (Wanted.matches(wait, context.model.translate(message))) {
                matched(wait, message);
            }
        }
    }

    void search(Waiting wait) {
        awaited.add(wait.type());
        context.join(queries().arrived(wait)).ifPresent(message -> matched(wait, message));
    }

    /**
     * Searches all waits again: a shard that died may have written messages without announcing them, and the runs that wait for
     * those may live on other shards.
     */
    void searchAll() {
        for (var type : awaited) {
            context.join(queries().waiting(type)).forEach(wait -> context.task(() -> search(wait)));
        }
    }

    private void matched(Waiting wait, Message message) {
        node.shard(wait.shard()).tell(new ShardCommand.Matched(wait.run(), wait.step(), message));
    }

    private WaitQueries queries() {
        return new WaitQueries(context.model, context.store);
    }
}
