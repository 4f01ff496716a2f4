package kontor.pekko;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.pekko.cluster.RosterSeat;
import kontor.pekko.node.AsyncOps;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * The lease of Pekko's {@code lease-majority}: a side acquires it by expelling the other side from the roster. Unlike a lease that is held
 * for a while, this refuses a loser however late it asks, and never refuses a survivor because of an earlier split.
 */
final class SplitLease extends Lease {
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Lets the larger side ask first, whose resolver looks once a second. Pekko's own delay would also hold up one of two nodes. */
    private static final Duration MINORITY_DELAY = Duration.ofSeconds(2);

    private final ExtendedActorSystem system;
    private final LeaseSettings settings;

    /** Called by Pekko. */
    SplitLease(LeaseSettings settings, ExtendedActorSystem system) {
        this.system = system;
        this.settings = settings;
    }

    @Override
    public LeaseSettings getSettings() {
        return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
        var state = Cluster.get(system).state();
        var others = Set.copyOf(state.getUnreachable());
        long until = System.nanoTime()
                + settings.timeoutSettings().getOperationTimeout().toNanos();
        var delay = others.size() * 2 > state.members().size() ? MINORITY_DELAY : Duration.ZERO;
        return AsyncOps.later(delay, () -> expel(others, until));
    }

    // The database may have failed together with a node, and a standby may take over.
    private CompletionStage<Boolean> expel(Set<Member> others, long until) {
        var seat = system.settings().setup().get(RosterSeat.class).orElseThrow();
        return CompletableFuture.supplyAsync(
                        () -> seat.expel(others), Thread.ofPlatform().daemon()::start)
                .exceptionallyCompose(
                        failure -> failure.getCause() instanceof KontorException && System.nanoTime() - until < 0
                                ? AsyncOps.later(PAUSE, () -> expel(others, until))
                                : CompletableFuture.failedStage(failure));
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
        return acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
        return CompletableFuture.completedStage(true);
    }

    /** Returns false, so that each split is decided in the store. */
    @Override
    public boolean checkLease() {
        return false;
    }
}
