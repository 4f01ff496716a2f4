package kontor.kernel.shard;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kontor.kernel.model.Model;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.Store;
import kontor.kernel.shard.core.ResumeRates;
import kontor.kernel.shard.log.JoinedDecisions;
import kontor.kernel.shard.log.JointLog;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.shard.log.Urgency;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The write loop of one incarnation of a shard. The {@link ShardMachine} decides at once, and effects inside the shard follow at once.
 * The driver writes the decisions one atomic record at a time, so the store always has a prefix of them. It releases an effect that leaves
 * the shard when its record is durable, and makes sure that every caller is answered.
 * Single-threaded, without clock or I/O: the actor and the simulator are its two hosts.
 */
public final class ShardDriver {
    /** While more full records than this are waiting, messages from outside are refused. */
    private static final int MAX_WAITING_RECORDS = 64;

    /** While more full records than this are waiting, runs wait for the store too. */
    private static final int MAX_RECORDS_AHEAD = 1;

    /** This many events are written without waiting for more. */
    private static final int FLUSH_EVENTS = 128;

    private final int shard;
    private final long epoch;
    private final ShardMachine machine;
    private final Host host;
    private final Out decided = new Out(true);
    private final Set<Object> callers = new LinkedHashSet<>();
    private Phase phase = new Phase.Idle();
    private boolean stopping;
    private boolean stopsAfterOperations;
    private long sequence;

    /** The vote that follows a reservation decides whether that is written alone. */
    private boolean expectsVote;

    /** Null if the shard always writes alone. */
    private @Nullable JoinedDecisions joined;

    /** Carries out the driver's decisions. */
    public interface Host {
        /** Writes a record, and reports {@link #written} or {@link #refused} later. */
        void write(ShardRecord record);

        /** Reports a wait that is about to be stored. Messages can find it there before the shard learns that it is durable. */
        @ApiStatus.Internal
        default void storing(Effect.Search search) {}

        /** Reports events that are about to enter the {@link JointLog}. */
        @ApiStatus.Internal
        default void joining(List<ShardEvent> events) {}

        /** Reports a record that the {@link JointLog} has made durable. */
        @ApiStatus.Internal
        default void joinedRecord(ShardRecord record) {}

        /** Reports that the store has no room for the {@link JointLog}, which tries again by itself. */
        @ApiStatus.Internal
        default void lacksRoom(KontorException full) {}

        /** Carries out effects. */
        void release(Out decisions);

        /** Calls {@link #retry} after a pause. */
        void retryLater();

        /** Tells a caller that the shard has stopped: only the store knows whether the request took effect. */
        void unanswered(Object waiter);

        /** Reports that the shard makes no more decisions, although its last records may still be under way. */
        default void stopping() {}

        /** Ends the incarnation. The next one starts from the store. */
        void stop();
    }

    private sealed interface Phase {
        record Idle() implements Phase {}

        /** A record is under way; {@code full} is the error if the store had no room for it at the last attempt. */
        record Writing(
                ShardRecord record, Out decisions, @Nullable KontorException full) implements Phase {}

        record Stopped() implements Phase {}
    }

    /**
     * Creates a driver for a machine that was built from the snapshot. Its first {@link #flush} writes what the
     * recovery decided.
     */
    public ShardDriver(ShardMachine machine, ShardSnapshot snapshot, long epoch, Instant now, Host host) {
        this.shard = snapshot.shard();
        this.sequence = snapshot.sequence();
        this.epoch = epoch;
        this.machine = machine;
        this.host = host;
        decided.follow(List.of());
        machine.recover(snapshot, now, decided);
    }

    /**
     * Lets the shard share writes with the others of its node. It must precede the first {@link #flush}.
     *
     * @param mailbox delivers a command to this incarnation, and never to a later one
     * @param thread runs an action later, where the driver is called
     */
    @ApiStatus.Internal
    public void join(JointLog log, Incarnation incarnation, Consumer<ShardCommand> mailbox, Consumer<Runnable> thread) {
        joined = new JoinedDecisions(shard, incarnation.join(log, mailbox, () -> thread.accept(this::followJointLog)));
    }

    /** Returns the machine, for its metrics. */
    public ShardMachine machine() {
        return machine;
    }

    /** Handles a command. Nothing is written before the next {@link #proceed} or {@link #flush}. */
    public void handle(ShardCommand command, Instant now) {
        var caller = callerOf(command);
        if (stopping) {
            if (caller != null) {
                host.unanswered(caller);
            }
            return;
        }
        if (caller != null) {
            var refusal = refusal();
            if (refusal != null) {
                refuse(caller, refusal);
                return;
            }
            callers.add(caller);
        }
        machine.handle(command, now, decided);
        decided.urgency().commandEnded();
        expectsVote = command instanceof ShardCommand.Reserved || command instanceof ShardCommand.Extended;
    }

