package kontor.kernel.shard.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.schedule.Cron;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import kontor.kernel.shard.children.EachSteps;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import kontor.sdk.KontorException;
import kontor.sdk.Missed;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The schedules whose rules' names hash to a shard. Each rule's last tick is stored forever, so that a tick runs
 * exactly once across restarts and long outages.
 */
public final class Ticks {
    /** The maximum number of ticks that begin at once, if they may overlap. */
    private static final int MAX_AT_ONCE = 1_000;
    /** The pause before further missed ticks begin. */
    private static final Duration CATCH_UP_PAUSE = Duration.ofSeconds(1);

    /** A tick that is later than this was missed: the process was stalled, or the clock jumped. */
    private static final Duration LATE = Duration.ofMinutes(1);

    /** Replaces {@link #LATE} for a tick whose successor is also due. */
    private static final Duration OVERTAKEN = Duration.ofSeconds(5);

    private final ShardContext context;
    private final Inbox inbox;
    private final PendingReads reads;
    private final EachSteps each;
    private final Map<String, Schedule> schedules = new TreeMap<>();
    /** Stored schedules whose rules the model does not have. */
    private final Map<String, ScheduleState> unloaded = new TreeMap<>();

    private final Map<Effect.FindTick, ShardCommand.Backfill> backfills = new HashMap<>();

    private boolean recovered;
    private long lookups;

    private static final class Schedule {
        /** The rule's first name. */
        final String rule;

        Listens.Ticks ticks;

        @Nullable
        Instant last;

        boolean paused;

        @Nullable
        String open;

        @Nullable
        Instant waiting;

        /** How many ticks were skipped because of the open run. */
        int skipped;

        /** The times as they are stored, null when they are not known. */
        @Nullable
        String stored;

        /** The time of its timer. */
        Instant next = Instant.MAX;

        /** The clock's time when the timer was set. */
        Instant planned = Instant.MIN;

        /** The lookup of whether a tick has already run, while it is under way. */
        Effect.@Nullable FindTick lookup;

        Schedule(String rule, Listens.Ticks ticks) {
            this.rule = rule;
            this.ticks = ticks;
        }

        /** The last tick only moves forward, as in the store. */
        void reach(Instant tick) {
            last = last == null || last.isBefore(tick) ? tick : last;
        }

        /** Returns the tick that waits for the open run, unless the given one is later. */
        Instant waitingOr(Instant tick) {
            return waiting != null && waiting.isAfter(tick) ? waiting : tick;
        }

        /** Returns the first tick after the last one, if it is due. */
        Optional<Instant> owed(Instant now) {
            return last == null ? Optional.empty() : ticks.cron().next(last).filter(tick -> !tick.isAfter(now));
        }
    }

    public Ticks(ShardContext context, Inbox inbox, PendingReads reads, EachSteps each, ShardSnapshot snapshot) {
        this.reads = reads;
        this.each = each;
        this.context = context;
        this.inbox = inbox;
        snapshot.schedules().forEach(state -> unloaded.put(state.rule(), state));
        wanted().forEach(this::load);
    }

    private Map<String, Listens.Ticks> wanted() {
        var wanted = new TreeMap<String, Listens.Ticks>();
        for (var rule : context.model().rules()) {
            var name = context.model().firstNameOf(rule.name());
            if (rule.listens() instanceof Listens.Ticks ticks && Ids.shard(name, context.shards()) == context.shard()) {
                wanted.put(name, ticks);
            }
        }
        return wanted;
    }

    private Schedule load(String rule, Listens.Ticks ticks) {
        var schedule = new Schedule(rule, ticks);
        var state = unloaded.remove(rule);
        if (state != null) {
            schedule.last = state.lastTick().equals(Instant.MIN) ? null : state.lastTick();
            schedule.paused = state.paused();
            schedule.open = state.open();
            schedule.stored = state.times();
        }
        schedules.put(rule, schedule);
        return schedule;
    }

    /** Switches to another release. A schedule with unchanged times is not affected. */
    public void deploy(Instant now, Out out) {
        var wanted = wanted();
        for (var state : states()) {
            var ticks = wanted.get(state.rule());
            if (ticks == null || !ticks.cron().text().equals(state.times())) {
                schedules.remove(state.rule());
                unloaded.put(state.rule(), state);
            }
        }
        wanted.forEach((rule, ticks) -> {
            var same = schedules.get(rule);
            if (same == null) {
                resume(load(rule, ticks), now, out);
            } else {
                same.ticks = ticks;
            }
        });
        retire(out);
    }

