package kontor.node.simulation;

import java.util.List;
import java.util.random.RandomGenerator;

/** Picks by chance. */
public final class Draw {
    private Draw() {}

    @SafeVarargs
    public static <T> T oneOf(RandomGenerator random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    public static <T> T among(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
