package kontor.testkit.virtual;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Message;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Due;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardDriver;
import kontor.kernel.shard.ShardMachine;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardQueries;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.lifecycle.WaitSearches;
import kontor.kernel.shard.scheduling.RunMemory;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of a {@link ShardDriver}, as the shard's actor does in a real node, and holds the shard's entities.
 */
final class VirtualShard implements ShardDriver.Host {
    private static final Duration NUDGE = Duration.ofSeconds(1);
    private static final Duration LINGER = Duration.ofMillis(10);

    final int number;
    private final VirtualNode node;
    private final VirtualContext context;
    private final Settings settings;
    private final Deque<ShardCommand> inbound = new ArrayDeque<>();
    private final Set<ShardCommand> recovered = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<ShardCommand> early = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<String, EntityHost> entities = new HashMap<>();
    /** A node looks for the waits of a shard's messages in their order, whereas tasks are taken in any. */
    private final Deque<Message> unannounced = new ArrayDeque<>();

    private final Map<ShardCommand, Instant> alarms = new HashMap<>();
    private final WallClock clock;
    private final ShardQueries queries;
    private WaitSearches searches = new WaitSearches(List.of());
    private final VirtualRuns runs;
    private final List<Runnable> whenUp = new ArrayList<>();
    private @Nullable ShardDriver driver;
    private EntityInput.@Nullable Step lastStep;
    private Incarnation incarnation;
    private RunMemory memory = RunMemory.ofHeap(0);
    private boolean lingering;
    private Instant horizon = Instant.MIN;
    private int life;
    private CompletableFuture<Void> settled = CompletableFuture.allOf();

    private boolean stepping;
    private boolean nudging;

    VirtualShard(VirtualNode node, VirtualContext context, Settings settings) {
        this.number = settings.shard();
        this.node = node;
        this.context = context;
        this.settings = settings;
        this.runs = new VirtualRuns(this, node, context);
        this.clock = new WallClock(context);
        this.queries = new ShardQueries(context.model, context.store);
        this.incarnation = newIncarnation();
    }

    private Incarnation newIncarnation() {
        return new Incarnation(
                number,
                settings.shards(),
                context.store,
                alive(command -> {
                    driver().handle(command, lastMoment());
                    proceed();
                }),
                (long) life << Integer.SIZE);
    }

    Incarnation incarnation() {
        return incarnation;
    }

    /** Completes when no write of an earlier incarnation can change the shard any more. */
    CompletionStage<Void> settled() {
        return settled;
    }

    boolean isUp() {
        return driver != null;
    }

    /** Continues when a stage of the incarnation has completed: at once if it has, and never if the shard dies first. */
    void after(CompletionStage<?> stage, Runnable action) {
        if (stage.toCompletableFuture().isDone()) {
            action.run();
        } else {
            // As a task: a stage would swallow a crash.
            var guarded = alive(action);
            stage.thenRun(() -> context.task(guarded));
        }
    }

    private ShardDriver driver() {
        return Objects.requireNonNull(driver, "the shard is up");
    }

    /** Envelopes for other shards, runs in memory, the backlog, reservations, and memory that was not given back. */
    int unfinished() {
        return driver == null
                ? 0
                : driver.machine().outgoing()
                        + driver.machine().liveRuns()
                        + driver.machine().backlog()
                        + driver.machine().reservations()
                        + (memory.used() == 0 ? 0 : 1);
    }

    // --- time

    /** Returns the time on the shard's clock for the next action. */
    Instant moment() {
        return clock.shows(context.moment());
    }

    Instant lastMoment() {
        return clock.shows(context.lastMoment());
    }

    void setClock(Duration offset) {
        clock.set(offset);
        nudgeLater();
    }

    // --- entities

    EntityWrites writes() {
        return new EntityWrites(context.model, context.stamps, number, 1);
    }

    void tell(NounModel noun, String id, EntityInput input) {
        context.delayed(context.chance.transit(), () -> task(() -> deliver(noun, id, input)));
    }

    /** Tells an entity the step of a run of this shard. */
    void tellFromInside(EntityInput.Step step) {
        lastStep = step;
        tell(step.request().noun(), step.request().id(), step);
    }

