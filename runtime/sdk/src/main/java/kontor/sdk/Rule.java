package kontor.sdk;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Body;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Lambdas.PriorityFunction;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.spi.Zones;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Schedule;
import kontor.sdk.words.Source;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A rule of a business. Create it with {@link Do#on} or {@link Do#every} and assign it to a field: the field's path is
 * the rule's name ({@code AcmeAnalytics.Lifecycle.signup}).
 */
public abstract sealed class Rule {
    private Retry retry = Retry.DEFAULT;
    private @Nullable Duration timeout;
    private final Map<Guarantee, Boolean> choices = new EnumMap<>(Guarantee.class);

    private Rule() {}

    /** A behaviour that every rule has in {@linkplain KontorEdition edition 2}, and that it must ask for in edition 1. */
    public enum Guarantee {
        /** The messages about one subject are handled in order by all rules of the business, also through retries. */
        SUBJECT_ORDER,
        /** A write that would overwrite a change which the run has not read is computed again, or else refused (KON-2420). */
        NO_LOST_UPDATES,
        /** {@link Do#now} is the present after a queue, a pause or a retry. */
        CURRENT_TIME,
        /** An event that the predicate of a wait rejects stays available to later waits. */
        KEEP_REJECTED_EVENTS,
        /** The completed branches of {@code all} and {@code first} are compensated together with their parent. */
        UNDO_BRANCHES,
        /** {@code all} and {@code first} return only when the branches that they have stopped have compensated. */
        AWAIT_STOPPED_BRANCHES,
        /** If the branches of a {@code first} wait for events that have already arrived, the earliest event wins. */
        EARLIEST_EVENT_WINS,
        /** {@code each} throws after its last row if a row has failed or was refused (KON-5150). */
        EACH_THROWS,
        /** A schedule's next tick starts while its previous run only sleeps or waits for events. */
        TICKS_WHILE_WAITING,
        /** A release is refused if it adds a primitive field without a default or a migration to a noun that the rule uses. */
        NO_INVENTED_ZEROS
    }

    /** Returns the guarantees that the author has turned on or off for this rule. */
    @ApiStatus.Internal
    public final Map<Guarantee, Boolean> choices() {
        return Collections.unmodifiableMap(choices);
    }

    void choose(boolean isOn, Guarantee... guarantees) {
        for (var guarantee : guarantees) {
            choices.put(guarantee, isOn);
        }
    }

    /** Returns the retry policy. */
    public final Retry retry() {
        return retry;
    }

    /** Returns the time for which one attempt may execute, not counting sleeps, or null if there is no limit. */
    public final @Nullable Duration timeout() {
        return timeout;
    }

    void setRetry(Retry value) {
        retry = value;
    }

    void setTimeout(Duration value) {
        timeout = value;
    }

    /** A rule that reacts to messages. */
    public static final class On<P> extends Rule {
        private final Source<P> source;
        private final Answer<P, ? extends @Nullable Object> body;
        private final boolean answers;
        private final Object lambda;
        private @Nullable Test<P> when;
        private @Nullable Test<P> restriction;
        private boolean parallel;
        private boolean inOrder;
        private final FlowOptions<P> flow = new FlowOptions<>();
        private @Nullable Body<List<P>> batchBody;

        private On(Source<P> source, Answer<P, ? extends @Nullable Object> body, boolean answers, Object lambda) {
            this.source = source;
            this.body = body;
            this.answers = answers;
            this.lambda = lambda;
        }

        // NullAway does not see that the answer's type is nullable.
        @SuppressWarnings("NullAway")
        static <P> On<P> listening(Source<P> source, Body<P> body) {
            return new On<P>(
                    source,
                    payload -> {
                        body.run(payload);
                        return null;
                    },
                    false,
                    body);
        }

        static <P> On<P> batching(Source<P> source, Body<List<P>> body) {
            var single = listening(source, payload -> body.run(List.of(payload)));
            var rule = new On<>(source, single.body, false, body);
            rule.batchBody = body;
            return rule;
        }

        static <P> On<P> acting(Source<P> source, Body<P> body) {
            var rule = listening(source, body);
            return new On<>(source, rule.body, true, body);
        }

        static <P, R> On<P> answering(Source<P> source, Answer<P, R> body) {
            return new On<>(source, body, true, body);
        }

        /** Sets the retry policy; the default is {@link Retry#DEFAULT}. */
        public On<P> retry(Retry retry) {
            setRetry(retry);
            return this;
        }

        /** Fails an attempt that executes for longer than the limit. Sleeps do not count. */
        public On<P> timeout(Duration limit) {
            setTimeout(limit);
            return this;
        }

        /** Gives the rule these guarantees, whatever the edition of its business. */
        public On<P> with(Guarantee... guarantees) {
            choose(true, guarantees);
            return this;
        }

        /** Turns these guarantees off for the rule, and ends the warnings about their absence. */
        public On<P> without(Guarantee... guarantees) {
            choose(false, guarantees);
            return this;
        }

        /** Runs the rule only for payloads that pass the test. Other messages start no run at all. */
        public On<P> when(Test<P> test) {
            this.when = test;
            return this;
        }

        /** Adds a test that {@link #when(Test)} does not replace, for a library that creates a rule and hands it to its caller. */
        public On<P> restrictedTo(Test<P> test) {
            this.restriction = both(restriction, test);
            return this;
        }

        private static <P> @Nullable Test<P> both(@Nullable Test<P> first, @Nullable Test<P> second) {
            if (first == null || second == null) {
                return first == null ? second : first;
            }
            return payload -> first.test(payload) && second.test(payload);
        }

        /** Lets runs for the same subject overlap. By default they take turns. */
        public On<P> parallel() {
            this.parallel = true;
            this.inOrder = false;
            flow.setExclusive(null);
            return this;
        }

        /**
         * Makes runs for the same subject take turns, which is the default. In edition 1, a run that waits for a retry lets the
         * others pass.
         */
        public On<P> serial() {
            this.parallel = false;
            this.inOrder = false;
            flow.setExclusive(null);
            return this;
        }

        /**
         * Makes runs for the same subject take turns, and lets a run that waits for a retry keep its turn. The data
         * that the run has read then stays current until the run ends, provided that only this rule changes it.
         *
         * <p>The other runs wait, and the pauses between attempts are at most half an hour. A run that sleeps, or waits
         * for a message, gives up its turn.
         */
        public On<P> inOrder() {
            this.parallel = false;
            this.inOrder = true;
            flow.setExclusive(null);
            return this;
        }

        /**
         * Lets a run keep its subject's turn until it has ended: while it sleeps, waits or is retried, and across
         * restarts. The other runs wait in order and hold no thread.
         */
        public On<P> exclusive() {
            serial().flow.setExclusive(new FlowOptions.Exclusive<>(null));
            return this;
        }

        /** Like {@link #exclusive()}, with one turn for each key across the whole cluster. */
        public On<P> exclusive(KeyFunction<P> key) {
            serial().flow.setExclusive(new FlowOptions.Exclusive<>(key));
            return this;
        }

        /** Like {@link #exclusive()}, with one turn for all rules that give this name. For another key than the subject, add {@link #exclusive(KeyFunction)}. */
        public On<P> exclusiveWith(String name) {
            flow.setTurnGroup(name);
            return flow.exclusive() == null ? exclusive() : this;
        }

        /**
         * Lets an event join the open run of its subject, which receives it with {@code next} or {@code select}. An event that no open run receives starts
         * a run, once the previous one has ended. The rule is {@link #exclusive()}.
         */
        public On<P> joiningOpenRun() {
            flow.joinOpenRun();
            return flow.exclusive() == null ? exclusive() : this;
        }

        /**
         * Lets an event or a trigger cancel the open runs that this rule has for the same subject, also those that are still queued. They stop their tasks,
         * branches and commands, and compensate. Call it again for further events.
         */
        public On<P> cancelOn(Awaitable<?> event) {
            flow.cancelOn(event);
            return this;
        }

        /**
         * Limits the number of runs that execute at the same time, across the whole cluster. A run that sleeps, waits
         * or pauses does not count.
         */
        public On<P> concurrency(int runs) {
            flow.add(new FlowOptions.Concurrency<>(runs, null));
            return this;
        }

        /** Like {@link #concurrency(int)}, with a separate limit for each key. */
        public On<P> concurrency(int runs, KeyFunction<P> key) {
            flow.add(new FlowOptions.Concurrency<>(runs, key));
            return this;
        }

        /**
         * Limits the number of attempts that start within any period of the rate, across the whole cluster. The others
         * wait.
         */
        public On<P> throttle(Rate rate) {
            flow.add(new FlowOptions.Throttle<>(rate, null));
            return this;
        }

        /** Like {@link #throttle(Rate)}, with a separate limit for each key. */
        public On<P> throttle(Rate rate, KeyFunction<P> key) {
            flow.add(new FlowOptions.Throttle<>(rate, key));
            return this;
        }

        /**
         * Runs the rule only for a subject's last message, once no further message has arrived for the {@code quiet}
         * period.
         */
        public On<P> debounce(Duration quiet) {
            flow.add(new FlowOptions.Debounce<>(quiet, null, null));
            return this;
        }

        /** Like {@link #debounce(Duration)}, by key instead of by subject. */
        public On<P> debounce(Duration quiet, KeyFunction<P> key) {
            flow.add(new FlowOptions.Debounce<>(quiet, null, key));
            return this;
        }

        /**
         * Debounces by subject, with a maximum delay: if messages keep arriving, the newest runs {@code atMost} after
         * the first.
         */
        public On<P> debounce(Duration quiet, Duration atMost) {
            flow.add(new FlowOptions.Debounce<>(quiet, atMost, null));
            return this;
        }

        /** Like {@link #debounce(Duration, Duration)}, by key instead of by subject. */
        public On<P> debounce(Duration quiet, Duration atMost, KeyFunction<P> key) {
            flow.add(new FlowOptions.Debounce<>(quiet, atMost, key));
            return this;
        }

        /**
         * Sets the batch size for {@link Do#onBatch}. A run takes {@code size} messages, or as many as have arrived
         * {@code atMost} after the first.
         */
        public On<P> batch(int size, Duration atMost) {
            flow.add(new FlowOptions.Batch<>(size, atMost, null));
            return this;
        }

        /** Like {@link #batch(int, Duration)}, with a separate batch for each key. */
        public On<P> batch(int size, Duration atMost, KeyFunction<P> key) {
            flow.add(new FlowOptions.Batch<>(size, atMost, key));
            return this;
        }

        /**
         * Orders the runs that wait for a concurrency limit or a throttle: higher priorities go first. The default is
         * 0.
         */
        public On<P> priority(PriorityFunction<P> priority) {
            flow.setPriority(priority);
            return this;
        }

        /**
         * Gives all runs of this rule one priority, relative to the other rules that share its limits
         * ({@link #shared}).
         */
        public On<P> priority(int priority) {
            flow.setPriority(_ -> priority);
            return this;
        }

        /**
         * Makes all rules that give this name count against the same concurrency limits and throttles. Each of these
         * rules must declare the same limits.
         */
        public On<P> shared(String name) {
            flow.setGroup(name);
            return this;
        }

        public FlowOptions<P> flow() {
            return flow;
        }

        /** Returns the body of a rule that takes batches, or null for any other rule. */
        public @Nullable Body<List<P>> batchBody() {
            return batchBody;
        }

        public Source<P> source() {
            return source;
        }

        public Answer<P, ? extends @Nullable Object> body() {
            return body;
        }

        /** Returns whether this is the one rule that carries out a command or an action. */
        public boolean answers() {
            return answers;
        }

        public @Nullable Test<P> when() {
            return both(restriction, when);
        }

        public boolean isParallel() {
            return parallel;
        }

        /** Returns whether a run that waits for a retry keeps its turn. */
        public boolean isInOrder() {
            return inOrder;
        }

        /** Returns the author's own lambda, whose class holds the rule's code. */
        public Object lambda() {
            return lambda;
        }
    }

    /** A rule that runs at the ticks of a schedule. */
    public static final class Every extends Rule {
        private final Schedule schedule;
        private final Task body;
        private ZoneId zone;
        private Missed missed = Missed.LATEST;
        private boolean overlap;
        private final FlowOptions<Object> flow = new FlowOptions<>();

        Every(Schedule schedule, Task body) {
            this.schedule = schedule;
            this.body = body;
            this.zone = schedule.zone();
        }

        /** Sets the retry policy; the default is {@link Retry#DEFAULT}. */
        public Every retry(Retry retry) {
            setRetry(retry);
            return this;
        }

        /** Fails an attempt that executes for longer than the limit. Sleeps do not count. */
        public Every timeout(Duration limit) {
            setTimeout(limit);
            return this;
        }

        /** Gives the rule these guarantees, whatever the edition of its business. */
        public Every with(Guarantee... guarantees) {
            choose(true, guarantees);
            return this;
        }

        /** Turns these guarantees off for the rule, and ends the warnings about their absence. */
        public Every without(Guarantee... guarantees) {
            choose(false, guarantees);
            return this;
        }

        /** Sets the schedule's time zone; the default is UTC. */
        public Every zone(String id) {
            this.zone = Zones.of(id);
            return this;
        }

        /** Sets the policy for ticks that were missed while no node was up; the default is {@link Missed#LATEST}. */
        public Every missed(Missed missed) {
            this.missed = missed;
            return this;
        }

        /**
         * Lets a tick start while the run of an earlier tick is still executing. By default the tick waits for that
         * run.
         */
        public Every overlap() {
            this.overlap = true;
            return this;
        }

        /**
         * Limits the number of runs that execute at the same time, across the whole cluster. Each row of an
         * {@code each} is a run.
         */
        public Every concurrency(int runs) {
            flow.add(new FlowOptions.Concurrency<>(runs, null));
            return this;
        }

        /**
         * Limits the number of attempts that start within any period of the rate. Each row of an {@code each} counts.
         */
        public Every throttle(Rate rate) {
            flow.add(new FlowOptions.Throttle<>(rate, null));
            return this;
        }

        /**
         * Gives all runs of this rule one priority, relative to the other rules that share its limits
         * ({@link #shared}).
         */
        public Every priority(int priority) {
            flow.setPriority(_ -> priority);
            return this;
        }

        /** Makes all rules that give this name count against the same concurrency limits and throttles. */
        public Every shared(String name) {
            flow.setGroup(name);
            return this;
        }

        public FlowOptions<Object> flow() {
            return flow;
        }

        public Schedule schedule() {
            return schedule;
        }

        public Task body() {
            return body;
        }

        public ZoneId zone() {
            return zone;
        }

        public Missed missed() {
            return missed;
        }

        public boolean overlaps() {
            return overlap;
        }
    }
}
