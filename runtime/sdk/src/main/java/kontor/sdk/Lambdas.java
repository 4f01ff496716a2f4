package kontor.sdk;

import java.io.Serializable;
import java.sql.Connection;
import kontor.sdk.words.Heartbeat;
import org.jspecify.annotations.Nullable;

/**
 * The functional interfaces that rules are written with. Bodies may throw any exception. Bodies and tests are
 * serializable only so that the runtime can find the class that holds a lambda's code, and fingerprint that code.
 */
public final class Lambdas {
    private Lambdas() {}

    /** A body that takes a payload. */
    @FunctionalInterface
    public interface Body<P> extends Serializable {
        void run(P payload) throws Exception;
    }

    /** A body that takes a payload and returns an answer. */
    @FunctionalInterface
    public interface Answer<P, R extends @Nullable Object> extends Serializable {
        R run(P payload) throws Exception;
    }

    /** A body without a parameter. */
    @FunctionalInterface
    public interface Task extends Serializable {
        void run() throws Exception;
    }

    /** A body without a parameter that returns a result. */
    @FunctionalInterface
    public interface Computation<R extends @Nullable Object> extends Serializable {
        R run() throws Exception;
    }

    /** The body of a long step with a result. It gets the step's idempotency key, and reports its progress. */
    @FunctionalInterface
    public interface LongStepBody<T extends @Nullable Object> extends Serializable {
        T run(String key, Heartbeat.Progress progress) throws Throwable;
    }

    /** The body of a long step without a result. */
    @FunctionalInterface
    public interface LongStepTask extends Serializable {
        void run(String key, Heartbeat.Progress progress) throws Throwable;
    }

    /** The body of a step with a result. It gets the step's idempotency key, and may block. */
    @FunctionalInterface
    public interface StepBody<T extends @Nullable Object> extends Serializable {
        T run(String key) throws Throwable;
    }

    /** The body of a step without a result. It gets the step's idempotency key, and may block. */
    @FunctionalInterface
    public interface StepTask extends Serializable {
        void run(String key) throws Throwable;
    }

    /** The body of a transaction or a query with a result. */
    @FunctionalInterface
    public interface SqlBody<T extends @Nullable Object> extends Serializable {
        T run(Connection connection) throws Exception;
    }

    /** The body of a transaction without a result. */
    @FunctionalInterface
    public interface SqlTask extends Serializable {
        void run(Connection connection) throws Exception;
    }

    /** Opens a client or a pool. It may do whatever the body of a step may. */
    @FunctionalInterface
    public interface Opener<T> {
        T open() throws Exception;
    }

    /**
     * Computes a payload's key for flow control: a string, a number, an enum constant or a record. Null is the empty
     * key. The function must be pure.
     */
    @FunctionalInterface
    public interface KeyFunction<P> {
        @Nullable
        Object of(P payload);
    }

    /** Computes a payload's priority; higher values go first. The function must be pure. */
    @FunctionalInterface
    public interface PriorityFunction<P> {
        int of(P payload);
    }

    /** A predicate on a payload. It must be pure, because it may be evaluated at any time and more than once. */
    @FunctionalInterface
    public interface Test<P> extends Serializable {
        boolean test(P payload);
    }
}