    private void deliver(NounModel noun, String id, EntityInput input) {
        if (driver == null) {
            whenUp.add(() -> deliver(noun, id, input));
            return;
        }
        var name = noun.name() + "/" + id;
        var entity = entities.get(name);
        if (entity == null || entity.isOutdated()) {
            var loadable =
                    incarnation.newEntities().load(context.model, noun, id).toCompletableFuture();
            if (!loadable.isDone()) {
                after(loadable, () -> deliver(noun, id, input));
                return;
            }
            entity = new EntityHost(node, context, this, noun, id, loadable.join());
            entities.put(name, entity);
        }
        entity.handle(input);
    }

    void forget(NounModel noun, String id) {
        entities.remove(noun.name() + "/" + id);
    }

    void publish(Stored stored) {
        if (!stored.pending().isEmpty()) {
            tell(new ShardCommand.Caused(stored.pending()));
        }
    }

    /** Notifies waiting runs of the messages that a durable write has caused. */
    void announce(Stored stored) {
        stored.caused().forEach(one -> task(() -> node.waits().announce(one.message())));
    }

    // --- starts and crashes

    /** The incarnation ends. Its entities are left to find that out, as their actors are. */
    void die() {
        life++;
        unannounced.clear();
        settled = CompletableFuture.allOf();
        driver = null;
        clock.forgetAlarms();
        inbound.removeIf(this::isLostWithMemory);
        stepping = false;
        nudging = false;
        runs.abandonAll();
        lingering = false;
        whenUp.clear();
        lastStep = null;
        incarnation.end();
        incarnation = newIncarnation();
    }

    /** The incarnation ends on a node that lives on, with the mailboxes of its entities. */
    void dieAlone() {
        var step = lastStep;
        var pending = CompletableFuture.allOf(settled, incarnation.settled().toCompletableFuture());
        die();
        settled = pending;
        if (step != null && context.chance.leavesStepBehind()) {
            deliver(step.request().noun(), step.request().id(), step);
        }
    }

    // Commands from the shard's own runs and effects mean nothing to the next incarnation. Commands from other shards
    // may still
    // be in transit.
    private boolean isLostWithMemory(ShardCommand command) {
        if (early.remove(command) || recovered.contains(command)) {
            return true;
        }
        return switch (command) {
            // Only the messages caused by a direct create, which is durable, can be in transit.
            case ShardCommand.Caused(var messages) ->
                context.join(context.store.message(
                                        messages.getFirst().source(),
                                        messages.getFirst().id()))
                                .isEmpty()
                        || context.chance.next(2) == 0;
            case ShardCommand.Deliver _, ShardCommand.Acknowledged _, ShardCommand.Matched _ ->
                context.chance.next(2) == 0;
            default -> true;
        };
    }

    void recover(long epoch, Duration ahead) {
        horizon = clock.shows(context.now()).plus(ahead);
        lookAhead(ahead);
        // The snapshot contains all caused messages. No command is in transit for longer than two incarnations.
        recovered.clear();
        inbound.stream().filter(ShardCommand.Caused.class::isInstance).forEach(recovered::add);
        var snapshot =
                context.join(context.store.shard(number, ShardMachine.reach(clock.shows(context.now()), horizon)));
        if (context.chance.runMemory() < Long.MAX_VALUE) {
            // As if the shard had a long backlog ahead of these runs.
            snapshot = snapshot.withRuns(
                    List.of(),
                    Stream.concat(
                                    snapshot.active().stream().map(one -> ListedRun.of(one.run())),
                                    snapshot.listed().stream())
                            .toList());
        }
        memory = new RunMemory(context.chance.runMemory(), Long.MAX_VALUE);
        incarnation.reserved().recover(snapshot);
        searches = new WaitSearches(snapshot.waiting());
        var machine = new ShardMachine(
                settings,
                context.model,
                snapshot,
                context.chance::jitter,
                context.stamps,
                context.guard,
                memory,
                Integer.MAX_VALUE);
        machine.nameRuns(context.outside::named);
        machine.startWith(context.knownPauses(), context.rates);
        if (node.isPaused()) {
            machine.pause();
        }
        driver = new ShardDriver(machine, snapshot, epoch, moment(), this);
        if (context.chance.joinsWrites()) {
            driver.join(context.jointLog(number), incarnation, alive(this::tellEarly), alive(this::task));
        }
        driver.flush();
        step();
        whenUp.forEach(this::task);
        whenUp.clear();
    }

