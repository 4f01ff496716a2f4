package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimesTest {
    private static final int LONGEST = 300;

    // The runner is built without any other module, so it cannot use runtime/seeds.
    private final long seed = Long.getLong("kontor.seed", 1);
    private final Random random = new Random(seed);

    @TempDir
    Path folder;

    private static TestClass numbered(int number) {
        return new TestClass("runtime/a", "a.Number" + number + "Test", Set.of());
    }

    private Tier anyTier() {
        return Tier.values()[random.nextInt(Tier.values().length)];
    }

    @Test
    @Tag("seeded")
    void aTableIsReadAsItWasWrittenHoweverAnEditorSavedIt() throws IOException {
        var file = folder.resolve("times.txt");
        var written = new Times(file);
        for (int i = 0; i < 100; i++) {
            written.put(numbered(random.nextInt(50)), anyTier(), random.nextInt(90_000));
        }
        written.write();
        Files.writeString(
                file, "\uFEFF" + Files.readString(file).replace("  ", "\t").replace("\n", " \r\n\r\n"));

        var read = new Times(file);

        for (var tier : Tier.values()) {
            assertThat(IntStream.range(0, 50).mapToObj(TimesTest::numbered))
                    .as("seed %d", seed)
                    .allMatch(test -> read.of(test, tier) == written.of(test, tier));
        }
    }

    @Test
    void aTierWithoutAMeasurementTakesTheLongestOfTheOthers() throws IOException {
        var times = new Times(Files.writeString(folder.resolve("times.txt"), "3 20 - runtime/a a.Number1Test"));

        assertThat(List.of(Tier.values()))
                .map(tier -> times.of(numbered(1), tier))
                .containsExactly(3L, 20L, 20L);
    }

    @Test
    void aClassThatOnlyTheLongTierRunsWeighsNothingInTheOthersButAMinuteThere() throws IOException {
        var times = new Times(Files.writeString(folder.resolve("times.txt"), "- 0 - runtime/a a.Number1Test"));

        assertThat(times.of(numbered(1), Tier.INTEGRATION)).isZero();
        assertThat(times.of(numbered(1), Tier.LONG)).isEqualTo(60);
    }

    @Test
    void aConflictOfAMergeIsRefusedWithItsLine() throws IOException {
        var file = Files.writeString(folder.resolve("times.txt"), "1 - - a a.BTest\n<<<<<<< HEAD");

        assertThatThrownBy(() -> new Times(file)).hasMessageContaining("times.txt:2 is \"<<<<<<< HEAD\"");
    }

    @Test
    @Tag("seeded")
    void partitionsHaveEachClassOnceAndDifferInEachGroupByAtMostOneClass() {
        var groups = new HashMap<TestClass, Group>();
        var seconds = new HashMap<TestClass, Long>();
        for (int i = 0; i < 200; i++) {
            groups.put(numbered(i), random.nextBoolean() ? Group.CLUSTER : Group.INTEGRATION);
            seconds.put(numbered(i), random.nextLong(1, random.nextInt(5) == 0 ? LONGEST : 10));
        }
        int count = random.nextInt(2, 6);
        var shares = IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Partition(number, count).of(groups, seconds::get))
                .toList();

        var all = new ArrayList<TestClass>();
        shares.forEach(share -> all.addAll(share.keySet()));
        assertThat(all).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(groups.keySet());
        for (var group : Group.values()) {
            var sums = shares.stream()
                    .mapToLong(share -> share.keySet().stream()
                            .filter(test -> groups.get(test) == group)
                            .mapToLong(seconds::get)
                            .sum())
                    .summaryStatistics();
            assertThat(sums.getMax() - sums.getMin()).as("seed %d", seed).isLessThan(LONGEST);
        }
    }

    @Test
    void oneLongClassBalancesManyShortOnes() {
        var groups = new HashMap<TestClass, Group>();
        IntStream.range(0, 6).forEach(number -> groups.put(numbered(number), Group.CORE));

        var share = new Partition(1, 2).of(groups, test -> test.equals(numbered(3)) ? 50 : 10);

        assertThat(share).containsOnlyKeys(numbered(3));
    }
}
