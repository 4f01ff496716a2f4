package kontor.kernel.run.step;

import kontor.kernel.message.Ids;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.spi.Backoff;

/** Spaces out the tries of a step that wants a unique value or an entity while other transactions have reserved it, or whose requests are stale. */
final class Contention {
    private static final Backoff PAUSES = Backoff.ofMillis(2, 250);

    /** After this many tries, which take about as long as an entity may take to answer, the run gives up its thread for a while. */
    private static final int MAX_TRIES = 80;

    private Contention() {}

    static void pause(RunHost host, Steps steps, int tries) {
        if (tries >= MAX_TRIES) {
            steps.journal()
                    .finish(
                            new RunHost.End.Unreachable(
                                    "an entity or a unique value stays reserved for other transactions, or requests keep reaching the entity too late"));
        }
        // Two runs that made way for each other must not return together.
        var least = PAUSES.pause(tries);
        host.pause(least.plusNanos(Ids.shard(steps.runId() + "." + tries, (int) least.toNanos())));
        steps.journal().checkpoint();
    }
}
