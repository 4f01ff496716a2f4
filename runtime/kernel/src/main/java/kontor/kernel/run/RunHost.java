package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.CommandTranslation;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Sender;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.port.Store;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A run's access to everything outside it. Calls may block the run's thread. A call that cannot be answered because the
 * host is stopping, or no longer owns the run, never returns: the thread is abandoned and collected, so that nothing is
 * thrown through the author's code.
 */
public interface RunHost {
    /** The newest release; the same throughout an attempt. */
    Model model();

    /**
     * Loads a retained release. Fails with KON-1035 if the release is not available, and with KON-3xxx if the store
     * does not respond.
     */
    default Model release(String id) {
        throw new KontorException(Code.RELEASE_NOT_LOADED, "the release " + id + " is not kept");
    }

    /** Returns the store once everything that the run's shard has decided is durable, so that a run sees its own writes. */
    Store store();

    /** False in a replay that only tries code, and stops before its first new step. */
    default boolean hasStore() {
        return true;
    }

    /** Whether the contents of files can be read, which no step records. */
    @ApiStatus.Internal
    default boolean hasFiles() {
        return hasStore();
    }

    /** Reads an entity. One of the run's own shard needs no wait for the disk. */
    default CompletionStage<Optional<EntityState>> read(NounModel noun, String id) {
        return store().entity(noun.name(), id);
    }

    /** Whether a {@linkplain kontor.kernel.personal.Persons person} is forgotten. That needs no wait for the shard's log. */
    default CompletionStage<Boolean> isForgotten(String person) {
        return store().isForgotten(person);
    }

    /** The time on the clock, for display; the author's {@code now()} does not use it. */
    Instant clock();

    /** Returns if the run may continue; a run that was cancelled or lost its shard never gets past here. */
    void checkpoint(Progress progress);

    /** Whether the run was cancelled during this attempt, and is to compensate once it has finished its current step. */
    default boolean isStopping() {
        return false;
    }

    /** Lets other runs work for about this long, and keeps the thread and the turn. It is no step. */
    default void pause(Duration duration) {}

    /** Returns when progress has its place in the shard's log. */
    void record(Progress progress);

    /** Records progress and gives up the thread until the reason is over. Never returns. */
    void suspend(Progress progress, Suspension reason);

    /** Ends the run's attempt. Never returns. */
    void finish(Progress progress, End end);

    /** Waits for the answer to the command that was sent at this step; it is recorded when this returns. */
    Outcome reply(int step);

    /** Waits for that answer for at most {@link #PATIENCE}. Returns whether it has come. */
    default boolean repliesSoon(int step) {
        return true;
    }