    public List<ScheduleState> states() {
        return schedules.values().stream()
                .map(one -> new ScheduleState(
                        one.rule,
                        one.last == null ? Instant.MIN : one.last,
                        one.paused,
                        one.open,
                        one.ticks.cron().text()))
                .toList();
    }

    /** Runs the ticks that were missed while the shard was down or paused, and sets the timers. */
    public void recover(Instant now, Out out) {
        recovered = true;
        retire(out);
        schedules.values().forEach(schedule -> resume(schedule, now, out));
    }

    // A rule that comes back later has missed nothing in between.
    private void retire(Out out) {
        unloaded.replaceAll((rule, state) -> {
            if (!"".equals(state.times())) {
                out.event(new ShardEvent.Scheduled(rule, "", null));
            }
            return new ScheduleState(rule, state.lastTick(), state.paused(), state.open(), "");
        });
    }

    private void resume(Schedule schedule, Instant now, Out out) {
        var times = schedule.ticks.cron().text();
        if (schedule.last == null) {
            begin(schedule, now, out);
        } else if (context.pauses().isNodePaused()) {
            return;
        } else if (schedule.stored == null || schedule.stored.equals(times)) {
            missed(schedule, now, out);
            if (schedule.stored == null) {
                out.event(new ShardEvent.Scheduled(schedule.rule, times, null));
                schedule.stored = times;
            }
        } else {
            change(schedule, schedule.stored, now, out);
        }
        timer(schedule, now, out);
        out.boundary();
    }

    /** Ticks count from now on. */
    private static void begin(Schedule schedule, Instant now, Out out) {
        schedule.reach(now);
        schedule.stored = schedule.ticks.cron().text();
        out.event(new ShardEvent.Scheduled(schedule.rule, schedule.stored, now));
    }

    // Only a time that is in both the old and the new schedule can have been missed.
    private void change(Schedule schedule, String stored, Instant now, Out out) {
        var since = schedule.last;
        var before = Cron.read(stored);
        begin(schedule, now, out);
        if (since != null && before.isPresent() && !schedule.paused && schedule.ticks.missed() != Missed.NONE) {
            schedule.ticks.cron().last(since, now, before.get()).ifPresent(tick -> tick(schedule, tick, now, out));
        }
    }

    private void missed(Schedule schedule, Instant now, Out out) {
        if (schedule.paused || schedule.last == null) {
            return;
        }
        var cron = schedule.ticks.cron();
        switch (schedule.ticks.missed()) {
            case LATEST -> {
                var last = schedule.last;
                cron.last(last, now).ifPresent(tick -> {
                    reportMissed(schedule, last, tick, out);
                    tick(schedule, tick, now, out);
                });
            }
            case ALL -> catchUp(schedule, Moment.of(now), out);
            case NONE ->
                cron.last(schedule.last, now).ifPresent(tick -> {
                    schedule.last = tick;
                    out.event(new ShardEvent.Ticked(schedule.rule, tick, null));
                });
        }
    }

    private static void reportMissed(Schedule schedule, Instant last, Instant latest, Out out) {
        // A tick that waits for the open run is reported as skipped.
        var after = schedule.waitingOr(last);
        var cron = schedule.ticks.cron();
        int count = cron.between(after, latest, Effect.TicksMissed.MOST + 1).size() - 1;
        if (count > 0) {
            out.effect(new Effect.TicksMissed(schedule.rule, cron.next(after).orElseThrow(), latest, count));
        }
    }

    private static void timer(Schedule schedule, Instant now, Out out) {
        schedule.planned = now;
        if (schedule.ticks.missed() == Missed.ALL
                && schedule.ticks.overlap()
                && !schedule.paused
                && schedule.owed(now).isPresent()) {
            out.effect(new Effect.TickTimer(schedule.rule, now.plus(CATCH_UP_PAUSE)));
            return;
        }
        schedule.ticks.cron().next(now).ifPresent(tick -> {
            schedule.next = tick;
            out.effect(new Effect.TickTimer(schedule.rule, tick));
        });
    }

