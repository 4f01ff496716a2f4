package kontor.testkit.virtual;

import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;

/**
 * Matches messages with the runs that wait for them. Waiting writes the wait and then reads the messages; accepting writes the
 * message and then reads the waits, so no interleaving misses a match.
 */
final class Waits {
    private final VirtualNode node;
    private final Core core;

    Waits(VirtualNode node, Core core) {
        this.node = node;
        this.core = core;
    }

    void announce(Message message) {
        for (var wait : core.join(queries().waiting(message.type()))) {
            if (Wanted.matches(wait, core.model.translate(message))) {
                matched(wait, message);
            }
        }
    }

    void search(Waiting wait) {
        core.join(queries().arrived(wait)).ifPresent(message -> matched(wait, message));
    }

    /**
     * Searches all waits again: a shard that died may have written messages without announcing them, and the runs that wait for
     * those may live on other shards.
     */
    void searchAll() {
        for (var verb : core.model.verbs()) {
            core.join(queries().waiting(verb.name())).forEach(wait -> core.task(() -> search(wait)));
        }
    }

    private void matched(Waiting wait, Message message) {
        node.shard(wait.shard()).tell(new ShardCommand.Matched(wait.run(), wait.step(), message));
    }

    private WaitQueries queries() {
        return new WaitQueries(core.model, core.store);
    }
}
