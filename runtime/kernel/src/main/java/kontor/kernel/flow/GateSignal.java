package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import kontor.kernel.message.RowFailure;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A signal between the shard of a run and the shard of a gate. The outbox delivers it exactly once and in order. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = GateSignal.Enter.class, name = "enter"),
    @JsonSubTypes.Type(value = GateSignal.Leave.class, name = "leave"),
    @JsonSubTypes.Type(value = GateSignal.Admit.class, name = "admit"),
    @JsonSubTypes.Type(value = GateSignal.Absorb.class, name = "absorb"),
    @JsonSubTypes.Type(value = GateSignal.Requeue.class, name = "requeue"),
    @JsonSubTypes.Type(value = GateSignal.Yield.class, name = "yield"),
    @JsonSubTypes.Type(value = GateSignal.Follow.class, name = "follow"),
    @JsonSubTypes.Type(value = GateSignal.Inherit.class, name = "inherit"),
    @JsonSubTypes.Type(value = GateSignal.Relay.class, name = "relay"),
    @JsonSubTypes.Type(value = GateSignal.Visit.class, name = "visit"),
    @JsonSubTypes.Type(value = GateSignal.Visited.class, name = "visited"),
    @JsonSubTypes.Type(value = GateSignal.AwaitsParent.class, name = "held"),
    @JsonSubTypes.Type(value = GateSignal.Cancel.class, name = "cancel"),
    @JsonSubTypes.Type(value = GateSignal.CancelCommand.class, name = "cancelCommand"),
    @JsonSubTypes.Type(value = GateSignal.Supersede.class, name = "supersede"),
    @JsonSubTypes.Type(value = GateSignal.Settle.class, name = "settle")
})
public sealed interface GateSignal {
    /** To a gate: a run requests a permit. */
    record Enter(GateRequest request) implements GateSignal {}

    /** To a gate: a run returns its permit, or waits no longer. {@code used} starts the period of a throttle. */
    record Leave(GateId gate, String run, boolean used) implements GateSignal {}

    /** To a run: it has the permit. {@code batch} is empty, or begins with the run itself. */
    record Admit(
            GateId gate,
            String run,
            List<Member> batch,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Superseded supersedes)
            implements GateSignal {
        /** Admits a run that has superseded none. */
        public Admit(GateId gate, String run, List<Member> batch) {
            this(gate, run, batch, null);
        }
    }

    /** To a run: the newer message of the run {@code by} takes its place, as its own has that of {@code supersedes}. */
    record Supersede(String run, String by, @Nullable Superseded supersedes) implements GateSignal {}

    /**
     * To a superseded run: the run in its place has ended. It travels by way of the gate, behind the {@link Supersede}.
     *
     * @param by that run; null if it never learnt of this one. A late message may have come between this run and the one
     *     that first superseded it
     * @param turn releases the turn of that run, once this one is next in the queue
     */
    record Settle(
            Superseded to,
            Fate fate,
            @Nullable String by,
            @Nullable Leave turn) implements GateSignal {
        /** The consequence for the superseded run. */
        public enum Fate {
            COMPLETES,
            /** The newer message was not handled, and an older one must not arrive in its stead. */
            IS_CANCELLED,
            /** The newer message is gone with its person. */
            EXECUTES
        }
    }

    /** To a run, from an earlier release: it completes, because the run {@code by} executes in its place. */
    record Absorb(String run, String by, boolean batched) implements GateSignal {}

    /** To a run: the first run of its batch was cancelled, so it queues again. */
    record Requeue(String run) implements GateSignal {}

    /**
     * To a run: the command of this step, or one that it has led to, waits for a permit.
     *
     * @param page if it is given, the rows that remain of this page of its {@code each} wait instead. An earlier version ignores that
     */
    record Yield(
            String run,
            int step,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer page) implements GateSignal {
        /** Creates a signal about a permit. */
        public Yield(String run, int step) {
            this(run, step, null);
        }
    }

