package kontor.pekko.rule;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.entity.EntityState;
import kontor.kernel.guard.Brake;
import kontor.kernel.guard.Thrown;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Meters.Called;
import kontor.kernel.port.Store;
import kontor.kernel.port.Tracing;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.Resumption;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.PausedRules;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.entities.EntityCalls;
import kontor.kernel.where.Filter;
import kontor.pekko.cluster.Membership;
import kontor.pekko.entity.EntityCall;
import kontor.pekko.node.NodeContext;
import kontor.pekko.rule.Attempt.Course;
import kontor.pekko.rule.Attempt.Work;
import kontor.pekko.shard.LocalShards.LocalShard;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Carries out the requests of a rule's body on its thread, through the shard actor, the entities and the connectors. */
public final class PekkoRunHost implements RunHost {
    /** The role of the nodes that know transactions and conditional writes. */
    public static final String TRANSACTIONS_ROLE = "transactions";

    /** The role of the nodes that know the guarantees of runs, and let entities check what a run has read. */
    public static final String EDITIONS_ROLE = "editions";

    private static final Progress NOTHING = new Progress(List.of(), List.of());

    private final NodeContext node;
    private final LocalShard localShard;
    private final ActorRef<RuleBehavior.Command> rule;
    private final Attempt attempt;
    private final RunTraces traces;
    private final ParentReads parents;
    private Ticket ticket;
    private Model model;

    PekkoRunHost(
            NodeContext node,
            LocalShard localShard,
            ActorRef<RuleBehavior.Command> rule,
            Attempt attempt,
            Ticket ticket,
            RunTraces traces,
            ParentReads parents) {
        this.node = node;
        this.localShard = localShard;
        this.rule = rule;
        this.attempt = attempt;
        this.ticket = ticket;
        this.traces = traces;
        this.parents = parents;
        this.model = node.model();
    }

    /** Runs the rule's body on the calling thread, which belongs to it from now on. */
    void executeToItsEnd() {
        try {
            if (!attempt.isOver()) {
                execute();
            }
        } catch (Throwable e) {
            // Thrown outside the body, as when no memory is left to record its end. Its subject must not wait for ever.
            if (!attempt.isOver()) {
                tellEnd(NOTHING, new End.Threw(Code.RULE_THREW, Thrown.describe(e)));
            }
        }
    }

    private void tellEnd(Progress progress, End end) {
        traces.ended(end);
        tell(new ShardCommand.Finish(attempt.run(), attempt.token(), progress, end));
    }

    private void tell(ShardCommand report) {
        rule.tell(new RuleBehavior.BodyEnded(attempt, report));
    }

    /** Never returns. */
    private void execute() {
        traces.bindLogContext();
        model = node.models().ready().join();
        Resumption.execute(ticket, this);
    }

    /**
     * After a deployment, replays the attempt from its record and never returns. The run keeps its turn, and no step is repeated.
     */
    private void followDeployment(Progress progress) {
        if (!node.models().isCurrent(model)) {
            record(progress);
            var stored = await(store().parked(attempt.run())).orElseThrow();
            ticket = new Ticket(stored.run(), ticket.message(), stored.steps(), ticket.first(), ticket.interrupted());
            execute();
        }
    }

    @Override
    public void queries(NounModel noun, Filter where) {
        node.status().lookBacks().check(ticket.run().rule(), noun, where, clock());
    }

    @Override
    public Model model() {
        return model;
    }

    @Override
    public Model release(String id) {
        return node.models().releases().load(id, model);
    }

    @Override
    public Provisions provisions() {
        return node.models().releases().provisions();
    }

    @Override
    public Store store() {
        return await(localShard.incarnation().store());
    }

    @Override
    public CompletionStage<Optional<EntityState>> read(NounModel noun, String id) {
        if (localShard.incarnation().isAheadOfStore(noun, id)) {
            awaitDurable();
        }
        return localShard.incarnation().entity(noun, id);
    }

    @Override
    public CompletionStage<Boolean> isForgotten(String person) {
        if (localShard.incarnation().isAheadOfStore(person)) {
            awaitDurable();
        }
        return node.store().isForgotten(person);
    }

    /** Must precede any effect that leaves the shard. An attempt that ends while it waits never gets past this call. */
    private void awaitDurable() {
        await(localShard.incarnation().durable());
        if (attempt.isOver()) {
            abandon();
        }
    }

    // In an outage of the store, that wait can outlast the request for a pause.
    private void beforeCall() {
        awaitDurable();
        if (isHeld()) {
            throw new CallHeld();
        }
    }

    private boolean isHeld() {
        return PausedRules.stops(node.pause().known(), model, ticket.run().rule());
    }

    @Override
    public Instant clock() {
        return node.clock().instant();
    }

    @Override
    public void began(String kind) {
        node.status().meters().began(kind);
    }

