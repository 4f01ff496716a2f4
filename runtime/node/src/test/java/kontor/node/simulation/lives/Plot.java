package kontor.node.simulation.lives;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.node.simulation.Draw;

/** All that a seed draws. Its products share no data, so one compilation and one store serve many independent lives. */
record Plot(List<Product> products, List<Day> days, List<Life> lives, Duration retention) {
    static final int RELEASES = 3;

    private static final int LIVES_OF_A_PRODUCT = 4;
    private static final int DAYS_OF_A_RELEASE = 3;

    /** Any run ends within this many days, unless it fails. */
    private static final int LONGEST_RUN = 4_000;

    /** A failed run is deleted after a year, so it is retried before that. */
    private static final int LONGEST_NEGLECT = 300;

    /** A day on which something happens: failed runs may be retried, the store is pruned, and the node may restart or get a release. */
    record Day(int number, int release, boolean retries, boolean restarts) {
        @Override
        public String toString() {
            return number + " r" + release + (retries ? " retry" : "") + (restarts ? " restart" : "");
        }
    }

    static Plot draw(long seed) {
        var random = new SplittableRandom(seed);
        var days = days(random);
        var decks = Stream.generate(() -> Edit.deck(random)).limit(RELEASES - 1).toList();
        var products = IntStream.range(0, decks.getFirst().size())
                .mapToObj(i -> Product.draw(
                        random,
                        "Loan" + (10 + i),
                        decks.stream().map(deck -> deck.get(i)).toList()))
                .toList();
        var lives = new ArrayList<Life>();
        for (var product : products) {
            for (int i = 0; i < LIVES_OF_A_PRODUCT; i++) {
                int first = (i % (RELEASES - 1)) * DAYS_OF_A_RELEASE + random.nextInt(DAYS_OF_A_RELEASE);
                lives.add(Life.draw(random, product, 5_000 + i, days.subList(first, days.size())));
            }
        }
        return new Plot(products, days, lives, Duration.ofDays(Draw.oneOf(random, 1, 7, 30, 30)));
    }

    private static List<Day> days(RandomGenerator random) {
        var days = new ArrayList<Day>();
        int number = 0;
        int retried = 0;
        for (int i = 0; i < (RELEASES + 1) * DAYS_OF_A_RELEASE; i++) {
            boolean retries = number - retried > LONGEST_NEGLECT || random.nextInt(3) == 0;
            retried = retries ? number : retried;
            days.add(new Day(number, Math.min(i / DAYS_OF_A_RELEASE, RELEASES - 1), retries, random.nextInt(4) == 0));
            number += random.nextInt(12) == 0 ? random.nextInt(200, 800) : random.nextInt(1, 45);
        }
        days.add(new Day(number + LONGEST_NEGLECT, RELEASES - 1, true, false));
        days.add(new Day(number + LONGEST_NEGLECT + LONGEST_RUN, RELEASES - 1, false, false));
        return days;
    }

    /** Compiles a release, and loads it as a node does. */
    Businesses load(int release, Path folder) {
        var programs = products.stream()
                .map(product -> product.programs().get(release))
                .toList();
        return Businesses.load(List.of(Program.sources(programs).jar(folder, Partner.class)));
    }
}
