package kontor.ingress.routes.live;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.kernel.where.ChangeTopics;

/** One read that is evaluated again after each change, for all its readers. It keeps only the newest result, to which a slow reader skips. */
final class LiveQuery {
    /** Two evaluations are at least this far apart, and at least twice as far as the first one took. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Notices of changes can be lost, so a query is also evaluated after one to two times this. */
    private static final Duration REFRESH = Duration.ofSeconds(20);

    /** The interval for a query under {@code since} or {@code until}. */
    private static final Duration TIMED_REFRESH = Duration.ofSeconds(2);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final LiveRead read;
    private final Evaluation evaluation;
    private final BiFunction<Set<String>, Supplier<Reply>, Reply> betweenTransactions;
    private final Budget budget;
    private final TopicIndex.Listening listening;
    private final Set<Runnable> readers = ConcurrentHashMap.newKeySet();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicBoolean isOutdated = new AtomicBoolean(true);
    private final Thread thread = Thread.ofVirtual().name("live-query").unstarted(this::run);
    private volatile Result result = new Result(0, Reply.empty(200));

    /** The last evaluation that found the store unavailable. A stream of one query is told only if it has no result. */
    private volatile Result outage = result;

    /** How long the last read took, without its waiting. */
    private volatile long readNanos;

    private volatile boolean isClosed;

    /** The response of the evaluation with this number. */
    record Result(long number, Reply reply) {
        int status() {
            return reply.status();
        }

        byte[] body() {
            return ((Reply.Content.Buffered) reply.content()).bytes();
        }
    }

    LiveQuery(
            LiveRead read,
            Evaluation evaluation,
            BiFunction<Set<String>, Supplier<Reply>, Reply> betweenTransactions,
            Budget budget,
            TopicIndex topics) {
        this.listening = topics.new Listening(this::outdate);
        this.read = read;
        this.evaluation = evaluation;
        this.betweenTransactions = betweenTransactions;
        this.budget = budget;
    }

    LiveRead read() {
        return read;
    }

    Result result() {
        return result;
    }

    /** Returns the response of an evaluation after the one with this number, if there has been one. */
    Optional<Reply> replyAfter(long number) {
        return Stream.of(result, outage)
                .filter(one -> one.number() > number)
                .map(Result::reply)
                .findFirst();
    }

    /** Returns the response of the last evaluation, even if it found the store unavailable. */
    Result latest() {
        var found = result;
        return outage.number() > found.number() ? outage : found;
    }

    void start() {
        thread.start();
    }

    /** Adds a reader, which is woken after each evaluation. Returns the number of the last one that is too old for it. */
    long add(Runnable reader) {
        readers.add(reader);
        if (!isOutdated.get()) {
            return begun.get() - 1;
        }
        long last = begun.get();
        // That evaluation may have begun since the test.
        outdate();
        return last;
    }

    /** Removes a reader. Returns whether it was the last, which ends the query. */
    boolean remove(Runnable reader) {
        readers.remove(reader);
        isClosed = readers.isEmpty();
        LockSupport.unpark(thread);
        return isClosed;
    }

    /** Asks for an evaluation. Never blocks. */
    void outdate() {
        if (!isOutdated.getAndSet(true)) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        // The queries that began together should not all refresh together.
        var refresh = REFRESH.plusMillis(Math.floorMod(read.key().hashCode(), REFRESH.toMillis()));
        try {
            while (!isClosed) {
                var pause = evaluate();
                park(pause, () -> false);
                park(read.dependsOnTime() ? TIMED_REFRESH : refresh, isOutdated::get);
            }
        } finally {
            listening.retain(Set.of());
            budget.release(result.body().length);
        }
    }

    private void park(Duration longest, BooleanSupplier isOver) {
        long end = System.nanoTime() + longest.toNanos();
        for (long left = longest.toNanos();
                left > 0 && !isClosed && !isOver.getAsBoolean();
                left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Returns the pause before the next evaluation. */
    private Duration evaluate() {
        // In this order, so that add never takes the previous evaluation for a current one.
        long number = begun.incrementAndGet();
        isOutdated.set(false);
        var next = new Result(number, reply());
        // The readers keep their streams while the store is unavailable.
        if (next.status() == 503) {
            isOutdated.set(true);
            outage = next;
            readers.forEach(Runnable::run);
            return AFTER_FAILURE;
        }
        publish(next);
        return Duration.ofNanos(Math.max(PAUSE.toNanos(), 2 * readNanos));
    }

    private Reply reply() {
        try {
            Supplier<Reply> inTurn = () -> budget.inTurn(this::timed);
            return read.isOneEntity() ? inTurn.get() : betweenTransactions.apply(read.nouns(), inTurn);
        } catch (RuntimeException e) {
            return Problems.of(e);
        } catch (Error e) {
            // Requests wait for this thread.
            return Problems.of(new IllegalStateException(e));
        }
    }

    private Reply timed() {
        long began = System.nanoTime();
        var reply = isClosed ? result.reply() : watched();
        readNanos = System.nanoTime() - began;
        return reply;
    }

    private Reply watched() {
        var needed = new HashSet<Integer>();
        Evaluation.Watch watch = topics -> {
            needed.addAll(topics);
            listening.add(topics);
        };
        try {
            watch.add(Set.of(ChangeTopics.EVERYTHING));
            watch.add(read.topics());
            return evaluation.read(watch);
        } finally {
            listening.retain(needed);
        }
    }

    private void publish(Result next) {
        var before = result;
        if (next.status() == before.status() && Arrays.equals(next.body(), before.body())) {
            result = new Result(next.number(), before.reply());
        } else if (budget.exchange(before.body().length, next.body().length)) {
            result = next;
        } else {
            var refusal = new Result(next.number(), Problems.of(budget.outOfMemory()));
            budget.release(before.body().length - refusal.body().length);
            result = refusal;
        }
        readers.forEach(Runnable::run);
    }
}