    @Override
    public void stepped(StepRecord step) {
        if (StepKind.TRANSACTION.is(step)) {
            node.status().meters().transacted(ticket.run().rule(), step.outcome() instanceof Outcome.Done);
        }
        // A connector call and a business's own code get their own spans, one for each attempt.
        if (traces.isRecorded() && !StepKind.of(step).callsOutside()) {
            traces.spans().over(traces.trace().step(step));
        }
    }

    @Override
    public boolean samples(String trace) {
        return traces.spans().samples(trace);
    }

    @Override
    public void checkpoint(Progress progress) {
        attempt.beginStep();
        // A flag that the author's code has left would close the sockets and files that the step uses.
        Thread.interrupted();
        // The wait would count against a rule's timeout.
        if (attempt.timeout() == null) {
            node.takeover().giveWay();
        }
        if (attempt.isOver()) {
            abandon();
        }
        if (attempt.course() == Course.CANCEL) {
            traces.cancelled();
            tell(new ShardCommand.Cancelled(attempt.run(), attempt.token(), progress));
            abandon();
        }
        if (isHeld()) {
            suspend(progress, new Suspension.Paused());
        }
        followDeployment(progress);
    }

    @Override
    public void pause(Duration duration) {
        LockSupport.parkNanos(duration.toNanos());
    }

    @Override
    public boolean isStopping() {
        return attempt.course() == Course.WIND_DOWN || attempt.expired() != null;
    }

    @Override
    public void record(Progress progress) {
        var placed = attempt.record();
        localShard.tell(new ShardCommand.Record(attempt.run(), attempt.token(), progress));
        placed.join();
        if (progress.choice() != null) {
            RunTraces.chose(ticket.run(), progress.choice().release());
        }
    }

    @Override
    public void suspend(Progress progress, Suspension reason) {
        traces.suspended(reason);
        tell(new ShardCommand.Suspend(attempt.run(), attempt.token(), progress, reason));
        abandon();
    }

    @Override
    public void finish(Progress progress, End end) {
        var timeout = attempt.expired();
        report(progress, timeout == null ? end : timeout.endOf(end));
    }

    private void report(Progress progress, End end) {
        if (!attempt.isOver()) {
            // The answer to its last step may already use the names of the new release.
            if (!(end instanceof End.Unreachable || end instanceof End.Undone)) {
                followDeployment(progress);
            }
            tellEnd(progress, end);
        }
        abandon();
    }

    // Once its run is forgotten, this thread is unreachable and is garbage-collected while parked. No exception passes
    // through
    // the author's code. Needs -Djdk.trackAllThreads=false.
    private static void abandon() {
        while (true) {
            Brake.release();
            // An interrupted thread would not park.
            Thread.interrupted();
            LockSupport.park();
        }
    }

    @Override
    public Outcome reply(int step) {
        return attempt.reply(step).join();
    }

    @Override
    public boolean repliesSoon(int step) {
        return attempt.reply(step)
                .thenApply(_ -> true)
                .completeOnTimeout(false, node.settings().patience().toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        return parents.of(page);
    }

    @Override
    public EntityAnswer entity(EntityRequest request) {
        boolean isInside = localShard.incarnation().contains(request.id());
        if (!isInside) {
            awaitDurable();
        }
        var begun = begin(request);
        attempt.begin(new Work.Request(begun));
        if (attempt.isOver()) {
            abandon();
        }
        var call = new EntityCall(node, model, localShard, begun.request());
        return available((isInside ? call.inside() : call.elsewhere()).whenComplete((answer, _) -> begun.end(answer)));
    }

    private EntityCalls.Call begin(EntityRequest request) {
        return localShard.incarnation().calls().begin(request, node.settings().patience(), node.clock());
    }

    @Override
    public List<EntityAnswer> prepare(List<EntityRequest> requests) {
        var answers = new ArrayList<CompletionStage<EntityAnswer>>();
        for (var request : requests) {
            var call = new EntityCall(node, model, localShard, begin(request).request());
            answers.add(localShard.incarnation().contains(request.id()) ? call.inside() : call.prepare());
        }
        return answers.stream().map(this::available).toList();
    }

    @Override
    public void beforeCommit(List<String> nouns) {
        node.commits().awaitHolds(nouns);
    }

    @Override
    public void transact(Progress progress, TransactionMove move) {
        var placed = attempt.record();
        localShard.tell(new ShardCommand.Transact(attempt.run(), attempt.token(), progress, move));
        placed.join();
    }

    @Override
    public long nonce() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Override
    public boolean hasOlderNode() {
        return node.settings().clustered() && !Membership.allHave(node.system(), TRANSACTIONS_ROLE);
    }

    @Override
    public boolean hasNodeWithoutEditions() {
        return hasNodeWithoutEditions(node.settings().clustered(), node.system());
    }

    /** Whether a node is in a cluster with one of version 0.4.0 or earlier. */
    public static boolean hasNodeWithoutEditions(boolean isClustered, ActorSystem<?> system) {
        return isClustered && !Membership.allHave(system, EDITIONS_ROLE);
    }

    private EntityAnswer available(CompletionStage<EntityAnswer> stage) {
        var answer = await(stage);
        if (answer instanceof EntityAnswer.Unavailable(var detail)) {
            finish(NOTHING, new End.Unreachable(detail));
        }
        return answer;
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            finish(NOTHING, new End.Unreachable(Futures.cause(e).toString()));
            throw e;
        }
    }

