package kontor.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.entity.DirectCreate;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Meters.Called;
import kontor.kernel.port.Store;
import kontor.kernel.port.Tracing;
import kontor.kernel.run.Resumption;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunTrace;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Carries out a run's requests through its shard actor, the entities and the connectors. */
final class PekkoRunHost implements RunHost {
    private static final Progress NOTHING = new Progress(List.of(), List.of());

    /** The epoch of a single node. */
    private static final long ONLY_EPOCH = 1;

    private final Parts parts;
    private final FrontRuns runs;
    private final FrontRuns.AtWork one;
    private final LocalFronts.Front front;
    private final RunTraces traces;
    private Ticket ticket;
    private Model model;

    PekkoRunHost(
            Parts parts, FrontRuns runs, FrontRuns.AtWork one, Ticket ticket, RunTrace trace, LocalFronts.Front front) {
        this.traces = new RunTraces(
                parts.status().meters().spans(), trace, parts.clock().instant());
        this.parts = parts;
        this.runs = runs;
        this.one = one;
        this.front = front;
        this.ticket = ticket;
        this.model = parts.model();
    }

    /** Runs the rule's body on the calling thread, which belongs to it from now on. Never returns. */
    void execute() {
        traces.log();
        model = parts.models().ready().join();
        Resumption.execute(ticket, this);
    }

    /**
     * After a deployment, replays the attempt from its record and never returns. The run keeps its turn, and no step is repeated.
     */
    private void followDeployment(Progress progress) {
        if (!parts.models().isCurrent(model)) {
            record(progress);
            var stored = await(store().parked(one.run)).orElseThrow();
            ticket = new Ticket(stored.run(), ticket.message(), stored.steps(), ticket.first(), ticket.interrupted());
            execute();
        }
    }

    /** Ends the attempt if it executes for longer than this. */
    void limit(Duration limit) {
        one.timeout = parts.system()
                .scheduler()
                .scheduleOnce(
                        limit,
                        () -> {
                            if (!one.over) {
                                one.over = true;
                                var end = new End.Threw("KON-5201", "at work for longer than its timeout of " + limit);
                                traces.ended(end);
                                var _ = runs.callEnded(one).thenRun(() -> {
                                    front.tell(new ShardCommand.Finish(one.run, one.token, NOTHING, end));
                                    runs.forget(one.run, one.token);
                                });
                            }
                        },
                        parts.system().executionContext());
    }

    @Override
    public Model model() {
        return model;
    }

    @Override
    public Model release(String id) {
        return parts.models().releases().load(id, model);
    }

    @Override
    public Store store() {
        return await(front.incarnation().store());
    }

    @Override
    public CompletionStage<Optional<EntityState>> read(NounModel noun, String id) {
        return front.incarnation().entity(noun, id);
    }

    @Override
    public CompletionStage<Boolean> isForgotten(String person) {
        return parts.store().isForgotten(person);
    }

    /** Must precede any effect that leaves the shard. An attempt that ends while it waits never gets past this call. */
    private void awaitDurable() {
        await(front.incarnation().durable());
        if (one.over) {
            abandoned();
        }
    }

    @Override
    public Instant clock() {
        return parts.clock().instant();
    }

    @Override
    public void began(String kind) {
        parts.status().meters().began(kind);
    }

    // A connector call gets its own spans, one for each attempt.
    @Override
    public void stepped(StepRecord step) {
        if (traces.isRecorded() && !step.kind().equals("call")) {
            traces.spans().over(traces.trace().step(step));
        }
    }

    @Override
    public boolean samples(String trace) {
        return traces.spans().samples(trace);
    }

    @Override
    public void checkpoint(Progress progress) {
        if (!runs.isOpen() || one.over) {
            abandoned();
        }
        if (one.cancelled) {
            traces.cancelled();
            front.tell(new ShardCommand.Cancelled(one.run, one.token, progress));
            runs.forget(one.run, one.token);
            abandoned();
        }
        followDeployment(progress);
    }

    @Override
    public void record(Progress progress) {
        var placed = one.record();
        front.tell(new ShardCommand.Record(one.run, one.token, progress));
        placed.join();
        if (progress.choice() != null) {
            RunTraces.chose(ticket.run(), progress.choice().release());
        }
    }

    @Override
    public void suspend(Progress progress, Suspension reason) {
        traces.suspended(reason);
        front.tell(new ShardCommand.Suspend(one.run, one.token, progress, reason));
        runs.forget(one.run, one.token);
        abandoned();
    }

    @Override
    public void finish(Progress progress, End end) {
        if (!one.over) {
            // The answer to its last step may already use the names of the new release.
            if (!(end instanceof End.Unreachable || end instanceof End.Undone)) {
                followDeployment(progress);
            }
            traces.ended(end);
            front.tell(new ShardCommand.Finish(one.run, one.token, progress, end));
            runs.forget(one.run, one.token);
        }
        abandoned();
    }

