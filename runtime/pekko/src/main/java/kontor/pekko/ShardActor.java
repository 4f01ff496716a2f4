package kontor.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardDriver;
import kontor.kernel.shard.ShardMachine;
import kontor.kernel.shard.ShardQueries;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotOffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * A shard's front as a persistent actor: it routes commands to its {@link ShardDriver}, and carries out what that decides. (A
 * classic actor, because the typed one does one write a command and drops past its stash.)
 */
final class ShardActor extends AbstractPersistentActor {
    private static final Logger LOG = LoggerFactory.getLogger(ShardActor.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    /** Nudges, which come every second, after which a front looks whether it still has its shard. */
    private static final int QUIET = 10;

    private final int shard;
    private final long epoch;
    private final Parts parts;
    private final Instant born;
    private final ActorRef self = getSelf();
    private final FrontRuns runs;
    private final Map<Object, Cancellable> patience = new IdentityHashMap<>();
    private ShardSnapshot snapshot;
    private ShardDriver driver;
    private ActorRef scheduler;

    // Nudges since the last write.
    private int quiet;
    private CompletableFuture<Boolean> asked = CompletableFuture.completedFuture(true);

    /** Try to write again. */
    private record WriteAgain() {}

    /** The front is gone; whether what was asked of it happened, only the store knows. */
    record ShardStopped() {}

    @SuppressWarnings("NullAway") // driver and scheduler are there once recovery has completed, before any command.
    private ShardActor(int shard, long epoch, Parts parts) {
        this.shard = shard;
        this.epoch = epoch;
        this.parts = parts;
        this.born = parts.clock().instant();
        this.snapshot = ShardSnapshot.empty(shard);
        this.runs = new FrontRuns(parts, command -> self.tell(command, ActorRef.noSender()));
    }

    /** A front that writes under an epoch. */
    static Props props(int shard, long epoch, Parts parts) {
        return Props.create(ShardActor.class, () -> new ShardActor(shard, epoch, parts));
    }

    @Override
    public String persistenceId() {
        return "front|" + shard;
    }

    @Override
    public String journalPluginId() {
        return "kontor.journal";
    }

    @Override
    public String snapshotPluginId() {
        return "kontor.snapshots";
    }

    // --- recovery

    @Override
    public Receive createReceiveRecover() {
        return receiveBuilder()
                .match(SnapshotOffer.class, offer -> snapshot = (ShardSnapshot) offer.snapshot())
                .match(RecoveryCompleted.class, _ -> recovered())
                .matchAny(_ -> {
                    // Records older than the rows tell nothing that the rows do not.
                })
                .build();
    }

    private void recovered() {
        var settings = parts.settings();
        var limits = new ShardMachine.Settings(
                shard, settings.shards(), settings.maxRuns(), settings.pageSize(), settings.pagesInFlight());
        var machine = new ShardMachine(
                limits,
                parts.model(),
                snapshot,
                () -> ThreadLocalRandom.current().nextDouble(),
                parts.stamps());
        // The snapshot was read after this, as far as the horizon then: no timer lies between it and later reads.
        scheduler = getContext().actorOf(Scheduler.props(shard, parts, born.plus(settings.horizon())), "scheduler");
        driver = new ShardDriver(machine, snapshot, epoch, now(), new DriverHost());
        snapshot = ShardSnapshot.empty(shard);
        driver.flush();
        MessageMatcher.frontUp(parts, parts.status().up(shard));
    }

    private Instant now() {
        return parts.clock().instant();
    }

    // --- commands

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(ShardCommand.class, this::handle)
                .match(Routed.Command.class, routed -> handle(routed.command()))
                .match(Routed.Submit.class, this::submit)
                .match(Routed.Watch.class, this::watch)
                .match(
                        Routed.Operate.class,
                        asked -> handle(new ShardCommand.OperateRun(
                                asked.run(), asked.operation(), asked.by(), asked.replyTo())))
                .match(Routed.Ping.class, ShardActor::answer)
                .match(Effect.class, this::carryOut)
                .match(WriteAgain.class, _ -> driver.retry())
                .match(Routed.Stop.class, _ -> {
                    runs.close();
                    driver.stop();
                })
                .build();
    }

    private static void answer(Routed.Ping ping) {
        if (ping.replyTo() != null) {
            ping.replyTo().tell(true);
        }
    }

    private void submit(Routed.Submit submit) {
        var waits = submit.patience().isPositive();
        if (waits) {
            limit(submit.replyTo(), submit.patience());
        }
        handle(new ShardCommand.Submit(submit.messages(), waits, submit.stamp(), submit.replyTo()));
    }

    private void watch(Routed.Watch watch) {
        limit(watch.replyTo(), watch.patience());
        handle(new ShardCommand.Watch(watch.run(), watch.replyTo()));
    }

    private void limit(Object waiter, Duration wait) {
        patience.put(waiter, later(wait, new ShardCommand.StopWaiting(waiter)));
    }

    /** Tells this actor something after a pause; from any thread. */
    private Cancellable later(Duration pause, Object message) {
        return parts.system()
                .scheduler()
                .scheduleOnce(
                        pause,
                        () -> self.tell(message, ActorRef.noSender()),
                        parts.system().executionContext());
    }

