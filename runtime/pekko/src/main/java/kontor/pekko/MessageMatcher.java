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
    static void announce(Parts parts, Message message) {
        var known = parts.settings().clustered()
                || parts.model().lineage().spellings(message.type()).stream().anyMatch(parts.awaited()::contains);
        if (known && parts.awaited().queue(message)) {
            look(parts, message.type());
        }
    }

    private static void look(Parts parts, String type) {
        var messages = parts.awaited().take(type);
        if (!messages.isEmpty()) {
            look(parts, type, messages);
        }
    }

    private static void look(Parts parts, String type, List<Message> messages) {
        var model = parts.model();
        new WaitQueries(model, parts.store()).waiting(type).whenComplete((waits, failure) -> {
            if (failure != null) {
                LOG.warn("waits for {} could not be read; tried again", type, failure);
                later(parts, () -> look(parts, type, messages));
                return;
            }
            for (var message : messages) {
                var translated = model.translate(message);
                waits.stream()
                        .filter(wait -> matches(parts, wait, translated))
                        .forEach(wait -> matched(parts, wait, message));
            }
            look(parts, type);
        });
    }

    // The stamps of two nodes differ as their clocks do, so it is enough that the wait existed when the message
    // arrived.
    private static boolean matches(Parts parts, Waiting wait, Message message) {
        var elsewhere = parts.settings().clustered() && !parts.status().isUp(wait.shard());
        return elsewhere ? Wanted.fits(wait, message) : Wanted.matches(wait, message);
    }

    /** Searches for a message that arrived before a wait was written. */
    static void search(Parts parts, Waiting wait) {
        parts.awaited().add(wait.type());
        var arrived = new WaitQueries(parts.model(), parts.store()).arrived(wait);
        arrived.whenComplete((found, failure) -> {
            if (failure != null) {
                try (var _ = MDC.putCloseable("run", wait.run())) {
                    LOG.warn("messages for run {} could not be read; tried again", wait.run(), failure);
                }
                later(parts, () -> search(parts, wait));
            } else {
                found.ifPresent(message -> matched(parts, wait, message));
            }
        });
    }

    /**
     * Searches all waits again after a shard has started. Its previous incarnation may have written messages without announcing
     * them, and the runs that wait for those may be on other shards. In a cluster, any shard may have died on another node.
     *
     * @param again whether the shard has been up in this process before
     */
    static void frontUp(Parts parts, boolean again) {
        if ((again || parts.settings().clustered()) && parts.awaited().wantSearch()) {
            later(parts, () -> {
                parts.awaited().searching();
                searchAll(parts);
            });
        }
    }

    private static void searchAll(Parts parts) {
        var types = new TreeSet<>(parts.awaited().types());
        if (parts.settings().clustered()) {
            types.addAll(parts.model().types());
        }
        types.forEach(type -> searchAll(parts, type));
    }

    private static void searchAll(Parts parts, String type) {
        new WaitQueries(parts.model(), parts.store()).waiting(type).whenComplete((waits, failure) -> {
            if (failure != null) {
                LOG.warn("waits for {} could not be read; tried again", type, failure);
                later(parts, () -> searchAll(parts, type));
            } else {
                waits.forEach(wait -> search(parts, wait));
            }
        });
    }

    private static void later(Parts parts, Runnable again) {
        parts.system().scheduler().scheduleOnce(PAUSE, again, parts.system().executionContext());
    }

    private static void matched(Parts parts, Waiting wait, Message message) {
        var matched = new ShardCommand.Matched(wait.run(), wait.step(), message);
        parts.region().tell(new Routed.Command(wait.shard(), matched));
    }
}
