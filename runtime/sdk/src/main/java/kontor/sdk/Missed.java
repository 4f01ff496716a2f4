package kontor.sdk;

/** The policy of an {@code every} rule for ticks that were missed while no node was up. */
public enum Missed {
    /** Runs only the latest missed tick. */
    LATEST,
    /** Runs every missed tick, oldest first. */
    ALL,
    /** Skips all missed ticks. */
    NONE
}
