package kontor.sdk;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Body;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Lambdas.PriorityFunction;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.words.Schedule;
import kontor.sdk.words.Source;
import org.jspecify.annotations.Nullable;

/**
 * A rule of a business, made by {@code on} or {@code every} and kept in a field: its name is the field's path
 * ({@code AcmeAnalytics.Lifecycle.signup}).
 */
public abstract sealed class Rule {
    private Retry retry = Retry.DEFAULT;
    private @Nullable Duration timeout;

    private Rule() {}

    /** How failing runs are tried again. */
    public final Retry retry() {
        return retry;
    }

    /** How long a run may be at work (not asleep) in one try, or null when there is no limit. */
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

        // NullAway does not see that this answer's type may be null.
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

        /** Tries failing runs again like this. */
        public On<P> retry(Retry retry) {
            setRetry(retry);
            return this;
        }

        /** Fails a try that is at work for longer than this. */
        public On<P> timeout(Duration limit) {
            setTimeout(limit);
            return this;
        }

        /** Runs only for payloads that pass; the others start no run at all. */
        public On<P> when(Test<P> test) {
            this.when = test;
            return this;
        }

        /** Lets runs for the same subject overlap; by default they take turns. */
        public On<P> parallel() {
            this.parallel = true;
            this.inOrder = false;
            flow.setExclusive(null);
            return this;
        }

        /** Runs for the same subject take turns: the default. One that is tried again lets the others pass. */
        public On<P> serial() {
            this.parallel = false;
            this.inOrder = false;
            flow.setExclusive(null);
            return this;
        }

        /**
         * Runs for the same subject take turns, and one that fails and is tried again keeps its turn: what it has read stays
         * true until it has ended, as far as only this rule changes it. The others wait; the pauses between its attempts are
         * at most half an hour. A run that sleeps, or waits for a message, gives up its turn.
         */
        public On<P> inOrder() {
            this.parallel = false;
            this.inOrder = true;
            flow.setExclusive(null);
            return this;
        }

        /**
         * A run keeps its subject's turn until it has ended: also while it sleeps, waits or is retried, and over restarts. The
         * others wait in order, and hold no thread.
         */
        public On<P> exclusive() {
            serial().flow.setExclusive(new FlowOptions.Exclusive<>(null));
            return this;
        }

        /** The same with turns by a key of the payload, in the whole cluster. */
        public On<P> exclusive(KeyFunction<P> key) {
            serial().flow.setExclusive(new FlowOptions.Exclusive<>(key));
            return this;
        }

        /** At most so many runs execute at a time in the whole cluster. One that sleeps, waits or pauses does not count. */
        public On<P> concurrency(int runs) {
            flow.add(new FlowOptions.Concurrency<>(runs, null));
            return this;
        }

        /** At most so many runs with the same key execute at a time. */
        public On<P> concurrency(int runs, KeyFunction<P> key) {
            flow.add(new FlowOptions.Concurrency<>(runs, key));
            return this;
        }

        /** At most so many attempts start within any period of this length, in the whole cluster. The others wait. */
        public On<P> throttle(Rate rate) {
            flow.add(new FlowOptions.Throttle<>(rate, null));
            return this;
        }

        /** The same for each key. */
        public On<P> throttle(Rate rate, KeyFunction<P> key) {
            flow.add(new FlowOptions.Throttle<>(rate, key));
            return this;
        }

        /** Of the messages about one subject only the last one runs, once no other has come for this long. */
        public On<P> debounce(Duration quiet) {
            flow.add(new FlowOptions.Debounce<>(quiet, null, null));
            return this;
        }

        /** The same for the messages with one key. */
        public On<P> debounce(Duration quiet, KeyFunction<P> key) {
            flow.add(new FlowOptions.Debounce<>(quiet, null, key));
            return this;
        }

        /** Debounces by subject; while messages keep coming, the newest runs {@code atMost} after the first. */
        public On<P> debounce(Duration quiet, Duration atMost) {
            flow.add(new FlowOptions.Debounce<>(quiet, atMost, null));
            return this;
        }

        /** The same for the messages with one key. */
        public On<P> debounce(Duration quiet, Duration atMost, KeyFunction<P> key) {
            flow.add(new FlowOptions.Debounce<>(quiet, atMost, key));
            return this;
        }

        /** For {@link Do#onBatch}: one run takes {@code size} messages, or those that have come {@code atMost} after the first. */
        public On<P> batch(int size, Duration atMost) {
            flow.add(new FlowOptions.Batch<>(size, atMost, null));
            return this;
        }

        /** The same with a batch for each key. */
        public On<P> batch(int size, Duration atMost, KeyFunction<P> key) {
            flow.add(new FlowOptions.Batch<>(size, atMost, key));
            return this;
        }

        /** Where runs wait for a concurrency limit or a throttle, those with a higher priority go first; 0 by default. */
        public On<P> priority(PriorityFunction<P> priority) {
            flow.setPriority(priority);
            return this;
        }

        /** One priority for all runs, against those of the other rules that are {@link #shared} with this one. */
        public On<P> priority(int priority) {
            flow.setPriority(_ -> priority);
            return this;
        }

        /** All rules that give this name count against the same concurrency limits and throttles; each must state them alike. */
        public On<P> shared(String name) {
            flow.setGroup(name);
            return this;
        }

        public FlowOptions<P> flow() {
            return flow;
        }

        /** The body of a rule that takes batches; null for any other. */
        public @Nullable Body<List<P>> batchBody() {
            return batchBody;
        }

        public Source<P> source() {
            return source;
        }

        public Answer<P, ? extends @Nullable Object> body() {
            return body;
        }

        /** Whether this is the one rule that carries out a command or action. */
        public boolean answers() {
            return answers;
        }

        public @Nullable Test<P> when() {
            return when;
        }

        public boolean isParallel() {
            return parallel;
        }

        /** Whether a run that is tried again keeps its turn. */
        public boolean isInOrder() {
            return inOrder;
        }

        /** The author's own lambda, whose class holds the rule's code. */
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

        /** Tries failing runs again like this. */
        public Every retry(Retry retry) {
            setRetry(retry);
            return this;
        }

        /** Fails a try that is at work for longer than this. */
        public Every timeout(Duration limit) {
            setTimeout(limit);
            return this;
        }

        /** Reads the schedule in this time zone; UTC by default. */
        public Every zone(String id) {
            this.zone = CalendarPeriod.zone(id);
            return this;
        }

        /** What to do about ticks that passed while no node was up; {@link Missed#LATEST} by default. */
        public Every missed(Missed missed) {
            this.missed = missed;
            return this;
        }

        /** Lets a tick start while the run of an earlier one is still at work; by default it waits for it. */
        public Every overlap() {
            this.overlap = true;
            return this;
        }

        /** At most so many runs execute at a time in the whole cluster; each row of an {@code each} is a run. */
        public Every concurrency(int runs) {
            flow.add(new FlowOptions.Concurrency<>(runs, null));
            return this;
        }

        /** At most so many attempts start within any period of this length; each row of an {@code each} counts. */
        public Every throttle(Rate rate) {
            flow.add(new FlowOptions.Throttle<>(rate, null));
            return this;
        }

        /** The priority of its runs against those of the other rules that are {@link #shared} with this one. */
        public Every priority(int priority) {
            flow.setPriority(_ -> priority);
            return this;
        }

        /** All rules that give this name count against the same concurrency limits and throttles. */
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