    @Override
    public boolean reads(String connector, String operation) {
        var known = node.connectors().get(connector);
        return known != null && known.reads(operation);
    }

    @Override
    public JsonNode connector(String name, String operation, JsonNode request, String key) throws Exception {
        var connector = node.connectors().get(name);
        if (connector == null) {
            throw new KontorException(
                    Code.UNKNOWN_CONNECTOR,
                    "there is no connector '" + name + "'; known are "
                            + String.join(", ", node.connectors().keySet()));
        }
        var refusal = node.pause().refusalOfCall(name, operation);
        if (refusal != null) {
            throw new KontorException(Code.CALL_IN_STAGING, refusal);
        }
        beforeCall();
        var call = new CompletableFuture<Void>();
        attempt.begin(new Work.Call(call, null));
        // The attempt may have ended before its call was registered.
        if (attempt.isOver()) {
            call.complete(null);
            abandon();
        }
        try {
            return measured(connector, operation, request, key);
        } finally {
            call.complete(null);
        }
    }

    @Override
    public OwnCode.Ending execute(OwnCode code) {
        var refusal = node.pause().refusalOfCall(code.kind() == StepKind.STEP ? "step" : "sql", code.name());
        if (refusal != null) {
            return new OwnCode.Ending.Faulty(Code.CALL_IN_STAGING.id(), refusal);
        }
        beforeCall();
        var call = new CompletableFuture<Void>();
        var body = new BodyThread(code, call, this::save);
        attempt.begin(new Work.Call(call, body));
        // The attempt may have ended before its body was registered.
        if (attempt.isOver() || attempt.course() == Course.CANCEL || attempt.expired() != null) {
            body.interrupt();
        }
        long began = System.nanoTime();
        var from = clock();
        var ending = body.await();
        report(code, ending, from, System.nanoTime() - began);
        if (attempt.isOver() || (attempt.course() == Course.CANCEL && !(ending instanceof OwnCode.Ending.Returned))) {
            checkpoint(NOTHING);
        }
        var timeout = attempt.expired();
        if (timeout != null && !(ending instanceof OwnCode.Ending.Returned)) {
            report(NOTHING, timeout.abandoned());
        }
        return ending;
    }

    // On the thread of the body, while the run's own waits.
    private void save(StepRecord step) throws InterruptedException {
        localShard.tell(new ShardCommand.Saved(attempt.run(), attempt.token(), step));
        try {
            localShard.incarnation().durable().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw (InterruptedException) new InterruptedException("the shard of the run has stopped").initCause(e);
        }
        if (attempt.isOver()) {
            throw new InterruptedException("the attempt is over");
        }
    }

    private void report(OwnCode code, OwnCode.Ending ending, Instant from, long nanos) {
        var error = switch (ending) {
            case OwnCode.Ending.Returned _ -> null;
            case OwnCode.Ending.Refused _ -> Code.REFUSED_BY_RULE.id();
            case OwnCode.Ending.Failed failed -> failed.code();
            case OwnCode.Ending.Faulty faulty -> faulty.code();
        };
        var outcome = error == null ? Called.DONE : Code.REFUSED_BY_RULE.is(error) ? Called.REFUSED : Called.FAILED;
        node.status().meters().called(code.kind().word(), code.name(), outcome, nanos);
        if (traces.isRecorded()) {
            var place = traces.trace().call(code.key(), from);
            var name = code.kind().word() + " " + code.name();
            traces.spans().over(traces.trace().called(place, name, from, from.plusNanos(nanos), error));
        }
    }

    private JsonNode measured(Connector connector, String operation, JsonNode request, String key) throws Exception {
        long began = System.nanoTime();
        var from = clock();
        var place = traces.trace().call(key, from);
        var outcome = Called.FAILED;
        String error = Code.CALL_FAILED.id();
        var thread = Thread.currentThread();
        var release = thread.getContextClassLoader();
        try {
            // A connector must find the node's libraries, and its threads must not keep a release in memory.
            thread.setContextClassLoader(PekkoRunHost.class.getClassLoader());
            var answer = ScopedValue.where(Tracing.CURRENT, place).call(() -> connector.call(operation, request, key));
            outcome = connector.outcome(operation, answer);
            error = null;
            return answer;
        } catch (KontorException e) {
            outcome = Called.REFUSED;
            error = e.code();
            throw e;
        } catch (Connector.NotYet e) {
            outcome = Called.DONE;
            error = null;
            throw e;
        } finally {
            thread.setContextClassLoader(release);
            var took = System.nanoTime() - began;
            node.status().meters().called(connector.name(), operation, outcome, took);
            if (traces.isRecorded()) {
                var target = connector.name() + "." + operation;
                traces.spans().over(traces.trace().called(place, target, from, from.plusNanos(took), error));
            }
        }
    }
}
