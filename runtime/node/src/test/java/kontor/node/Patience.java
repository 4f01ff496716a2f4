package kontor.node;

import java.time.Duration;

/**
 * Deadlines that only end a hang. They say nothing about speed, so they are far beyond what a busy machine needs.
 * {@code -Dkontor.patience=SECONDS} shortens or extends them.
 */
public final class Patience {
    /** For an answer, or for something to happen in a node. */
    public static final Duration USUAL = Duration.ofSeconds(Long.getLong("kontor.patience", 180));

    /** For a process, or for a whole load. */
    public static final Duration LONG = USUAL.multipliedBy(10);

    private Patience() {}
}
