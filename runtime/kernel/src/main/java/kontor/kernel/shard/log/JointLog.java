package kontor.kernel.shard.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kontor.kernel.Limits;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * Puts the decisions of a node's shards into one order while they take part in transactions, so that they need not wait for the disk to tell
 * each other. It writes one group of decisions at a time, atomically, so the store always has a prefix of that order. If a group is lost, so is
 * each shard that has decisions in it or has heard of them. Safe for all threads. docs/internals/transactions.md has the reasons.
 */
public final class JointLog {
    private final Host host;
    private final Map<Integer, Member> members = new ConcurrentHashMap<>();
    private final Deque<Group> groups = new ArrayDeque<>();
    private long lastGroup;
    private boolean isScheduled;
    private volatile long durableGroup;
    private volatile boolean isResting;
    private volatile @Nullable KontorException full;

    /** Carries out the log's decisions. No action may run within these calls. */
    public interface Host {
        /** Runs an action without a pause. */
        void soon(Runnable action);

        /** Runs an action when a store that lacks room may be tried again. */
        void retryLater(Runnable action);

        /** Runs an action when the shards have written alone for long enough to find which of them the store refuses. */
        void afterRest(Runnable action);

        /** Writes atomically and durably. */
        CompletionStage<Void> write(JointWrite write);
    }

    /** The decisions of one write. */
    private static final class Group {
        final long number;
        final List<ShardRecord> segments = new ArrayList<>();
        final Set<Member> members = new LinkedHashSet<>();

        /** The members whose own record must be durable first. */
        final Set<Member> awaited = new HashSet<>();

        final CompletableFuture<Void> ended = new CompletableFuture<>();

        @Nullable
        Member lastWithMessages;

        long bytes;
        boolean isSent;

        Group(long number) {
            this.number = number;
        }
    }

    public JointLog(Host host) {
        this.host = host;
    }

    /** An incarnation of a shard. */
    public final class Member {
        public final LogTail tail;
        final Consumer<ShardCommand> mailbox;
        private final Runnable changed;

        /** The last group that has its decisions, or decisions that it has heard of. */
        private volatile long last;

        private volatile long heardOf;
        private volatile boolean isLost;
        private volatile boolean hasLeft;
        private long recordGroup;
        private boolean recordHasMessages;

        /** {@code changed} is told, on any thread, that a group of this member has ended or lacks room. */
        public Member(int shard, LogTail tail, Consumer<ShardCommand> mailbox, Runnable changed) {
            this.tail = tail;
            this.mailbox = mailbox;
            this.changed = changed;
            members.put(shard, this);
        }

        public JointLog log() {
            return JointLog.this;
        }

        long last() {
            return last;
        }

        public boolean isLost() {
            return isLost;
        }

        // A later group may become durable after a loss, so the loss is read second.
        boolean isDurable(long group) {
            return group <= durableGroup && !isLost;
        }

        /** Whether it has heard of decisions that are not durable. */
        public boolean isDependent() {
            return !isDurable(heardOf);
        }

        /** Whether another shard may hear of its decisions before they are durable. */
        boolean mayTell(@Nullable Member other) {
            return other != null && !isLost && !other.isLost && !other.hasLeft && !isResting && full == null;
        }
    }

    /** Returns the last incarnation of a shard on this node, which may have ended. */
    @Nullable
    public Member member(int shard) {
        return members.get(shard);
    }

    /** Returns the refusal of the last write if the store had no room for it. */
    @Nullable
    public KontorException full() {
        return full;
    }

    /** Whether further decisions of a member would share a write that is due anyway. */
    synchronized boolean invites(Member member, boolean isTransacting) {
        var open = groups.peekLast();
        return open != null
                && !isResting
                && (isTransacting || member.isDependent() || (!open.isSent && member.last == open.number));
    }

    /**
     * Appends a member's next record, and returns it with its final sequence: it may become a part of the one before it.
     *
     * @param isWriting whether a record that the member writes alone is under way; it then reports {@link #wroteAlone}
     */
    public synchronized ShardRecord append(Member member, ShardRecord next, boolean isWriting) {
        if (member.isLost || (next.events().isEmpty() && !isWriting)) {
            return next;
        }
        var group = groupFor(next.eventBytes());
        enrol(member, group);
        if (isWriting) {
            group.awaited.add(member);
        }
        schedule();
        if (next.events().isEmpty()) {
            return next;
        }
        boolean hasMessages = JointWrite.addsMessages(next.events());
        boolean overtakes = hasMessages && member.recordHasMessages && !member.equals(group.lastWithMessages);
        boolean continues = member.recordGroup == group.number && !overtakes;
        member.recordGroup = group.number;
        member.recordHasMessages = hasMessages || (continues && member.recordHasMessages);
        if (hasMessages) {
            group.lastWithMessages = member;
        }
        var segment = continues
                ? new ShardRecord(next.shard(), next.sequence() - 1, next.epoch(), next.events(), next.eventBytes())
                : next;
        group.segments.add(segment);
        group.bytes += segment.eventBytes();
        return segment;
    }

