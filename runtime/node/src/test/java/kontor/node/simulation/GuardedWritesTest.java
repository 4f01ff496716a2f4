package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A write under a policy keeps its condition through the simulator's crashes, and through a deployment with other names. */
@Tag("slow")
class GuardedWritesTest {
    private static final int SEEDS = 5;
    private static final int ROUNDS = 12;
    private static final List<String> HOLDERS = List.of("ann", "bob");

    @TempDir
    Path folder;

    @Test
    @Simulator
    void aCallerWritesOnceToARowThatIsItsOwnAndNeverToOneThatHasChangedHands() {
        var club = new Club(Club.jars());
        Seeds.from(1, SEEDS).forEach(seed -> {
            var dice = new Dice(seed);
            var random = dice.random().split();
            var first = Release.draw(random).getFirst();
            var home = Files.createDirectory(folder.resolve("s" + seed));
            try (var partners = new Partners(random.split());
                    var site = new Site(home, club, first, partners, dice, Witness.NONE)) {
                var clients = new Clients(site);
                List.of("kept", "traded").forEach(card -> clients.createCard(card, "ann"));
                site.node().advance(Duration.ofHours(1));
                for (int round = 0; round < ROUNDS; round++) {
                    play(clients, round);
                    site.node().work(random.nextInt(100));
                    if (round == ROUNDS / 2) {
                        site.deploy(new Release("renamed", true, first.sharedPermits(), first.rules()));
                        clients.repeatUnanswered();
                    }
                }
                site.node().advance(Duration.ofHours(1));
                dice.calm();
                site.node().advance(Duration.ofDays(1));

                check(site, seed);
            }
        });
    }

    private static void play(Clients clients, int round) {
        var next = HOLDERS.get((round + 1) % HOLDERS.size());
        clients.stamp("traded", next, next, null);
        for (var card : List.of("kept", "traded")) {
            HOLDERS.forEach(caller -> clients.stamp(card, caller + " " + round, caller, caller));
        }
        clients.stamp("kept", "given away", "bob", "ann");
    }

    // A stamp that is only a name marks a change of hands.
    private static void check(Site site, long seed) {
        assertThat(stamps(site, "kept").skip(1))
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, ROUNDS)
                        .mapToObj(round -> "ann " + round)
                        .toList());
        var traded = stamps(site, "traded").toList();
        var holder = "";
        for (var stamp : traded) {
            holder = HOLDERS.contains(stamp) ? stamp : holder;
            assertThat(stamp).as("seed %d, %s", seed, traded).startsWith(holder);
        }
        assertThat(traded)
                .filteredOn(stamp -> !HOLDERS.contains(stamp))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    private static Stream<String> stamps(Site site, String card) {
        var state = await(site.store().entity("Badge", card)).orElseThrow().state();
        return Objects.requireNonNull(state).path("marks").valueStream().map(JsonNode::asText);
    }
}
