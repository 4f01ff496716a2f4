package kontor.seeds;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.opentest4j.TestAbortedException;

/**
 * The seeds that a test plays: its fixed ones, or only the one that {@code -Dkontor.seed=42} gives. Exploration changes that property between
 * executions in one JVM, so a test must not keep its seeds in a static field. A test with a few seeds is shorter as a {@link SeededTest}.
 */
public final class Seeds {
    private static final String SEED = "kontor.seed";
    private static final String COUNT = "kontor.seeds";
    private static final int SAMPLE_DIVISOR = 10;

    private final long[] seeds;

    /** The part of a test that one seed decides. */
    @FunctionalInterface
    public interface Play {
        void with(long seed) throws Throwable;
    }

    private Seeds(LongStream fixed) {
        var all = (number(SEED).isEmpty() ? fixed.distinct() : number(SEED).stream()).toArray();
        seeds = isSample() ? Arrays.copyOf(all, Math.ceilDiv(all.length, SAMPLE_DIVISOR)) : all;
    }

    private static boolean isSample() {
        return Sampling.applies() && number(COUNT).isEmpty();
    }

    /** Returns {@code count} seeds from 0 on, and those that have once found a fault. {@code -Dkontor.seeds=5000} replaces the count. */
    public static Seeds first(int count, long... found) {
        return from(0, count, found);
    }

    /** Does the same as {@link #first} from another seed on. */
    public static Seeds from(long start, int count, long... found) {
        var range = LongStream.range(start, start + number(COUNT).orElse(count));
        return new Seeds(LongStream.concat(range, LongStream.of(found)));
    }

    /** Returns these seeds, whatever {@code kontor.seeds} says. */
    public static Seeds of(long... fixed) {
        return new Seeds(LongStream.of(fixed));
    }

    /** Returns the seed of a test that is too costly to play several. That test must print it. */
    public static long one(long fixed) {
        return number(SEED).orElse(fixed);
    }

    /** Returns whether all fixed seeds are played. Only then may a test assert that its seeds have covered some case. */
    public static boolean areFixed() {
        return number(SEED).isEmpty() && !isSample();
    }

    public int count() {
        return seeds.length;
    }

    /** Returns the seeds for a test whose failures name their seed themselves. */
    public LongStream stream() {
        return LongStream.of(seeds);
    }

    /** Plays the seeds in order, and names the first one that fails. */
    public void forEach(Play play) {
        for (long seed : seeds) {
            play(seed, play);
        }
    }

    static void play(long seed, Play play) {
        // The threads are all that is printed of a seed that hangs.
        var thread = Thread.currentThread();
        var name = thread.getName();
        thread.setName(name + ", seed " + seed);
        try {
            play.with(seed);
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (Throwable e) {
            throw new AssertionError("seed " + seed + " fails (-D" + SEED + "=" + seed + "): " + e, e);
        } finally {
            thread.setName(name);
        }
    }

    // Long.getLong would ignore a mistyped seed, and the test would pass with its fixed ones.
    private static OptionalLong number(String property) {
        var text = System.getProperty(property);
        try {
            return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "%s is '%s', but must be a whole number, as in -D%s=42".formatted(property, text, property), e);
        }
    }
}