    /** Sets timers again after the clock went back. */
    public void nudge(Instant now, Out out) {
        for (var schedule : schedules.values()) {
            if (now.isBefore(schedule.planned)) {
                timer(schedule, now, out);
            }
        }
    }

    /** Handles the timer of a rule's tick. */
    public void due(String rule, Instant now, Out out) {
        var schedule = schedules.get(rule);
        if (schedule == null || schedule.last == null || context.pauses().isNodePaused()) {
            return;
        }
        if (!schedule.paused) {
            var last = schedule.last;
            if (!schedule.next.isAfter(last) && !schedule.next.isAfter(now) && schedule.planned.isBefore(last)) {
                // The clock went back, or was ahead and skipped this tick: only the store can tell which.
                schedule.lookup = new Effect.FindTick(rule, schedule.next, ++lookups);
                out.effect(schedule.lookup);
            }
            runOwed(schedule, last, now, out);
        }
        timer(schedule, now, out);
    }

    private void runOwed(Schedule schedule, Instant last, Instant now, Out out) {
        var after = schedule.waitingOr(last);
        var cron = schedule.ticks.cron();
        var owed = cron.between(after, now, (int) OVERTAKEN.toSeconds() + 1);
        var tolerance = owed.size() > 1 ? OVERTAKEN : LATE;
        var late = cron.next(after)
                .filter(first -> first.plus(tolerance).isBefore(now))
                .isPresent();
        if (late || schedule.ticks.missed() == Missed.ALL) {
            missed(schedule, now, out);
        } else {
            owed.forEach(tick -> tick(schedule, tick, now, out));
        }
    }

    /** Runs a rule for one of its past times, once the store has shown that this has had no run. The schedule's own state stays as it is. */
    public void backfill(ShardCommand.Backfill asked, Instant now, Out out) {
        var schedule = schedules.get(asked.rule());
        var refusal = schedule == null ? Inbox.noSchedule(asked.rule()) : refusalOf(schedule, asked.tick(), now);
        if (refusal != null) {
            out.effect(Effect.Operated.refusal(asked.waiter(), refusal));
        } else {
            var lookup = new Effect.FindTick(asked.rule(), asked.tick(), ++lookups);
            backfills.put(lookup, asked);
            out.effect(lookup);
        }
    }

    private static @Nullable KontorException refusalOf(Schedule schedule, Instant tick, Instant now) {
        var cron = schedule.ticks.cron();
        var next = cron.next(tick.minusNanos(1)).orElse(null);
        String problem = null;
        if (!tick.equals(next)) {
            problem = "is no time of the schedule '" + cron.text() + "'; the next one is " + next;
        } else if (tick.isAfter(schedule.paused ? now : Objects.requireNonNullElse(schedule.last, Instant.MIN))) {
            problem = "is a time that the schedule has not passed yet, and will run by itself";
        }
        return problem == null ? null : new KontorException(Code.INVALID_PARAMETER, "at=" + tick + " " + problem);
    }

    public void found(Effect.FindTick asked, boolean found, Instant now, Out out) {
        if (backfills.remove(asked) instanceof ShardCommand.Backfill backfill) {
            inbox.backfill(backfill, found, now, out);
        }
        var schedule = schedules.get(asked.rule());
        if (schedule != null && asked.equals(schedule.lookup)) {
            schedule.lookup = null;
            if (!found && !schedule.paused) {
                tick(schedule, asked.tick(), now, out);
            }
        }
    }

    /** Runs the missed ticks, oldest first: one after the other, or many at once if they may overlap. */
    private void catchUp(Schedule schedule, Moment now, Out out) {
        int max = schedule.ticks.overlap() ? MAX_AT_ONCE : schedule.open == null ? 1 : 0;
        if (max == 0) {
            lookAtOpenRun(schedule, out);
        }
        for (int i = 0; i < max; i++) {
            var tick = schedule.owed(now.date());
            if (tick.isEmpty()) {
                return;
            }
            run(schedule, tick.get(), now, out);
        }
    }

    private void tick(Schedule schedule, Instant tick, Instant now, Out out) {
        if (schedule.open == null || schedule.ticks.overlap()) {
            run(schedule, tick, Moment.of(now), out);
            return;
        }
        var waiting = schedule.waiting;
        if (waiting != null && waiting.isBefore(tick)) {
            schedule.reach(waiting);
            out.event(new ShardEvent.Skipped(schedule.rule, waiting, ++schedule.skipped));
        }
        schedule.waiting = tick;
        lookAtOpenRun(schedule, out);
    }