    /** Reads the run that a page of an {@code each} names. Every row of the page calls this. */
    default CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        return store().parked(page.parent(), page.step());
    }

    /** Sends a request to an entity. On the way to another shard and back, each log is made durable first. */
    EntityAnswer entity(EntityRequest request);

    /**
     * Sends the requests of a transaction to their entities together, and returns the answers in the same order. A reservation
     * is no effect, so they do not wait for the run's log.
     */
    @ApiStatus.Internal
    default List<EntityAnswer> prepare(List<EntityRequest> requests) {
        throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
    }

    /** May delay a prepared transaction, so that live queries can read. It gets the first name of each changed entity's noun. */
    @ApiStatus.Internal
    default void beforeCommit(List<String> nouns) {}

    /** Records progress together with a move of a transaction. After a commit it returns when all shards have applied it. */
    @ApiStatus.Internal
    default void transact(Progress progress, TransactionMove move) {
        throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
    }

    /** Returns a number that this run has not had in any attempt, not even in one that left no record. */
    @ApiStatus.Internal
    default long nonce() {
        throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
    }

    /** Whether the cluster has a node of a version that knows neither transactions nor conditional writes. */
    @ApiStatus.Internal
    default boolean hasOlderNode() {
        return false;
    }

    /** Whether the cluster has a node of version 0.4.0 or earlier. */
    @ApiStatus.Internal
    default boolean hasNodeWithoutEditions() {
        return false;
    }

    /** Waits for a stage of the store. */
    <T> T await(CompletionStage<T> stage);

    /** Reports that a new step begins; for metrics. */
    default void began(String kind) {}

    /** Reports a step that was carried out. Its {@code outcome} is null if it has only begun, like a sleep. */
    default void stepped(StepRecord step) {}

    /** A count, an aggregate or a list with this condition is executed rather than replayed. */
    @ApiStatus.Internal
    default void queries(NounModel noun, Filter where) {}

    /** Whether a trace that begins on this node is to be recorded. */
    default boolean samples(String trace) {
        return false;
    }

    /** Whether a connector's operation only reads. */
    default boolean reads(String connector, String operation) {
        return false;
    }

    /** Thrown instead of a call to a connector or to own code, if a pause has come while the run waited for the log. */
    @ApiStatus.Internal
    final class CallHeld extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public CallHeld() {
            super("the call was not made, because its rule is paused", null, false, false);
        }
    }

    /**
     * Calls a connector, once the shard's log is durable. Refusals are thrown as {@link kontor.sdk.KontorException};
     * any other exception means retry later.
     */
    JsonNode connector(String name, String operation, JsonNode request, String key) throws Exception;

    /**
     * Executes a business's own code on another thread, once the shard's log is durable. The host interrupts it at its
     * timeout, and when the run is cancelled.
     */
    default OwnCode.Ending execute(OwnCode code) {
        throw new UnsupportedOperationException(getClass().getName() + " executes no steps of own code");
    }

    /** The settings, secrets and resources of the node. */
    default Provisions provisions() {
        return Provisions.none();
    }

    /** The run that this attempt follows, in a copy of a store. */
    default Precedent precedent() {
        return Precedent.NONE;
    }

    /** A run's progress since its last record: its steps, the messages that they sent, the code that it has chosen, and the ids of the messages that an exclusive run has received. */
    record Progress(
            List<StepRecord> steps,
            List<Outgoing> sends,
            @Nullable Choice choice,
            List<String> received) {
        /** No steps and no sends. */
        public static final Progress NONE = new Progress(List.of(), List.of());

        /** The progress of a run that has received nothing. */
        public Progress(List<StepRecord> steps, List<Outgoing> sends, @Nullable Choice choice) {
            this(steps, sends, choice, List.of());
        }

        /** The progress of a run that keeps its code. */
        public Progress(List<StepRecord> steps, List<Outgoing> sends) {
            this(steps, sends, null);
        }
    }

    /** The code that a run follows from now on. */
    record Choice(RunRelease release, String fingerprint) {}

    /**
     * A message on its way out.
     *
     * @param message the message
     * @param local whether it has no subject of its own, so that it may stay on the sender's shard
     * @param due when to send it, null for at once
     */
    record Outgoing(
            Message message, boolean local, @Nullable Instant due) {}

    /** Why a run gives up its thread. */
    sealed interface Suspension {
        /** The run sleeps until a time. */
        record Sleep(Instant until) implements Suspension {}

        /** The run waits for a message, at most until a time. */
        record Next(
                int step,
                String type,
                Map<String, String> equals,
                Instant since,
                @Nullable Instant until) implements Suspension {}

        /** The run waits for the first of several messages; all have the same step and end. */
        record AnyOf(List<Next> waits) implements Suspension {}

        /** Its rule is paused, or its node cannot tell. */
        @ApiStatus.Internal
        record Paused() implements Suspension {}

        /** It has discarded reads that were outdated, and keeps its turn for another attempt. */
        @ApiStatus.Internal
        record ReadAgain() implements Suspension {}

        /** The answer to a command takes long. */
        record Reply(int step) implements Suspension {}

        /** The run waits for the rows of an {@code each}. */
        record Each(int step, String noun, JsonNode where) implements Suspension {}

        /** The run waits for the branches of an {@code all} or {@code first}, at most until a time. */
        record Branch(int step, BranchPlan plan, @Nullable Instant until) implements Suspension {}

        /** The run waits until the branches or rows of an earlier step have compensated. */
        @ApiStatus.Internal
        record UndoBranches(int step, JointUndo branches) implements Suspension {}
    }

    /** How an attempt ends. */
    sealed interface End {
        /** The body returned. */
        record Returned(JsonNode value) implements End {}

        /** The body or a step threw; the run is to be retried. */
        record Threw(String code, String detail, @Nullable String stackTrace) implements End {
            public Threw(String code, String detail) {
                this(code, detail, null);
            }

            public Threw(Code code, String detail) {
                this(code.id(), detail);
            }
        }

        /** A step with its own retry policy has failed, or a call has to wait. The run is retried after the pause, whatever its rule's policy is. */
        record Postponed(
                String code,
                String detail,
                Duration pause,
                @Nullable String stackTrace) implements End {
            public Postponed(String code, String detail, Duration pause) {
                this(code, detail, pause, null);
            }
        }

        /** The run must stop: its code does not fit its record, it passed a limit, or its author refused. */
        record Stopped(String code, String detail, @Nullable String stackTrace) implements End {
            public Stopped(String code, String detail) {
                this(code, detail, null);
            }

            public Stopped(Code code, String detail) {
                this(code.id(), detail);
            }
        }

        /** No code can continue the run. It is retried after the next deployment. */
        record Blocked(String code, String detail) implements End {
            public Blocked(Code code, String detail) {
                this(code.id(), detail);
            }
        }

        /** The run had failed permanently with this error, and its compensations have now run. */
        record Undone(Outcome.Refused error) implements End {}

        /** The store or an entity was unreachable. The run is retried, and this does not count as a failure of the rule. */
        record Unreachable(String detail) implements End {}
    }

    /**
     * A step on an entity.
     *
     * @param blind whether it creates a fact, or an entity under an id that this run has generated itself. The id is
     *     almost always free then, so the entity can be written without being loaded
     * @param sender null until the host sends the request, and if it comes from an older node
     */
    record EntityRequest(
            NounModel noun,
            String id,
            EntityCommand command,
            StepKey key,
            boolean first,
            Cause cause,
            int depth,
            Instant since,
            boolean blind,
            @ApiStatus.Internal @Nullable Sender sender) {
        /** Creates a request that has not been sent yet. */
        public EntityRequest(
                NounModel noun,
                String id,
                EntityCommand command,
                StepKey key,
                boolean first,
                Cause cause,
                int depth,
                Instant since,
                boolean blind) {
            this(noun, id, command, key, first, cause, depth, since, blind, null);
        }

        /** Returns the same step from another sender. */
        @ApiStatus.Internal
        public EntityRequest from(@Nullable Sender other) {
            return new EntityRequest(noun, id, command, key, first, cause, depth, since, blind, other);
        }

        /** Returns the same step with another command. */
        @ApiStatus.Internal
        public EntityRequest with(EntityCommand other) {
            return new EntityRequest(noun, id, other, key, first, cause, depth, since, blind, sender);
        }

        /** Returns the same step, translated to another release's version of the noun. */
        public EntityRequest to(NounModel other) {
            return new EntityRequest(
                    other, id, CommandTranslation.to(other, command), key, first, cause, depth, since, blind, sender);
        }
    }

    /** An entity's answer to a step. */
    sealed interface EntityAnswer {
        /** The step is done. {@code state} is the entity after it, null after a delete. */
        record Done(@Nullable JsonNode state, long version) implements EntityAnswer {}

        /** The step was refused. */
        record Refused(String code, String detail, List<Problem> problems) implements EntityAnswer {
            public Refused(Code code, String detail, List<Problem> problems) {
                this(code.id(), detail, problems);
            }
        }

        /** The entity is reserved for the transaction, whose commit leaves it as {@code after} says. */
        @ApiStatus.Internal
        record Prepared(Done after, boolean changes) implements EntityAnswer {}

        /** Another transaction has reserved the entity, or a unique value that it wants. Nothing has happened, and the step may ask again. */
        @ApiStatus.Internal
        record Contended(String transaction) implements EntityAnswer {}

        /** The caller may have given up, so nothing has happened. If it has not, it asks again with this lease. */
        @ApiStatus.Internal
        record Stale(Sender.Lease lease) implements EntityAnswer {}

        /** The entity could not finish the step, which may have taken effect. The host ends the attempt, and the run is retried. */
        record Unavailable(String detail) implements EntityAnswer {}
    }

    /** The timeout for which a run keeps its thread while it waits for the answer of an entity or a command. */
    Duration PATIENCE = Duration.ofSeconds(30);
}
