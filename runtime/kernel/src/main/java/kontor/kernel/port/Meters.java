package kontor.kernel.port;

import java.time.Duration;
import kontor.kernel.run.RunState;

/**
 * The sink for a node's metrics. It is called on hot paths and from any thread, so an implementation must neither block
 * nor throw. Names come from the model and the code, which keeps their cardinality low.
 */
public interface Meters {
    /** Counts nothing. */
    Meters NONE = new Meters() {};

    /** Returns the sink for the spans of individual messages and runs. */
    default Spans spans() {
        return Spans.NONE;
    }

    /** A message was accepted; types that no vocabulary declares are the node's own. */
    default void accepted(String type) {}

    /** A run has ended. {@code took} counts from the acceptance of its message, and includes sleeps and waits. */
    default void ended(String rule, RunState state, Duration took) {}

    /** An attempt of a run has failed, and the run will be retried. */
    default void retried(String rule) {}

    /** A rule's tick was skipped, because the run of an earlier tick is still open. */
    default void skipped(String rule) {}

    /** This many ticks of a rule have passed during an outage, and will not run. */
    default void missed(String rule, int ticks) {}

    /** The number of a rule's runs that wait at a gate has changed by this amount. */
    default void queued(String rule, long change) {}

    /** A step has begun that is executed rather than replayed. */
    default void began(String kind) {}

    /**
     * A call to a connector has returned or failed. A step of a business's own code counts as one, with its kind and its
     * name. A rule may compute that name, so an implementation must bound the operations.
     */
    default void called(String connector, String operation, Called outcome, long nanos) {}

    /** A transaction of a rule has been committed, or else refused. */
    default void transacted(String rule, boolean committed) {}

    /** A transaction has waited this long for an entity that others had reserved. */
    default void waitedForEntity(Duration time) {}

    /** A data source of {@code api.sql} is set up. */
    default void pooled(String source, Connections connections) {}

    /** The connections of a data source. */
    interface Connections {
        int active();

        int idle();

        /** The number of steps that wait for a connection. */
        int waiting();
    }

    /** An entity's event is durable. */
    default void written(String noun) {}

    /** A shard's record with this many events is durable. */
    default void recorded(int events) {}

    /** The store has made a batch of writes durable. */
    default void committed(long nanos) {}

    /** The store has completed a read. */
    default void read(long nanos) {}

    /** The outcome of a call to a connector. */
    enum Called {
        /** The call returned a result. */
        DONE,
        /** The call was refused permanently, and the rule's code sees the refusal. */
        REFUSED,
        /** The call failed, and the run is retried. */
        FAILED;

        /** Returns the label in metrics. */
        public String word() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }
}
