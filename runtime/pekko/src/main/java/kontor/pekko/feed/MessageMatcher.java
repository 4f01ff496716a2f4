package kontor.pekko.feed;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.backend.RepeatedSearches;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.pekko.Routed;
import kontor.pekko.cluster.Membership;
import kontor.pekko.feed.AwaitedTypes.Reach;
import kontor.pekko.feed.AwaitedTypes.Search;
import kontor.pekko.node.NodeContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Matches messages with the runs that wait for them. Waiting writes the wait and then reads the messages; accepting writes the
 * message and then reads the waits, so no interleaving misses a match. A match that is reported twice counts once.
 */
public final class MessageMatcher {
    /** The cluster role of the nodes that give waits their addresses. Those of earlier versions lack it. */
    public static final String ROLE = "files-waits";

    private static final Logger LOG = LoggerFactory.getLogger(MessageMatcher.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private MessageMatcher() {}

    /** Notifies the runs that wait for a message that was just written. They may be on other nodes. */
    public static void announce(NodeContext node, Message message) {
        var known = node.settings().clustered()
                || node.model().lineage().spellings(message.type()).stream().anyMatch(node.awaited()::contains);
        if (known && node.awaited().messages.add(message.type(), message)) {
            findWaits(node, message.type());
        }
    }

    private static void findWaits(NodeContext node, String type) {
        var messages = node.awaited().messages.take(type);
        if (!messages.isEmpty()) {
            node.awaited().lookups.put(type, messages.getFirst());
            findWaits(node, type, messages);
        }
    }

    private static void findWaits(NodeContext node, String type, List<Message> messages) {
        var queries = new WaitQueries(node.model(), node.store());
        var waits = hasEarlierVersions(node) ? queries.waiting(type) : queries.candidates(type, messages);
        waits.thenApply(found -> queries.matches(found, messages, (wait, message) -> matches(node, wait, message)))
                .whenComplete((matches, failure) -> {
                    if (failure != null) {
                        LOG.warn("waits for {} could not be read; retrying", type, failure);
                        later(node, () -> findWaits(node, type, messages));
                    } else {
                        matches.forEach(match -> matched(node, match));
                        findWaits(node, type);
                        node.awaited().lookups.remove(type, messages.getFirst());
                    }
                });
    }

    /** Whether this node has accepted a message for a step until a time, and has not found its waits yet. */
    public static boolean isBehind(NodeContext node, StepRecord wait, Instant until) {
        return WaitKey.casesOf(wait).stream()
                .flatMap(one -> node.model().lineage().spellings(one.type()).stream())
                .map(node.awaited().lookups::get)
                .anyMatch(first -> first != null && !first.accepted().isAfter(until));
    }

    /** Runs a task once the node is no longer behind, and its matches have had time to reach their shard. */
    public static void whenCaughtUp(NodeContext node, StepRecord wait, Instant until, Runnable task) {
        Runnable next = isBehind(node, wait, until) ? () -> whenCaughtUp(node, wait, until, task) : task;
        node.system()
                .scheduler()
                .scheduleOnce(PAUSE.dividedBy(5), next, node.system().executionContext());
    }

    // Once such a node has left, the next owners of its shards give its waits addresses, and then search for them.
    private static boolean hasEarlierVersions(NodeContext node) {
        return node.settings().clustered() && !Membership.allHave(node.system(), ROLE);
    }

    // The stamps of two nodes differ as their clocks do, so it is enough that the wait existed when the message
    // arrived.
    private static boolean matches(NodeContext node, Waiting wait, Message message) {
        var elsewhere = node.settings().clustered() && !node.status().isUp(wait.shard());
        return elsewhere ? Wanted.fits(wait, message) : Wanted.matches(wait, message);
    }

    /** Searches for a message that arrived before a wait was written. */
    public static void search(NodeContext node, Search search, boolean isRepeated) {
        var wait = search.waiting();
        node.awaited().add(wait.type());
        var reach = Reach.of(wait, node.clock().instant(), isRepeated);
        if (node.awaited().waits.add(reach, search)) {
            findMessages(node, reach);
        }
    }

    private static void findMessages(NodeContext node, Reach reach) {
        var waits = node.awaited().waits.take(reach);
        if (waits.isEmpty()) {
            return;
        }
        // Not on the caller's thread: after a start, this is the work for all waits of a shard.
        CompletableFuture.completedStage(waits.stream().map(Search::waiting).distinct())
                .thenComposeAsync(
                        all -> reach.isRepeated()
                                ? new RepeatedSearches(node.model(), node.store()).arrived(reach.type(), all.toList())
                                : new WaitQueries(node.model(), node.store()).arrived(reach.type(), all.toList()),
                        node.system().executionContext())
                .whenComplete((matches, failure) -> {
                    if (failure != null) {
                        waits.stream()
                                .map(Search::failed)
                                .filter(Objects::nonNull)
                                .forEach(Runnable::run);
                        searchLater(node, reach, waits, failure);
                    } else {
                        report(node, waits, matches);
                    }
                    findMessages(node, reach);
                });
    }

    private static void report(NodeContext node, List<Search> searches, List<WaitQueries.Match> matches) {
        // The wait of a match may have been translated.
        var byWait = new HashMap<Map.Entry<String, Integer>, WaitQueries.Match>();
        matches.forEach(match ->
                byWait.put(Map.entry(match.waiting().run(), match.waiting().step()), match));
        for (var search : searches) {
            var found = Optional.ofNullable(byWait.get(
                    Map.entry(search.waiting().run(), search.waiting().step())));
            if (search.result() == null) {
                found.ifPresent(match -> matched(node, match));
            } else {
                search.result().accept(found.map(WaitQueries.Match::message));
            }
        }
    }

    private static void searchLater(NodeContext node, Reach reach, List<Search> waits, Throwable failure) {
        var run = waits.getFirst().waiting().run();
        try (var _ = MDC.putCloseable("run", run)) {
            LOG.warn("messages for run {} and {} others could not be read; retrying", run, waits.size() - 1, failure);
        }
        later(node, () -> waits.forEach(wait -> search(node, wait, reach.isRepeated())));
    }

    /**
     * Searches all waits again after a shard has started. Its previous incarnation may have written messages without announcing
     * them, and the runs that wait for those may be on other shards. In a cluster, any shard may have died on another node.
     *
     * @param again whether the shard has been up in this process before
     */
    public static void shardStarted(NodeContext node, boolean again) {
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
        if (node.awaited().again.add(type, type)) {
            readAll(node, type);
        }
    }

    private static void readAll(NodeContext node, String type) {
        if (node.awaited().again.take(type).isEmpty()) {
            return;
        }
        new WaitQueries(node.model(), node.store()).waiting(type).whenComplete((waits, failure) -> {
            if (failure != null) {
                LOG.warn("waits for {} could not be read; retrying", type, failure);
                later(node, () -> searchAll(node, type));
            } else {
                waits.forEach(wait -> search(node, new Search(wait, null, null), true));
            }
            readAll(node, type);
        });
    }

    private static void later(NodeContext node, Runnable again) {
        node.system().scheduler().scheduleOnce(PAUSE, again, node.system().executionContext());
    }

    private static void matched(NodeContext node, WaitQueries.Match match) {
        var wait = match.waiting();
        var matched = new ShardCommand.Matched(wait.run(), wait.step(), match.message());
        node.region().tell(new Routed.Command(wait.shard(), matched));
    }
}
