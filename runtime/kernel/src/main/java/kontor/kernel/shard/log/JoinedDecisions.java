package kontor.kernel.shard.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.Limits;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardDriver;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** The decisions that one shard has in the {@link JointLog}, with the effects that wait for them. Only its {@link ShardDriver} uses it. */
public final class JoinedDecisions {
    private final int shard;
    private final JointLog log;
    private final JointLog.Member member;
    private final Deque<Joined> waiting = new ArrayDeque<>();

    /** By destination, the last envelope that waits for the disk. Its receiver would drop one that overtook it. */
    private final Map<Integer, Effect.Post> waitingPosts = new HashMap<>();

    private long bytes;

    /** Decisions and their part of a record, which are durable with a group. */
    public record Joined(ShardRecord segment, Out decisions, long group) {}

    public JoinedDecisions(int shard, JointLog.Member member) {
        this.shard = shard;
        this.member = member;
        this.log = member.log();
    }

    private JointLog.@Nullable Member earlyReceiver(Effect effect) {
        if (!Urgency.mayLeaveEarly(effect)) {
            return null;
        }
        return switch (effect) {
            case Effect.Post post when !waitingPosts.containsKey(post.to()) -> log.member(post.to());
            case Effect.Synced(LogTail.Waiter waiter) -> memberOf(waiter.neighbour());
            default -> null;
        };
    }

    private JointLog.@Nullable Member memberOf(@Nullable LogTail tail) {
        var latest = tail == null ? null : log.member(tail.shard());
        return latest != null && latest.tail.equals(tail) ? latest : null;
    }

    /** Whether the shard neither has decisions in the log nor depends on any, so that it may write alone. */
    public boolean isClear() {
        return waiting.isEmpty() && member.isDurable(member.last());
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    public boolean isLost() {
        return member.isLost();
    }

    @Nullable
    public KontorException full() {
        return isClear() ? null : log.full();
    }

    /** Whether the next decisions are to go into the log. */
    public boolean wants(Out decided, boolean isTransacting) {
        if (bytes >= Limits.RECORD) {
            return false;
        }
        if ((isTransacting || !isClear()) && log.invites(member, isTransacting)) {
            return true;
        }
        return decided.urgency().takeEarly()
                && decided.effects().stream().anyMatch(effect -> member.mayTell(earlyReceiver(effect)));
    }

    /** Appends decisions, and returns the sequence of their record. */
    public long append(ShardRecord next, Out decisions, boolean isWriting) {
        var segment = log.append(member, next, isWriting);
        waiting.add(new Joined(segment, decisions, member.last()));
        bytes += segment.eventBytes();
        return segment.sequence();
    }

    /** Carries out and removes those effects of appended decisions that need not wait. */
    public void tellEarly(Out decisions) {
        decisions.removeEffects(effect -> {
            var receiver = earlyReceiver(effect);
            if (receiver == null || !log.link(member, receiver)) {
                hold(effect);
                return false;
            }
            if (effect instanceof Effect.Post post) {
                receiver.mailbox.accept(new ShardCommand.Deliver(shard, post.envelopes()));
            } else {
                member.tail.synced((Effect.Synced) effect);
            }
            return true;
        });
    }

    /** Notes that an effect waits for the disk. */
    public void hold(Effect effect) {
        if (effect instanceof Effect.Post post) {
            waitingPosts.put(post.to(), post);
        }
    }

    public void released(Effect.Post post) {
        waitingPosts.remove(post.to(), post);
    }

    public void lacksRoom(KontorException refusal) {
        log.lacksRoom(member, refusal);
    }

    public void wroteAlone() {
        if (!waiting.isEmpty()) {
            log.wroteAlone(member);
        }
    }

    /** Removes and returns the decisions that have become durable. */
    public List<Joined> takeDurable() {
        var durable = new ArrayList<Joined>(0);
        while (!waiting.isEmpty() && member.isDurable(waiting.element().group())) {
            bytes -= waiting.element().segment().eventBytes();
            durable.add(waiting.remove());
        }
        return durable;
    }
}
