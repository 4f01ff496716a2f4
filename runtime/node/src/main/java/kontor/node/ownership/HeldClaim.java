package kontor.node.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.kernel.port.Futures;
import kontor.node.ownership.Claim.Standing;
import kontor.node.restore.Identity;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The claim of a running node. A thread of its own renews it, so that one storage that hangs holds up neither a start nor the others. */
final class HeldClaim implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldClaim.class);

    /** At most every second look renews the marker. */
    private static final Duration LOOK = Claim.RENEWAL.dividedBy(2).plusMillis(50);

    /** How long a look counts as proof. It is shorter than the silence after which another store may take over. */
    private static final Duration PROOF = Claim.RENEWAL.multipliedBy(4).dividedBy(5);

    /** How long a start waits for the first answer of the storage. */
    private static final Duration ANSWER = Duration.ofSeconds(3);

    private record Seen(Standing standing, long at) {}

    private final Claim claim;
    private final Supplier<Identity> identity;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();
    private final CompletableFuture<Standing> decided = new CompletableFuture<>();
    private volatile Seen seen = new Seen(Standing.UNDECIDED, 0);
    private volatile @Nullable Thread looking;

    HeldClaim(Claim claim, Supplier<Identity> identity) {
        this.claim = claim;
        this.identity = identity;
    }

    String title() {
        return claim.storage().title();
    }

    String refusal() {
        return claim.obstacle().of(claim.storage());
    }

    Standing standing() {
        return seen.standing();
    }

    boolean hasContinuedElsewhere() {
        return standing() == Standing.FOREIGN && claim.hasContinuedElsewhere(identity.get());
    }

    /** Runs a check that may refuse the start, and then keeps looking at the marker. Calls {@code afterLook} after each look. */
    void start(Runnable check, Runnable afterLook) {
        // A virtual thread would wait behind the runs.
        looking = Thread.ofPlatform().daemon().name("storage-owner").start(() -> {
            begin(check);
            do {
                try {
                    look();
                    afterLook.run();
                } catch (RuntimeException e) {
                    LOG.debug("the owner of {} cannot be checked; this is retried", title(), e);
                    decided.complete(standing());
                }
            } while (pause());
            claim.storage().close();
        });
    }

    private void begin(Runnable check) {
        try {
            var _ = claim.storage().exists() && claim.storage().marker().isPresent();
            answered.complete(true);
            check.run();
        } catch (RuntimeException e) {
            answered.complete(false);
            if (e instanceof KontorException refusal && Code.STORAGE_NOT_SHARED.is(refusal.code())) {
                LOG.debug("the start is refused, so {} gets no marker", title());
                closed.countDown();
                decided.completeExceptionally(refusal);
            }
        }
    }

    private boolean pause() {
        try {
            return !closed.await((decided.isDone() ? LOOK : Pauses.BRIEF).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    Standing look() {
        if (closed.getCount() == 0) {
            throw new KontorException(Code.STORE_CLOSED, "the store is closed");
        }
        long began = System.nanoTime();
        var standing = claim.look(identity.get());
        if (standing == Standing.FOREIGN && standing() == Standing.OWNED && claim.obstacle() == Obstacle.OTHER_OWNER) {
            LOG.error(
                    "{} another copy of this store has taken over {}. Stop one of the two; see docs/copies.md",
                    Code.STORAGE_NOT_OWNED,
                    title());
        }
        seen = new Seen(standing, began);
        if (standing != Standing.UNDECIDED) {
            decided.complete(standing);
        }
        return standing;
    }

    /** Waits for the first decision, but only briefly for a storage that does not answer. Refused with KON-3744. */
    Standing awaitDecision() {
        return Futures.await(answered.copy().completeOnTimeout(false, ANSWER.toSeconds(), TimeUnit.SECONDS))
                ? Futures.await(decided.copy()
                        .completeOnTimeout(
                                Standing.UNDECIDED,
                                3 * Claim.SILENCE.toSeconds() + Claim.LONGEST_RENEWAL.toSeconds(),
                                TimeUnit.SECONDS))
                : Standing.UNDECIDED;
    }

    /** Refused with KON-3742 unless this store has just been seen to own the storage. */
    void require(String setting) {
        var last = seen;
        boolean isFresh = last.standing() != Standing.UNDECIDED && System.nanoTime() - last.at() < PROOF.toNanos();
        var standing = isFresh ? last.standing() : look();
        if (standing != Standing.OWNED) {
            throw new KontorException(
                    Code.STORAGE_NOT_OWNED,
                    standing == Standing.UNDECIDED
                            ? "it is not known yet whether another copy of this store uses " + title()
                                    + "; try again in a few seconds"
                            : refusal() + ". Give this store its own " + setting + ", or " + claim.obstacle().remedy);
        }
    }

    /** Waits briefly for a look under way, which would otherwise write its marker after the node has stopped. */
    @Override
    public void close() {
        closed.countDown();
        try {
            if (looking instanceof Thread thread && !thread.join(ANSWER)) {
                LOG.debug("the last look at {} has not ended", title());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