    // Once its run is forgotten, this thread is unreachable and is garbage-collected while parked. No exception passes
    // through
    // the author's code. Needs -Djdk.trackAllThreads=false.
    private static void abandoned() {
        while (true) {
            LockSupport.park();
        }
    }

    @Override
    public Outcome reply(int step) {
        return one.reply(step).join();
    }

    @Override
    public boolean repliesSoon(int step) {
        return one.reply(step)
                .thenApply(_ -> true)
                .completeOnTimeout(false, parts.settings().patience().toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        return runs.parent(page);
    }

    @Override
    public EntityAnswer entity(EntityRequest request) {
        var answer = await(front.incarnation().contains(request.id()) ? inside(request) : elsewhere(request));
        if (answer instanceof EntityAnswer.Unavailable(var detail)) {
            finish(NOTHING, new End.Unreachable(detail));
        }
        return answer;
    }

    private CompletionStage<EntityAnswer> inside(EntityRequest request) {
        var answer = new CompletableFuture<EntityAnswer>();
        var patience = parts.settings().patience();
        var timer = parts.system()
                .scheduler()
                .scheduleOnce(
                        patience,
                        () -> answer.complete(new EntityAnswer.Unavailable(
                                request.noun().name() + " '" + request.id() + "' did not answer within " + patience)),
                        parts.system().executionContext());
        front.entities()
                .tell(new Routed.InsideStep(
                        request, new Incarnation.Insider(front.incarnation(), new LocalEntities.Caller(answer))));
        return answer.whenComplete((_, _) -> timer.cancel());
    }

    private CompletionStage<EntityAnswer> elsewhere(EntityRequest request) {
        awaitDurable();
        if (parts.settings().clustered()) {
            // The shard's owner writes, which may be another node.
            return parts.traffic().bounded(() -> ask(request));
        }
        return DirectCreate.suits(request) ? create(request) : ask(request);
    }

    private void created(Stored stored) {
        EntityActor.announce(parts, stored);
        if (!stored.pending().isEmpty()) {
            parts.region().tell(new Routed.Command(stored.shard(), new ShardCommand.Caused(stored.pending())));
        }
    }

    private CompletionStage<EntityAnswer> create(EntityRequest request) {
        var writes = new EntityWrites(model, parts.stamps(), parts.shardOf(request.id()), ONLY_EPOCH);
        return DirectCreate.create(
                writes,
                request,
                clock(),
                stored -> parts.store().write(stored).thenRun(() -> created(stored)),
                this::ask);
    }

    private CompletionStage<EntityAnswer> ask(EntityRequest request) {
        return AskPattern.<Routed, EntityAnswer>ask(
                parts.region(),
                replyTo -> new Routed.Step(request, replyTo),
                parts.settings().patience(),
                parts.system().scheduler());
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            var cause = e.getCause() == null ? e : e.getCause();
            finish(NOTHING, new End.Unreachable(String.valueOf(cause)));
            throw e;
        }
    }

    @Override
    public boolean reads(String connector, String operation) {
        var known = parts.connectors().get(connector);
        return known != null && known.reads(operation);
    }

    @Override
    public JsonNode connector(String name, String operation, JsonNode request, String key) throws Exception {
        var connector = parts.connectors().get(name);
        if (connector == null) {
            throw new KontorException(
                    "KON-4031",
                    "there is no connector '" + name + "'; known are "
                            + String.join(", ", parts.connectors().keySet()));
        }
        awaitDurable();
        var call = runs.calling(one.run);
        // The attempt may have ended before its call was registered.
        if (one.over) {
            call.complete(null);
            abandoned();
        }
        try {
            return measured(connector, operation, request, key);
        } finally {
            call.complete(null);
        }
    }

    private JsonNode measured(Connector connector, String operation, JsonNode request, String key) throws Exception {
        long began = System.nanoTime();
        var from = clock();
        var place = traces.trace().call(key, from);
        var outcome = Called.FAILED;
        String error = "KON-5002";
        try {
            var answer = ScopedValue.where(Tracing.CURRENT, place).call(() -> connector.call(operation, request, key));
            outcome = connector.outcome(operation, answer);
            error = null;
            return answer;
        } catch (KontorException e) {
            outcome = Called.REFUSED;
            error = e.code();
            throw e;
        } finally {
            var took = System.nanoTime() - began;
            parts.status().meters().called(connector.name(), operation, outcome, took);
            if (traces.isRecorded()) {
                var target = connector.name() + "." + operation;
                traces.spans().over(traces.trace().called(place, target, from, from.plusNanos(took), error));
            }
        }
    }
}