    /** Switches to this release. Returns whether the shard had another one. */
    public boolean deploy(Model model, Instant now) {
        var isNew = !stopping && model != machine.model();
        if (isNew) {
            machine.deploy(model, now, decided);
        }
        return isNew;
    }

    /** Follows the pauses of single rules. Resumed runs continue with the next command. */
    @ApiStatus.Internal
    public void follow(KnownPauses pauses, ResumeRates rates, Instant now) {
        if (!stopping) {
            machine.follow(pauses, rates, now, decided);
        }
    }

    /** Follows the pause of the node. */
    public void setPaused(boolean paused, Instant now) {
        if (paused) {
            machine.pause();
        } else if (!stopping && machine.isPaused()) {
            machine.resume(now, decided);
        }
    }

    private static @Nullable Object callerOf(ShardCommand command) {
        return switch (command) {
            case ShardCommand.Submit submit -> submit.waiter();
            case ShardCommand.Watch watch -> watch.waiter();
            case ShardCommand.Operate operate -> operate.waiter();
            case ShardCommand.OperateRun operate -> operate.waiter();
            case ShardCommand.TickNow tick -> tick.waiter();
            case ShardCommand.Backfill backfill -> backfill.waiter();
            case ShardCommand.Pause pause -> pause.waiter();
            default -> null;
        };
    }

    private @Nullable KontorException full() {
        if (phase instanceof Phase.Writing writing && writing.full() != null) {
            return writing.full();
        }
        return joined == null ? null : joined.full();
    }

    private @Nullable KontorException refusal() {
        var full = full();
        if (full != null && full.code().equals(Store.DISK_FULL)) {
            return full;
        }
        return full != null || decided.fullRecords() > MAX_WAITING_RECORDS
                ? new KontorException(
                        Code.NODE_UNAVAILABLE,
                        "too many writes of shard " + shard + " wait for the store; try again in a moment")
                : null;
    }

    private void refuse(Object caller, KontorException reason) {
        host.release(Out.of(List.of(Effect.Operated.refusal(caller, reason))));
    }

    /**
     * Lets the runs continue, and writes the decisions unless more are about to follow ({@link Urgency}).
     *
     * @return whether decisions were held back; the host must then call {@link #flush} within a few milliseconds
     */
    public boolean proceed() {
        if ((!machine.hasActiveRuns() && !expectsVote)
                || decided.fullRecords() > 0
                || decided.events().size() >= FLUSH_EVENTS) {
            decided.urgency().now();
        }
        advance();
        return !decided.isEmpty() && !decided.urgency().isDue();
    }

    /** Lets the runs continue, and writes all decisions, behind the record that is under way. */
    public void flush() {
        decided.urgency().now();
        advance();
    }

    private void advance() {
        if (stopsAfterOperations && !stopping && !machine.hasPendingOperations()) {
            stop();
            return;
        }
        while (decided.urgency().isDue()) {
            if (joined != null
                    && !stopping
                    && !decided.isEmpty()
                    && !isFull()
                    && joined.wants(decided, machine.isTransacting())) {
                joinNext(joined);
            } else if (phase instanceof Phase.Idle && (joined == null || decided.isEmpty() || joined.isClear())) {
                writeNext();
            } else {
                break;
            }
        }
        if (stopping && phase instanceof Phase.Idle && decided.isEmpty() && (joined == null || joined.isEmpty())) {
            abort();
        } else if (!stopping && !isFull() && decided.fullRecords() <= MAX_RECORDS_AHEAD) {
            releaseInside(decided);
        }
    }

    private Out takeRecord() {
        var decisions = decided.takeRecord();
        if (decided.isEmpty()) {
            decided.urgency().reset();
        }
        for (var effect : decisions.effects()) {
            if (effect instanceof Effect.Search search) {
                host.storing(search);
            }
        }
        return decisions;
    }

    private void joinNext(JoinedDecisions joint) {
        var decisions = takeRecord();
        boolean hasEvents = !decisions.events().isEmpty();
        if (hasEvents) {
            machine.addDeferred(decisions);
            host.joining(decisions.events());
        }
        sequence = joint.append(
                new ShardRecord(shard, sequence + (hasEvents ? 1 : 0), epoch, decisions.events(), decisions.bytes()),
                decisions,
                isWriting());
        decided.follow(null);
        releaseInside(decisions);
        joint.tellEarly(decisions);
        releaseDurable(joint);
    }

