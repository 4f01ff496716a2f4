package kontor.testkit.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Point;
import org.jspecify.annotations.Nullable;

/** Seeded chance: the order of tasks, crashes, lost and duplicated commands, and a store that is late or refuses. */
public final class Dice implements Chance {
    private final SplittableRandom random;
    private final double shardDies;
    private final double nodeDies;
    private final double lost;
    private final double doubled;
    private final double late;
    private final double refused;
    private final int window;
    private final boolean clocksJump;
    private final long runMemory;
    private final boolean joinsWrites;
    private boolean faulty = true;
    private boolean omitsSenders;

    public Dice(long seed) {
        this.random = new SplittableRandom(seed);
        this.shardDies = random.nextDouble() < 0.5 ? 0 : random.nextDouble() * 0.02;
        this.nodeDies = random.nextDouble() < 0.5 ? 0 : random.nextDouble() * 0.005;
        this.lost = random.nextDouble() < 0.5 ? 0 : random.nextDouble() * 0.2;
        this.doubled = random.nextDouble() < 0.5 ? 0 : random.nextDouble() * 0.2;
        this.late = random.nextBoolean() ? 0 : random.nextDouble() * 0.02;
        this.refused = random.nextBoolean() ? 0 : random.nextDouble() * 0.03;
        this.window = 1 + random.nextInt(3);
        this.clocksJump = random.nextBoolean();
        // Not drawn, so that the other seeds keep their course.
        this.runMemory = seed % 3 == 1 ? Math.floorMod(seed / 3, 4) * 60_000L : Long.MAX_VALUE;
        this.joinsWrites = seed % 2 != 0;
    }

    public SplittableRandom random() {
        return random;
    }

    /** From now on nothing fails any more. */
    public void calm() {
        faulty = false;
    }

    /** From now on entities cannot tell whether a caller has given up. */
    public void omitSenders() {
        omitsSenders = true;
    }

    @Override
    public boolean omitsSenders() {
        return omitsSenders;
    }

    public boolean calmly() {
        return !faulty;
    }

    /** Whether the simulation should move clocks. */
    public boolean clocksJump() {
        return clocksJump;
    }

    /** Whether the store always answers at once, so that work takes no virtual time. */
    public boolean isPunctual() {
        return late == 0;
    }

    @Override
    public int next(int things) {
        return random.nextInt(things);
    }

    @Override
    public int batch(int waiting) {
        return 1 + random.nextInt(waiting);
    }

    @Override
    public Fate fate(Point point) {
        if (!faulty) {
            return Fate.GOES_ON;
        }
        var dice = random.nextDouble();
        return dice < nodeDies ? Fate.NODE_DIES : dice < nodeDies + shardDies ? Fate.SHARD_DIES : Fate.GOES_ON;
    }

    @Override
    public Passage passage() {
        if (!faulty) {
            return Passage.ARRIVES;
        }
        var dice = random.nextDouble();
        return dice < lost ? Passage.IS_LOST : dice < lost + doubled ? Passage.ARRIVES_TWICE : Passage.ARRIVES;
    }

    @Override
    public double jitter() {
        return random.nextDouble();
    }

    @Override
    public Duration blink() {
        return Duration.ofNanos(1_000);
    }

    private boolean happens(double probability) {
        return faulty && random.nextDouble() < probability;
    }

    @Override
    public Duration delay() {
        // Some are later than a run's timeout, so that a step meets its own retry.
        return happens(late) ? Duration.ofSeconds(random.nextInt(50)) : Duration.ZERO;
    }

    @Override
    public Duration searchTime() {
        return delay();
    }

    @Override
    public @Nullable KontorException refusal() {
        var codes = List.of(Code.STORE_OVERLOADED, Code.DISK_FULL, Code.CASSANDRA_UNREACHABLE);
        return happens(refused) ? new KontorException(codes.get(random.nextInt(codes.size())), "by chance") : null;
    }

    @Override
    public boolean readFails() {
        return happens(refused);
    }

    @Override
    public boolean isRemote() {
        return happens(0.3);
    }

    @Override
    public boolean leavesStepBehind() {
        return happens(0.5);
    }

    @Override
    public boolean passivates() {
        return happens(0.05);
    }

    @Override
    public int wakeWindow() {
        return window;
    }

    @Override
    public long runMemory() {
        return runMemory;
    }

    @Override
    public boolean lingers() {
        return random.nextInt(10) > 0;
    }

    @Override
    public boolean joinsWrites() {
        return joinsWrites;
    }
}