    private void handle(ShardCommand command) {
        var now = now();
        if (driver.deploy(parts.model(), now)) {
            // Other nodes may have written waits and messages under names that this one did not know yet.
            MessageMatcher.frontUp(parts, false);
        }
        driver.handle(command, now);
        driver.flush();
        if (command instanceof ShardCommand.Nudge) {
            var machine = driver.machine();
            parts.status().stands(shard, machine.liveRuns(), machine.outgoing(), machine.backlog());
            if (parts.settings().clustered()) {
                checkOwner();
            }
        }
    }

    // Another node may have claimed the shard and be gone again: a front that has nothing to write would never learn
    // that what it knows is old. So it asks now and then; with the next nudge the store knows the answer.
    private void checkOwner() {
        if (!parts.store().owns(shard, epoch)) {
            driver.abort();
        } else if (!driver.isWriting() && asked.isDone() && ++quiet >= QUIET) {
            quiet = 0;
            asked = parts.store().stillOwns(shard, epoch).toCompletableFuture();
        }
    }

    // --- writing

    private final class DriverHost implements ShardDriver.Host {
        @Override
        public void write(ShardRecord record) {
            quiet = 0;
            persistAsync(record, _ -> {
                parts.status().record(record.events());
                driver.written();
            });
        }

        @Override
        public void release(Out decisions) {
            RunTraces.over(decisions.over(), parts);
            decisions.effects().forEach(ShardActor.this::carryOut);
        }

        @Override
        public void retryLater() {
            later(PAUSE, new WriteAgain());
        }

        @Override
        public void unanswered(Object waiter) {
            reply(waiter, new ShardStopped());
        }

        @Override
        public void stop() {
            runs.close();
            // Behind the commands in the mailbox, so that their callers are told.
            self.tell(PoisonPill.getInstance(), ActorRef.noSender());
        }
    }

    @Override
    public void onPersistRejected(Throwable cause, Object event, long seqNr) {
        if (!driver.isFull()) {
            LOG.warn("{}; record {} of shard {} is refused", cause.getMessage(), seqNr, shard);
        }
        driver.refused(cause);
    }

    @Override
    public void postStop() {
        if (driver != null) {
            driver.abort();
        }
        parts.status().down(shard);
        runs.close();
    }

    // --- effects

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Start(var ticket, var token) -> runs.start(ticket, token);
            case Effect.Recorded(var run, var token) -> runs.recorded(run, token);
            case Effect.Replied(var run, var step, var outcome) -> runs.replied(run, step, outcome);
            case Effect.RequestCancel(var run) -> runs.cancel(run);
            case Effect.Abandon(var run, var token) -> runs.forget(run, token);
            case Effect.Submitted submitted -> reply(submitted.waiter(), submitted);
            case Effect.Operated operated -> reply(operated.waiter(), operated);
            case Effect.Post(var to, var envelopes) ->
                FrameBatches.ofEnvelopes(envelopes).forEach(some -> route(to, new ShardCommand.Deliver(shard, some)));
            case Effect.Acknowledge(var to, var taken) -> route(to, new ShardCommand.Acknowledged(shard, taken));
            case Effect.Timer(var due) -> scheduler.tell(due, getSelf());
            case Effect.TickTimer tick -> scheduler.tell(tick, getSelf());
            case Effect.Load(var run) -> load(run);
            case Effect.ReadPage page -> read(page);
            case Effect.FindTick find -> query(find, queries().tick(find));
            case Effect.Search(var wait) -> MessageMatcher.search(parts, wait);
            case Effect.Announce(var message) -> {
                parts.status().accepted(message.type());
                RunTraces.accepted(message, parts);
                parts.live().ring();
                MessageMatcher.announce(parts, message);
            }
        }
    }

    private void reply(Object waiter, Object answer) {
        var timer = patience.remove(waiter);
        if (timer != null) {
            timer.cancel();
        }
        tell(waiter, answer);
    }

    @SuppressWarnings("unchecked")
    static void tell(Object waiter, Object answer) {
        ((org.apache.pekko.actor.typed.ActorRef<Object>) waiter).tell(answer);
    }

    private void route(int to, ShardCommand command) {
        parts.region().tell(new Routed.Command(to, command));
    }

    private ShardQueries queries() {
        return new ShardQueries(parts.model(), parts.store());
    }

    private void load(String run) {
        queries().load(run).whenComplete((loaded, failure) -> {
            if (failure != null) {
                try (var _ = MDC.putCloseable("run", run)) {
                    LOG.warn("run {} could not be read; it is looked for again", run, failure);
                }
            }
            self.tell(failure == null ? loaded : new ShardCommand.NotLoaded(run, false), ActorRef.noSender());
        });
    }

    private void read(Effect.ReadPage page) {
        // During a deployment a column may be half filled.
        if (!parts.models().ready().isDone()) {
            later(PAUSE, page);
            return;
        }
        try {
            query(page, queries().page(page));
        } catch (KontorException e) {
            LOG.error("{}: {}", e.code(), e.getMessage());
            later(Duration.ofMinutes(1), page);
        }
    }

    private void query(Effect effect, CompletionStage<ShardCommand> answer) {
        answer.whenComplete((command, failure) -> {
            if (failure == null) {
                self.tell(command, ActorRef.noSender());
            } else {
                LOG.warn(
                        "shard {}: the store did not answer {}; it is asked again",
                        shard,
                        effect.getClass().getSimpleName(),
                        failure);
                later(Duration.ofSeconds(1), effect);
            }
        });
    }
}
