package kontor.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Point;
import org.jspecify.annotations.Nullable;

/** Counts the points at which a node may die, and crashes it at one of them. */
final class CrashAt implements Chance {
    private static final int NEVER = -1;
    private static final int POINTS_PER_CRASH = 200;

    private final int wanted;
    private @Nullable SplittableRandom random;
    private final List<Point> points = new ArrayList<>();

    private CrashAt(int wanted) {
        this.wanted = wanted;
    }

    static CrashAt never() {
        return new CrashAt(NEVER);
    }

    static CrashAt point(int index) {
        return new CrashAt(index);
    }

    static CrashAt random(long seed) {
        var chance = never();
        chance.random = new SplittableRandom(seed);
        return chance;
    }

    @Override
    public Fate fate(Point point) {
        if (random != null) {
            return random.nextInt(POINTS_PER_CRASH) == 0 ? Fate.NODE_DIES : Fate.GOES_ON;
        }
        points.add(point);
        return points.size() - 1 == wanted ? Fate.NODE_DIES : Fate.GOES_ON;
    }

    Point point() {
        return points.get(wanted);
    }

    /**
     * Returns the distinct points. The point before a write or call equals the point after the previous one, because the store
     * has the same content and all else is lost, unless time has passed in between.
     */
    List<Integer> distinctPoints() {
        var found = new ArrayList<Integer>();
        for (int i = 0; i < points.size(); i++) {
            var after = switch (points.get(i).kind()) {
                case AFTER_WRITE, AFTER_CALL -> true;
                case BEFORE_WRITE, BEFORE_CALL -> false;
            };
            if (after || i == 0 || points.get(i).at().isAfter(points.get(i - 1).at())) {
                found.add(i);
            }
        }
        return found;
    }
}