    /** A signal between the runs of a batch, or between parent and child. It waits as a {@link Notice} until its run has been read. */
    sealed interface InBatch extends GateSignal {
        /** The run that it is for. */
        String run();
    }

    /** To a member: its batch is in this state, for the reason with this code. */
    record Follow(
            String run,
            Leader leader,
            RunState state,
            @Nullable String code) implements InBatch {}

    /**
     * To the first of {@code heirs}: the run that executed the batch was cancelled, so this one does, or else the next.
     *
     * @param state {@code RUNNING}, or the state in which the batch had ended
     * @param turn releases the turn of the cancelled run, once its heir is next in the queue
     */
    record Inherit(
            List<Member> heirs,
            StepRecord step,
            RunState state,
            @Nullable String code,
            @Nullable Leave turn) implements InBatch {
        @Override
        public String run() {
            return heirs.getFirst().run();
        }
    }

    /** To a batch's run: an operator has operated its member {@code asker}. If it has no batch any more, {@code heirs} are asked. */
    record Relay(String run, List<Member> heirs, OperationRecord operation, String asker, int shard)
            implements InBatch {}

    /**
     * To a page of branches or rows that await their parent: they complete, or with {@code undo} they compensate.
     *
     * @param shard the parent's shard
     * @param lanes how many pages are visited at a time, and so the distance to the page that follows this one
     */
    @ApiStatus.Internal
    record Visit(
            String parent,
            int shard,
            int step,
            int page,
            int lanes,
            @Nullable Compensation undo) implements GateSignal {
        /** The cancellation for the runs, the parent's step that waits for them, and the failures in this lane so far. */
        @ApiStatus.Internal
        public record Compensation(OperationRecord operation, int step, int failed, List<RowFailure> failures) {}

        /** Returns the visit of a page in the same lane. */
        public Visit at(int other, @Nullable Compensation progress) {
            return new Visit(parent, shard, step, other, lanes, progress);
        }
    }

    /** To a parent: a visit is over. */
    @ApiStatus.Internal
    record Visited(Visit visit) implements GateSignal {}

    /**
     * To a parent: a child of this step, on this shard, awaits it. Back to the child: it completes.
     *
     * @param retried whether an operator has just let the child do its work, perhaps after the parent's compensation
     */
    @ApiStatus.Internal
    record AwaitsParent(String run, String child, int shard, int step, boolean retried) implements InBatch {}

    /**
     * To a run: a message has cancelled it, or the run that has sent its command.
     *
     * @param mayHaveEnded whether it has to be read first
     */
    @ApiStatus.Internal
    record Cancel(String run, OperationRecord operation, boolean mayHaveEnded) implements InBatch {}

    /** To the shard of a command, behind that command: the run that waits for its answer was cancelled. */
    @ApiStatus.Internal
    record CancelCommand(String message, OperationRecord operation) implements GateSignal {}

    /** The run that executes a batch. {@code generation} is its place in the list, which rises when the batch is handed on. */
    record Leader(String run, int shard, int generation) {}

    /** A run of a batch, and its message. */
    record Member(String run, int shard, String source, String message) {}

    /** Returns its approximate size as JSON, in bytes. */
    default long bytes() {
        return switch (this) {
            case Enter(var request) ->
                400
                        + 3L
                                * (request.stage().gate().key().length()
                                        + request.lane().length());
            case Admit admit -> bytes(admit.batch());
            case Inherit inherit -> bytes(inherit.heirs()) + WriteSizes.step(inherit.step());
            case Relay relay -> bytes(relay.heirs());
            case Visit _, Visited _, Cancel _, CancelCommand _ -> 400;
            case AwaitsParent _, Leave _, Absorb _, Requeue _, Yield _, Follow _, Supersede _, Settle _ -> 200;
        };
    }

    private static long bytes(List<Member> members) {
        return 200
                + members.stream()
                        .mapToLong(one ->
                                80 + 3L * (one.source().length() + one.message().length()))
                        .sum();
    }
}