    /** Reads the run that holds up a tick, if the rule lets the tick pass a run that only waits. */
    private void lookAtOpenRun(Schedule schedule, Out out) {
        if (schedule.open != null && passesWaitingRun(schedule)) {
            reads.request(schedule.open, out);
        }
    }

    private boolean passesWaitingRun(Schedule schedule) {
        return context.model().rule(schedule.rule) instanceof RuleModel rule
                && rule.has(Guarantee.TICKS_WHILE_WAITING)
                && (schedule.waiting != null
                        || (schedule.ticks.missed() == Missed.ALL
                                && schedule.owed(context.now()).isPresent()));
    }

    /** Notes that a run, or its rows or branches, may have begun to wait. */
    public void mayRest(String run, Out out) {
        for (var schedule : schedules.values()) {
            if (run.equals(schedule.open)) {
                lookAtOpenRun(schedule, out);
            }
        }
    }

    /** Starts the tick that waits for a run which has been read, if that only sleeps or waits for events. */
    public void loaded(ShardSnapshot.ActiveRun active, Moment now, Out out) {
        var run = active.run();
        if (run.source().equals(Message.SCHEDULES)
                && schedules.get(context.model().firstNameOf(run.rule())) instanceof Schedule schedule
                && run.id().equals(schedule.open)
                && passesWaitingRun(schedule)
                && rests(active, now.clock())) {
            release(schedule, now, out);
        }
    }

    private boolean rests(ShardSnapshot.ActiveRun active, Instant now) {
        var run = active.run();
        if (run.wakeAt() != null && !run.wakeAt().isAfter(now)) {
            return false;
        }
        return run.state() == RunState.SLEEPING
                || (run.phase() == RunPhase.WAITING
                        && active.steps().stream()
                                .anyMatch(step -> step.outcome() == null
                                        && (StepKind.NEXT.is(step) || each.onlyWaits(run.id(), step.index()))));
    }

    private void run(Schedule schedule, Instant tick, Moment now, Out out) {
        var run = inbox.tick(schedule.rule, tick, now, out);
        schedule.reach(tick);
        if (schedule.lookup != null && schedule.lookup.tick().equals(tick)) {
            schedule.lookup = null;
        }
        schedule.open = run.id();
        schedule.skipped = 0;
        out.event(new ShardEvent.Ticked(schedule.rule, tick, run.id()));
    }

    /** Starts the tick that waited for a run to end. */
    public void ended(RunRecord run, Moment now, Out out) {
        var rule = context.model().firstNameOf(run.rule());
        unloaded.computeIfPresent(
                rule,
                (_, state) -> run.id().equals(state.open())
                        ? new ScheduleState(rule, state.lastTick(), state.paused(), null, state.times())
                        : state);
        var schedule = schedules.get(rule);
        if (schedule == null || !run.id().equals(schedule.open)) {
            return;
        }
        release(schedule, now, out);
    }

    private void release(Schedule schedule, Moment now, Out out) {
        schedule.open = null;
        var waiting = schedule.waiting;
        schedule.waiting = null;
        // If the run ends during recovery or a pause of the node, recover() finds the ticks that are due.
        if (schedule.paused || !recovered || context.pauses().isNodePaused()) {
            return;
        }
        if (waiting != null) {
            run(schedule, waiting, now, out);
        } else if (schedule.ticks.missed() == Missed.ALL && !schedule.ticks.overlap()) {
            catchUp(schedule, now, out);
        }
    }

    public void pause(String rule, ScheduleChange change, Object waiter, Instant now, Out out) {
        var schedule = schedules.get(rule);
        var paused = change.paused();
        if (schedule == null) {
            out.effect(Effect.Operated.refusal(waiter, Inbox.noSchedule(rule)));
            return;
        }
        if (schedule.paused != paused) {
            schedule.paused = paused;
            out.event(new ShardEvent.Paused(rule, paused, change));
            if (!paused) {
                // Ticks that fell into the pause are not caught up.
                begin(schedule, now, out);
                timer(schedule, now, out);
            }
        }
        out.effect(Effect.Operated.done(waiter));
    }
}
