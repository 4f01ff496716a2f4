package kontor.kernel.shard.core;

import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import kontor.kernel.rate.Buckets;
import kontor.sdk.Rate;

/** Spaces out the runs of resumed rules, for all shards of a node. Safe for all threads. */
public final class ResumeRates {
    private final Buckets buckets = new Buckets();
    private final DoubleSupplier share;
    private final LongSupplier nanos;

    /** The {@code share} is the node's fraction of all shards, and so of each rate. */
    public ResumeRates(DoubleSupplier share, LongSupplier nanos) {
        this.share = share;
        this.nanos = nanos;
    }

    synchronized boolean take(String rule, int perSecond) {
        double own = perSecond * Math.max(0.001, share.getAsDouble());
        long burst = (long) Math.ceil(own);
        return buckets.take(
                        rule, new Rate(burst, Duration.ofMillis(Math.round(1_000 * burst / own))), nanos.getAsLong())
                .allowed();
    }
}
