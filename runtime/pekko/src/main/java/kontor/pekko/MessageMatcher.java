package kontor.pekko;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Matches messages with the runs that wait for them. Waiting writes the wait and then reads the messages; accepting writes the
 * message and then reads the waits, so no interleaving misses a match. A match that is reported twice counts once.
 */
final class MessageMatcher {
    private static final Logger LOG = LoggerFactory.getLogger(MessageMatcher.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private MessageMatcher() {}

    /** Notifies the runs that wait for a message that was just written. They may be on other nodes. */
    static void announce(NodeContext node, Message message) {
        var known = node.settings().clustered()
                || node.model().lineage().spellings(message.type()).stream().anyMatch(node.awaited()::contains);
        if (known && node.awaited().queue(message)) {
            findWaits(node, message.type());
        }
    }

    private static void findWaits(NodeContext node, String type) {
        var messages = node.awaited().take(type);
        if (!messages.isEmpty()) {
            findWaits(node, type, messages);
        }
    }

    private static void findWaits(NodeContext node, String type, List<Message> messages) {
        var model = node.model();
        new WaitQueries(model, node.store()).waiting(type).whenComplete((waits, failure) -> {
            if (failure != null) {
                LOG.warn("waits for {} could not be read; retrying", type, failure);
                later(node, () -> findWaits(node, type, messages));
                return;
            }
            for (var message : messages) {
                var translated = model.translate(message);
                waits.stream()
                        .filter(wait -> matches(node, wait, translated))
                        .forEach(wait -> matched(node, wait, message));
            }
            findWaits(node, type);
        });
    }

    // The stamps of two nodes differ as their clocks do, so it is enough that the wait existed when the message
    // arrived.
    private static boolean matches(NodeContext node, Waiting wait, Message message) {
        var elsewhere = node.settings().clustered() && !node.status().isUp(wait.shard());
        return elsewhere ? Wanted.fits(wait, message) : Wanted.matches(wait, message);
    }

    /** Searches for a message that arrived before a wait was written. */
    static void search(NodeContext node, Waiting wait) {
        node.awaited().add(wait.type());
        var arrived = new WaitQueries(node.model(), node.store()).arrived(wait);
        arrived.whenComplete((found, failure) -> {
            if (failure != null) {
                try (var _ = MDC.putCloseable("run", wait.run())) {
                    LOG.warn("messages for run {} could not be read; retrying", wait.run(), failure);
                }
                later(node, () -> search(node, wait));
            } else {
                found.ifPresent(message -> matched(node, wait, message));
            }
        });
    }

    /**
     * Searches all waits again after a shard has started. Its previous incarnation may have written messages without announcing
     * them, and the runs that wait for those may be on other shards. In a cluster, any shard may have died on another node.
     *
     * @param again whether the shard has been up in this process before
     */
    static void shardStarted(NodeContext node, boolean again) {
        if ((again || node.settings().clustered()) && node.awaited().requestSearch()) {
            later(node, () -> {
                node.awaited().searchStarted();
                searchAll(node);
            });
        }
    }

    private static void searchAll(NodeContext node) {
        var types = new TreeSet<>(node.awaited().types());
        if (node.settings().clustered()) {
            types.addAll(node.model().types());
        }
        types.forEach(type -> searchAll(node, type));
    }

    private static void searchAll(NodeContext node, String type) {
        new WaitQueries(node.model(), node.store()).waiting(type).whenComplete((waits, failure) -> {
            if (failure != null) {
                LOG.warn("waits for {} could not be read; retrying", type, failure);
                later(node, () -> searchAll(node, type));
            } else {
                waits.forEach(wait -> search(node, wait));
            }
        });
    }

    private static void later(NodeContext node, Runnable again) {
        node.system().scheduler().scheduleOnce(PAUSE, again, node.system().executionContext());
    }

    private static void matched(NodeContext node, Waiting wait, Message message) {
        var matched = new ShardCommand.Matched(wait.run(), wait.step(), message);
        node.region().tell(new Routed.Command(wait.shard(), matched));
    }
}
