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
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * What a run needs of the world. Calls may block the run's thread. A call that cannot be answered because the host is
 * going away, or the run is not the host's any more, never returns: the thread is abandoned and collected, so that
 * nothing is thrown through the author's code.
 */
public interface RunHost {
    /** The newest release; the same throughout an attempt. */
    Model model();

    /** Loads a kept release. Refused with KON-1035 where it cannot be had, KON-3xxx where the store does not answer. */
    default Model release(String id) {
        throw new KontorException("KON-1035", "the release " + id + " is not kept");
    }

    /** The store, once everything that the run's shard has decided is durable: a run sees what it wrote. */
    Store store();

    /** Reads an entity. One of the run's own shard needs no wait for the disk. */
    default CompletionStage<Optional<EntityState>> read(NounModel noun, String id) {
        return store().entity(noun.name(), id);
    }

    /** Whether a {@linkplain kontor.kernel.personal.Persons person} is forgotten. That needs no wait for the shard's log. */
    default CompletionStage<Boolean> isForgotten(String person) {
        return store().isForgotten(person);
    }

    /** The time on the clock, for what is shown; the author's {@code now()} does not use it. */
    Instant clock();

    /** Returns if the run may go on; a run that was cancelled or lost its shard never gets past here. */
    void checkpoint(Progress progress);

    /** Returns when progress has its place in the shard's log. */
    void record(Progress progress);

    /** Records progress and gives up the thread until the reason is over. Never returns. */
    void suspend(Progress progress, Suspension reason);

    /** Ends the run's try. Never returns. */
    void finish(Progress progress, End end);

    /** Waits for the answer to the command that was sent at this step; it is recorded when this returns. */
    Outcome reply(int step);

    /** Waits for that answer no longer than {@link #PATIENCE}; returns whether it has come. */
    default boolean repliesSoon(int step) {
        return true;
    }

    /** Reads the run that a page of an {@code each} names. All rows of the page ask for it. */
    default CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        return store().parked(page.parent());
    }

    /** Asks an entity. On the way to another shard and back, each log is made durable first. */
    EntityAnswer entity(EntityRequest request);

    /** Waits for a stage of the store. */
    <T> T await(CompletionStage<T> stage);

    /** A step is carried out that no record answers; for figures. */
    default void began(String kind) {}

    /** A step of the run was carried out: {@code outcome} is null where it has only begun, as a sleep has. */
    default void stepped(StepRecord step) {}

    /** Whether a trace that begins on this node is to be recorded. */
    default boolean samples(String trace) {
        return false;
    }

    /** Whether a connector's operation only finds something out. */
    default boolean reads(String connector, String operation) {
        return false;
    }

    /** Calls a connector, once the shard's log is durable. Refusals come as {@link kontor.sdk.KontorException}; anything else means try again later. */
    JsonNode connector(String name, String operation, JsonNode request, String key) throws Exception;

    /** What a run has done since its last record: the steps, what they sent, and the code that it has chosen. */
    record Progress(
            List<StepRecord> steps,
            List<Outgoing> sends,
            @Nullable Choice choice) {
        /** No steps and no sends. */
        public static final Progress NONE = new Progress(List.of(), List.of());

        /** Steps of a run that goes on with its code. */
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
        /** It sleeps until a time. */
        record Sleep(Instant until) implements Suspension {}

        /** It waits for a message, no longer than until a time. */
        record Next(
                int step,
                String type,
                Map<String, String> equals,
                Instant since,
                @Nullable Instant until) implements Suspension {}

        /** It waits for the first of several messages; all have the same step and end. */
        record AnyOf(List<Next> waits) implements Suspension {}

        /** The answer to a command takes long. */
        record Reply(int step) implements Suspension {}

        /** Its rows are visited. */
        record Each(int step, String noun, JsonNode where) implements Suspension {}
    }

    /** How a try ends. */
    sealed interface End {
        /** The body returned. */
        record Returned(JsonNode value) implements End {}

        /** The body threw, or a step did; to be tried again. */
        record Threw(String code, String detail) implements End {}

        /** The run must stop: its code does not fit its record, it passed a limit, or its author refused. */
        record Stopped(String code, String detail) implements End {}

        /** No code can go on with the run. It is tried again after the next deployment. */
        record Blocked(String code, String detail) implements End {}

        /** The run had failed for good with this; what was to be undone is undone now. */
        record Undone(Outcome.Refused error) implements End {}

        /** The store or an entity could not be reached: to be tried again, without counting as a failure of the rule. */
        record Unreachable(String detail) implements End {}
    }

    /**
     * A step on an entity.
     *
     * @param blind whether it is a fact, or a create under an id that this run has made itself: nobody else can know the
     *     entity, so that one write does without loading it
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
            boolean blind) {
        /** The same step for the noun as another release has it. */
        public EntityRequest to(NounModel other) {
            return new EntityRequest(
                    other, id, CommandTranslation.to(other, command), key, first, cause, depth, since, blind);
        }
    }

    /** What an entity answered. */
    sealed interface EntityAnswer {
        /** Done; the state after it, null after a delete. */
        record Done(@Nullable JsonNode state, long version) implements EntityAnswer {}

        /** Refused. */
        record Refused(String code, String detail, List<Problem> problems) implements EntityAnswer {}

        /** The entity could not finish the step, which may have taken effect. The host ends the attempt, and the run is retried. */
        record Unavailable(String detail) implements EntityAnswer {}
    }

    /** How long a run keeps its thread for the answer of an entity or a command. */
    Duration PATIENCE = Duration.ofSeconds(30);
}