    // Reads the next timers when the horizon is reached.
    private void lookAhead(Duration ahead) {
        clock.at(horizon, () -> {
            var from = horizon;
            horizon = horizon.plus(ahead);
            lookAhead(ahead);
            context.join(context.store.outlines(number, from, horizon)).forEach(this::timer);
        });
    }

    /** Queues an action, which is skipped if the shard dies first. */
    void task(Runnable action) {
        context.task(alive(action));
    }

    /** Wraps an action so that it runs only during the current incarnation. */
    Runnable alive(Runnable action) {
        int now = life;
        return () -> {
            if (life == now) {
                action.run();
            }
        };
    }

    /** Wraps a consumer so that it accepts answers only during the current incarnation. */
    <T> Consumer<T> alive(Consumer<T> taker) {
        int now = life;
        return answer -> {
            if (life == now) {
                taker.accept(answer);
            }
        };
    }

    // --- commands

    void tell(ShardCommand command) {
        inbound.add(command);
        step();
    }

    private void tellEarly(ShardCommand command) {
        early.add(command);
        tell(command);
    }

    /** Handles a command at once, as if the clock showed another time. */
    void handleAt(ShardCommand command, Instant time) {
        driver().handle(command, time);
        proceed();
    }

    private void step() {
        if (driver != null && !stepping && !inbound.isEmpty()) {
            stepping = true;
            task(this::takeBatch);
        }
    }

    private void takeBatch() {
        stepping = false;
        int size = Math.clamp(context.chance.batch(inbound.size()), 1, inbound.size());
        var now = moment();
        driver().follow(context.knownPauses(), context.rates, now);
        driver().setPaused(node.isPaused(), now);
        for (int i = 0; i < size; i++) {
            var command = inbound.remove();
            early.remove(command);
            if (command instanceof ShardCommand.Acknowledged) {
                nudgeLater();
            }
            searches.admit(command, now).forEach(admitted -> driver().handle(admitted, now));
        }
        proceed();
        if (driver().machine().needsNudge()) {
            nudgeLater();
        }
        step();
    }

    private void proceed() {
        if (!context.chance.lingers()) {
            driver().flush();
        } else if (driver().proceed() && !lingering) {
            lingering = true;
            context.timers.at(context.now().plus(LINGER), alive(() -> {
                lingering = false;
                driver().flush();
            }));
        }
    }

    @Override
    public void write(ShardRecord record) {
        context.delayed(alive(() -> {
            try {
                context.write(record);
            } catch (KontorException e) {
                incarnation.refused(e);
                driver().refused(e);
                return;
            }
            context.delayed(alive(() -> {
                joinedRecord(record);
                driver().written();
            }));
        }));
    }

    @Override
    public void storing(Effect.Search search) {
        searches.begun(search.waiting(), search.until());
    }

    @Override
    public void joinedRecord(ShardRecord record) {
        incarnation.written(record);
        record.entities().forEach(this::announce);
    }

    @Override
    public void lacksRoom(KontorException full) {
        incarnation.refused(full);
    }

    @Override
    public void release(Out decisions) {
        decisions.effects().forEach(this::carryOut);
        if (driver().machine().needsNudge()) {
            nudgeLater();
        }
    }

    @Override
    public void retryLater() {
        context.timers.at(context.now().plus(NUDGE), alive(() -> driver().retry()));
    }

    @Override
    public void unanswered(Object waiter) {
        // Submissions without an answer are presented again when the shard has recovered.
    }

    @Override
    public void stop() {
        throw new Crash(new Point(Point.Kind.BEFORE_WRITE, number, "a record that was refused", context.now()), false);
    }

    private void nudgeLater() {
        if (!nudging) {
            nudging = true;
            context.timers.at(context.now().plus(NUDGE), alive(() -> {
                nudging = false;
                tell(new ShardCommand.Nudge());
            }));
        }
    }

