package kontor.pekko.feed;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.pekko.peer.PeerMessage;
import org.apache.pekko.actor.Address;

/** Reaches the {@link OpenCommits} of all nodes, and answers for those of this one. */
public final class CommitSurvey {
    /** The cluster role of the nodes that answer. Those of earlier versions lack it. */
    public static final String ROLE = "reports-commits";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final OpenCommits own = new OpenCommits();
    private final ChangeFeed.Links links;
    private final Runnable announce;
    private final Map<Long, Consumer<OpenCommits.Mark>> unanswered = new ConcurrentHashMap<>();

    // Differs from the numbers of other nodes, and from those before a restart.
    private final AtomicLong numbers =
            new AtomicLong(ThreadLocalRandom.current().nextLong());

    /** The marks of the nodes that have shards, and whether they speak for all shards. */
    public record Marks(Set<OpenCommits.Mark> all, boolean isComplete) {
        static Marks of(Collection<OpenCommits.Mark> answers, int shards) {
            var all = answers.stream().filter(mark -> !mark.shards().isEmpty()).collect(Collectors.toSet());
            return new Marks(
                    all,
                    all.stream()
                                    .flatMap(mark -> mark.shards().stream())
                                    .distinct()
                                    .count()
                            == shards);
        }

        public boolean isQuiet() {
            return isComplete && all.stream().noneMatch(OpenCommits.Mark::open);
        }

        public boolean canBecomeQuiet() {
            return isComplete && all.stream().noneMatch(OpenCommits.Mark::stuck);
        }
    }

    /** {@code announce} sends the notices of the writes that this node has gathered. */
    CommitSurvey(ChangeFeed.Links links, Runnable announce) {
        this.links = links;
        this.announce = announce;
    }

    public OpenCommits own() {
        return own;
    }

    /** Collects the marks of a noun. The notices of a node's earlier writes arrive before its mark. Blocks. */
    public Marks ask(String noun, int nodes, int shards) {
        var answers = new ConcurrentLinkedQueue<>(List.of(mark(noun)));
        if (nodes > 1) {
            long number = numbers.incrementAndGet();
            var enough = new CompletableFuture<Boolean>();
            unanswered.put(number, mark -> {
                answers.add(mark);
                if (answers.size() >= nodes || Marks.of(answers, shards).isComplete) {
                    enough.complete(true);
                }
            });
            links.broadcast().accept(new PeerMessage.AskMark(number, noun));
            enough.completeOnTimeout(false, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            unanswered.remove(number);
        }
        return Marks.of(answers, shards);
    }

    private OpenCommits.Mark mark(String noun) {
        announce.run();
        return own.mark(noun);
    }

    /** Executes an action while all nodes hold back their decisions about a noun. */
    public void holding(String noun, Runnable action) {
        long number = numbers.incrementAndGet();
        tellAll(new PeerMessage.Hold(number, noun, false));
        try {
            action.run();
        } finally {
            tellAll(new PeerMessage.Hold(number, noun, true));
        }
    }

    private void tellAll(PeerMessage.Hold hold) {
        own.hold(hold);
        links.broadcast().accept(hold);
    }

    public void answer(Address sender, PeerMessage.AskMark question) {
        links.send().accept(sender, new PeerMessage.Marked(question.number(), mark(question.noun())));
    }

    public void answered(PeerMessage.Marked answer) {
        unanswered.getOrDefault(answer.number(), _ -> {}).accept(answer.mark());
    }
}
