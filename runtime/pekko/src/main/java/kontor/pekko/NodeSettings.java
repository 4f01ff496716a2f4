package kontor.pekko;

import java.time.Duration;

/**
 * How a node runs.
 *
 * @param shards the number of shards, fixed for a store's life
 * @param maxRuns the number of runs in memory per shard above which messages from outside are refused
 * @param pageSize the number of rows in a page of an {@code each}
 * @param pagesInFlight the maximum number of pages in flight for one {@code each}
 * @param horizon how far ahead timers are held in memory; later ones stay in the store
 * @param idle how long an entity without messages stays in memory
 * @param patience the timeout for an entity's answer
 * @param clustered whether other nodes have some of the shards
 * @param maxWaiting the number of waiting runs of one rule and subject at which that subject is refused
 */
public record NodeSettings(
        int shards,
        int maxRuns,
        int pageSize,
        int pagesInFlight,
        Duration horizon,
        Duration idle,
        Duration patience,
        boolean clustered,
        int maxWaiting) {
    /** The defaults, which suit most nodes. */
    public static final NodeSettings DEFAULT = new NodeSettings(
            128, 5_000, 100, 4, Duration.ofHours(1), Duration.ofMinutes(2), Duration.ofSeconds(30), false, 100_000);

    /** Settings under which {@code maxRuns} also limits the waiting runs of a subject. */
    public NodeSettings(
            int shards,
            int maxRuns,
            int pageSize,
            int pagesInFlight,
            Duration horizon,
            Duration idle,
            Duration patience,
            boolean clustered) {
        this(shards, maxRuns, pageSize, pagesInFlight, horizon, idle, patience, clustered, maxRuns);
    }
}