    // --- effects

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Start(var ticket, var token) -> runs.start(ticket, token);
            case Effect.Recorded(var run, var token) -> runs.recorded(run, token);
            case Effect.Replied(var run, var step, var outcome) -> runs.replied(run, step, outcome);
            case Effect.RequestCancel(var run) -> runs.cancel(run);
            case Effect.RequestStop(var run) -> runs.stop(run);
            case Effect.Abandon(var run, var token) -> runs.abandon(run, token);
            case Effect.Apply(var reservation, var next) ->
                decided(reservation.entity(), new EntityInput.Commit(reservation.transaction(), next));
            case Effect.Unreserve(var reservation) -> {
                incarnation.reserved().remove(reservation);
                decided(reservation.entity(), new EntityInput.Unreserve(reservation.transaction()));
            }
            case Effect.Remind(var entity) -> decided(entity, new EntityInput.StillReserved());
            case Effect.Synced synced -> incarnation.synced(synced);
            case Effect.Submitted(var waiter, var results) -> ((Submission) waiter).answer(results.getFirst());
            case Effect.Operated(Submission refused, var _, var _) ->
                context.timers.at(context.now().plus(NUDGE), () -> node.present(refused));
            case Effect.Operated(var waiter, var state, var refused) -> ((Operated) waiter).answer(state, refused);
            case Effect.Post(var to, var envelopes) -> node.send(to, new ShardCommand.Deliver(number, envelopes));
            case Effect.Acknowledge(var to, var taken) -> node.send(to, new ShardCommand.Acknowledged(number, taken));
            case Effect.Timer(var due) -> timer(due);
            case Effect.TickTimer tick -> setAlarm(new ShardCommand.TickDue(tick.rule()), tick.at());
            case Effect.GateTimer(var at) -> setAlarm(new ShardCommand.GatesDue(), at);
            case Effect.TicksMissed _ -> {
                // A virtual node has neither a log nor metrics.
            }
            case Effect.Load(var run) -> load(run);
            case Effect.LoadNow(var run) -> load(run);
            case Effect.ReadPage page -> query(() -> queries.page(page));
            case Effect.FindTick find -> query(() -> queries.tick(find));
            case Effect.FindWaits find -> query(() -> queries.waits(find));
            case Effect.Search(var waiting, var until) -> {
                searches.begun(waiting, until);
                search(waiting);
            }
            case Effect.Announce(var message) -> {
                unannounced.add(message);
                task(() -> node.waits().announce(unannounced.remove()));
            }
        }
    }

    private void search(Store.Waiting wait) {
        var search = alive(() -> task(() -> {
            boolean fails = context.chance.searchFails();
            if (fails && !searches.givesUp(wait)) {
                context.timers.at(context.now().plusSeconds(1), alive(() -> search(wait)));
                return;
            }
            // Ahead of the commands that have arrived meanwhile, as in an actor.
            searches.ended(wait, fails ? Optional.empty() : node.waits().search(wait), context.now())
                    .reversed()
                    .forEach(inbound::addFirst);
            step();
        }));
        var time = context.chance.searchTime();
        if (time.isZero()) {
            search.run();
        } else {
            context.timers.at(context.now().plus(time), search);
        }
    }

    private void decided(EntityVersion entity, EntityInput decision) {
        var noun = context.model.noun(entity.noun());
        if (noun != null) {
            context.delayed(alive(() -> task(() -> deliver(noun, entity.id(), decision))));
        }
    }

    private void load(String run) {
        query(() -> context.chance.readFails()
                ? CompletableFuture.completedStage(new ShardCommand.NotLoaded(run, false))
                : queries.load(run));
    }

    /** Sets a timer, unless it is beyond the horizon and will be read from the store later. */
    private void timer(Due due) {
        if (!due.at().isAfter(horizon)) {
            var wait = due.message() instanceof Message message && due.at().isBefore(context.now())
                    ? context.outside.readTime(message)
                    : Duration.ZERO;
            clock.at(wait.isZero() ? due.at() : context.now().plus(wait), () -> tell(new ShardCommand.Woken(due)));
        }
    }

    // A schedule has one timer, and so have the gates: a later one replaces it.
    private void setAlarm(ShardCommand command, Instant at) {
        alarms.put(command, at);
        clock.at(at, () -> {
            if (alarms.remove(command, at)) {
                tell(command);
            }
        });
    }

    private void query(Supplier<CompletionStage<ShardCommand>> query) {
        task(() -> {
            var answer = context.join(query.get());
            context.delayed(alive(() -> task(() -> tell(answer))));
        });
    }
}
