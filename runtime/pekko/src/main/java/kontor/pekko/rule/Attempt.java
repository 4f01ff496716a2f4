package kontor.pekko.rule;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.AttemptTimeout;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.entities.EntityCalls;
import org.jspecify.annotations.Nullable;

/**
 * What the thread of a rule's body and its {@link RuleBehavior} can see of each other. Only the behaviour writes the orders, and only the
 * thread writes its activity. Each writes before it reads the other's, so an effect either sees that its attempt is over, or is waited for.
 */
public final class Attempt {
    private final String run;
    private final long token;
    private final @Nullable Duration timeout;
    private final Map<Integer, CompletableFuture<Outcome>> replies = new HashMap<>();
    private @Nullable CompletableFuture<Void> recording;
    private volatile Orders orders = new Orders(Course.GO_ON, null);
    private volatile Activity activity = new Activity(0, null);

    /** What the body is to do at its next step. An attempt only moves down this list. */
    public enum Course {
        GO_ON,
        /** It is cancelled with undo: it begins no new effect, but continues until it has registered its compensations. */
        WIND_DOWN,
        CANCEL,
        /** The behaviour has ended the attempt, and ignores what the body reports. */
        OVER
    }

    /** The course, and the timeout that has passed while the attempt finishes its step. */
    private record Orders(Course course, @Nullable AttemptTimeout expired) {}

    /** The number of steps that the body has begun, and the last work that it has given to others. */
    private record Activity(int steps, @Nullable Work work) {}

    /** Work that can outlast its attempt. */
    sealed interface Work {
        record Request(EntityCalls.Call call) implements Work {}

        /** A call of a connector, or with a {@code body} a step of own code. */
        record Call(CompletableFuture<Void> ended, @Nullable BodyThread body) implements Work {}
    }

    Attempt(Ticket ticket, long token, @Nullable Duration timeout) {
        this.run = ticket.run().id();
        this.token = token;
        this.timeout = timeout;
    }

    String run() {
        return run;
    }

    long token() {
        return token;
    }

    /** Returns the timeout of its rule, if that has one. */
    @Nullable
    Duration timeout() {
        return timeout;
    }

    // --- written by the behaviour

    void order(Course course) {
        var given = orders;
        if (course.compareTo(given.course) > 0) {
            orders = new Orders(course, given.expired);
        }
    }

    void expire(AttemptTimeout passed) {
        orders = new Orders(orders.course, passed);
    }

    Course course() {
        return orders.course;
    }

    boolean isOver() {
        return course() == Course.OVER;
    }

    @Nullable
    AttemptTimeout expired() {
        return orders.expired;
    }

    // --- written by the thread

    void beginStep() {
        var before = activity;
        activity = new Activity(before.steps + 1, before.work);
    }

    void begin(Work work) {
        activity = new Activity(activity.steps, work);
    }

    int steps() {
        return activity.steps;
    }

    @Nullable
    Work work() {
        return activity.work;
    }

    // --- the answers that the thread waits for

    synchronized CompletableFuture<Void> record() {
        recording = new CompletableFuture<>();
        return recording;
    }

    synchronized void recorded() {
        if (recording != null) {
            recording.complete(null);
        }
    }

    synchronized CompletableFuture<Outcome> reply(int step) {
        return replies.computeIfAbsent(step, _ -> new CompletableFuture<>());
    }
}