    private Group groupFor(long bytes) {
        var last = groups.peekLast();
        if (last == null || last.isSent || last.bytes + bytes > Limits.RECORD) {
            groups.add(new Group(++lastGroup));
        }
        return groups.getLast();
    }

    private static void enrol(Member member, Group group) {
        group.members.add(member);
        member.last = Math.max(member.last, group.number);
    }

    /** Makes a member depend on all that another has appended or heard of. Returns false if it must wait for the disk instead. */
    public synchronized boolean link(Member from, Member to) {
        if (!from.mayTell(to)) {
            return false;
        }
        for (var group : groups) {
            if (group.number == from.last) {
                enrol(to, group);
                to.heardOf = Math.max(to.heardOf, group.number);
            }
        }
        return true;
    }

    /** Notes that the record which a member has written alone is durable. */
    public synchronized void wroteAlone(Member member) {
        for (var group : groups) {
            if (group.awaited.remove(member)) {
                full = null;
            }
        }
        schedule();
    }

    /** Notes that the store has no room for that record. The member tries it again. */
    public synchronized void lacksRoom(Member member, KontorException refusal) {
        if (groups.stream().anyMatch(group -> group.awaited.contains(member))) {
            announceFull(refusal);
        }
    }

    /** Ends a member. Its appended decisions are still written, unless they follow a record whose outcome it has not learned. */
    public void leave(Member member) {
        List<Group> lost;
        synchronized (this) {
            member.hasLeft = true;
            lost = groups.stream()
                    .filter(group -> group.awaited.contains(member))
                    .findFirst()
                    .map(this::loseFrom)
                    .orElse(List.of());
        }
        lost.forEach(JointLog::announceEnd);
    }

    /** Completes when no decision of a member can reach the store any more. */
    public synchronized CompletionStage<Void> settled(Member member) {
        return CompletableFuture.allOf(groups.stream()
                .filter(group -> group.members.contains(member))
                .map(group -> group.ended)
                .toArray(CompletableFuture[]::new));
    }

    // --- writing

    private boolean isDue() {
        var first = groups.peekFirst();
        return first != null && !first.isSent && first.awaited.isEmpty();
    }

    private void schedule() {
        if (!isScheduled && isDue()) {
            isScheduled = true;
            host.soon(this::writeNext);
        }
    }

    private void writeNext() {
        Group group;
        synchronized (this) {
            isScheduled = false;
            if (!isDue()) {
                return;
            }
            group = groups.getFirst();
            group.isSent = true;
        }
        if (group.segments.isEmpty()) {
            written(group);
        } else {
            write(group);
        }
    }

    private void write(Group group) {
        var _ = CompletableFuture.completedStage(new JointWrite(group.segments))
                .thenCompose(host::write)
                .whenComplete((_, failure) -> {
                    if (failure == null) {
                        written(group);
                    } else if (!(Futures.cause(failure) instanceof KontorException refusal
                            && Store.lacksRoom(refusal)
                            && keep(group, refusal))) {
                        refused(group);
                    }
                });
    }

    private void written(Group group) {
        synchronized (this) {
            groups.removeFirst();
            full = null;
            durableGroup = group.number;
            schedule();
        }
        announceEnd(group);
    }

    /** Returns false if no shard is left to wait for the group. */
    private synchronized boolean keep(Group group, KontorException refusal) {
        if (groups.stream().flatMap(one -> one.members.stream()).allMatch(member -> member.hasLeft)) {
            return false;
        }
        announceFull(refusal);
        host.retryLater(() -> write(group));
        return true;
    }

    private void announceFull(KontorException refusal) {
        full = refusal;
        groups.stream().flatMap(one -> one.members.stream()).distinct().forEach(member -> member.changed.run());
    }

    private void refused(Group group) {
        List<Group> lost;
        synchronized (this) {
            lost = loseFrom(group);
        }
        lost.forEach(JointLog::announceEnd);
    }

    // The rest keeps a shard whose records are refused again and again from restarting the others each time.
    private List<Group> loseFrom(Group first) {
        var lost = groups.stream().filter(group -> group.number >= first.number).toList();
        groups.removeAll(lost);
        full = null;
        lost.forEach(group -> group.members.forEach(member -> member.isLost = true));
        isResting = true;
        host.afterRest(() -> isResting = false);
        return lost;
    }

    private static void announceEnd(Group group) {
        group.members.forEach(member -> member.changed.run());
        group.ended.complete(null);
    }
}