    private void releaseDurable(JoinedDecisions joint) {
        var durable = joint.takeDurable();
        if (durable.isEmpty()) {
            return;
        }
        decided.follow(joint.isEmpty() ? List.of() : null);
        var segments = durable.stream()
                .map(JoinedDecisions.Joined::segment)
                .filter(segment -> !segment.events().isEmpty())
                .toList();
        new JointWrite(segments).records().forEach(host::joinedRecord);
        durable.forEach(one -> release(one.decisions()));
    }

    private void followJointLog() {
        if (joined == null || phase instanceof Phase.Stopped) {
            return;
        }
        var full = joined.full();
        if (joined.isLost() || (stopping && full != null)) {
            abort();
            return;
        }
        releaseDurable(joined);
        if (full != null) {
            host.lacksRoom(full);
            refuseCallers(full);
        }
        advance();
    }

    private void refuseCallers(KontorException refusal) {
        if (refusal.code().equals(Store.DISK_FULL)) {
            callers.forEach(caller -> refuse(caller, refusal));
            callers.clear();
        }
    }

    private void writeNext() {
        var decisions = takeRecord();
        if (decisions.events().isEmpty()) {
            release(decisions);
        } else {
            machine.addDeferred(decisions);
            var record = new ShardRecord(shard, ++sequence, epoch, decisions.events(), decisions.bytes());
            phase = new Phase.Writing(record, decisions, null);
            decided.follow(record.events());
            if (joined != null) {
                decisions.effects().forEach(joined::hold);
            }
            host.write(record);
        }
    }

    private void releaseInside(Out later) {
        var inside = new ArrayList<Effect>(2);
        if (phase instanceof Phase.Writing writing) {
            writing.decisions().moveInside(inside);
        }
        later.moveInside(inside);
        if (!inside.isEmpty()) {
            host.release(Out.of(inside));
        }
    }

    private void release(Out decisions) {
        for (var effect : decisions.effects()) {
            if (effect instanceof Effect.Submitted submitted) {
                callers.remove(submitted.waiter());
            } else if (effect instanceof Effect.Operated operated) {
                callers.remove(operated.waiter());
            } else if (joined != null && effect instanceof Effect.Post post) {
                joined.released(post);
            }
        }
        host.release(decisions);
    }

    /** Reports that the record under way is durable. */
    public void written() {
        if (phase instanceof Phase.Writing writing) {
            phase = new Phase.Idle();
            decided.follow(joined == null || joined.isEmpty() ? List.of() : null);
            if (joined != null) {
                joined.wroteAlone();
            }
            release(writing.decisions());
            advance();
        }
    }

    /**
     * Reports that the store has refused the record under way. Unless the store only lacks room, its state overrides
     * the shard's memory, and the incarnation ends.
     */
    public void refused(Throwable cause) {
        if (stopping
                || !(phase instanceof Phase.Writing writing)
                || !(cause instanceof KontorException full)
                || !Store.lacksRoom(full)) {
            abort();
            return;
        }
        // The record is kept: it may hold the outcomes of calls, which a restart would repeat.
        phase = new Phase.Writing(writing.record(), writing.decisions(), full);
        if (joined != null) {
            joined.lacksRoom(full);
        }
        refuseCallers(full);
        host.retryLater();
    }

    /** Retries the record that the store had no room for. */
    public void retry() {
        if (phase instanceof Phase.Writing writing) {
            host.write(writing.record());
        }
    }

    /** Whether a record is under way. */
    public boolean isWriting() {
        return phase instanceof Phase.Writing;
    }

    /** Whether the store had no room for the record under way. */
    public boolean isFull() {
        return full() != null;
    }

    /**
     * Stops the shard so that it can move. Its decisions are still written, so that their callers are answered, but no
     * more are made.
     */
    public void stop() {
        if (stopping) {
            return;
        }
        stopping = true;
        host.stopping();
        if (isFull()) {
            abort();
        } else {
            flush();
        }
    }

    /**
     * Stops the shard as soon as no operation waits for its run to be read. Such an operation has no id, so its caller could not
     * retry it safely.
     *
     * @return whether the shard is stopping already; if it is not, the host calls {@link #stop} when it can wait no longer
     */
    public boolean stopAfterOperations() {
        stopsAfterOperations = true;
        flush();
        return stopping;
    }

    /** Ends the incarnation now. Decisions that are not durable are lost. */
    public void abort() {
        if (!(phase instanceof Phase.Stopped)) {
            stopping = true;
            phase = new Phase.Stopped();
            callers.forEach(host::unanswered);
            callers.clear();
            machine.close();
            host.stop();
        }
    }
}
