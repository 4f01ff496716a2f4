package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A write without rules stays one through the simulator's crashes, and through a deployment with other names. */
@Tag("slow")
class WithoutRulesTest {
    private static final int SEEDS = 5;
    private static final List<String> IMPORTED =
            IntStream.range(0, 12).mapToObj(i -> "old-" + i).toList();

    @TempDir
    Path folder;

    @Test
    @Simulator
    void everyRowIsWrittenOnceAndOnlyAUsualWriteIsHeardOf() {
        var club = new Club(Club.jars());
        Seeds.from(1, SEEDS).forEach(seed -> {
            var dice = new Dice(seed);
            var random = dice.random().split();
            var first = Release.draw(random).getFirst();
            try (var partners = new Partners(random.split());
                    var site = new Site(
                            Files.createDirectory(folder.resolve("s" + seed)),
                            club,
                            first,
                            partners,
                            dice,
                            Witness.NONE)) {
                var clients = new Clients(site);
                partners.fail(0);
                clients.subscribe(partners.url(), List.of("Member.created", "Member.updated"), 1);
                site.node().advance(Duration.ofHours(1));
                clients.create("new", "New");
                IMPORTED.forEach(id -> clients.importWithoutRules(id, "Old", false));
                site.node().work(random.nextInt(200));
                site.deploy(new Release("renamed", true, first.sharedPermits(), first.rules()));
                clients.repeatUnanswered();
                site.node().advance(Duration.ofHours(1));
                IMPORTED.forEach(id -> clients.importWithoutRules(id, "Older", true));
                site.node().advance(Duration.ofHours(1));
                dice.calm();
                site.node().advance(Duration.ofDays(1));

                for (var id : IMPORTED) {
                    assertThat(await(site.store().history("Patron", id, 0, 10)))
                            .as("seed %d, %s", seed, id)
                            .hasSize(2);
                }
                assertThat(Records.messages(site.store()))
                        .as("seed %d", seed)
                        .filteredOn(logged -> logged.message().source().equals(Message.DB))
                        .extracting(logged -> logged.message().subject())
                        .contains("new")
                        .doesNotContainAnyElementsOf(IMPORTED);
                assertThat(partners.hooks())
                        .as("seed %d", seed)
                        .isNotEmpty()
                        .allMatch(hook -> hook.body().at("/data/id").asText().equals("new"));
            }
        });
    }

    @Test
    void aNodeThatIgnoresTheMarkRefusesTheWrite() {
        var dice = new Dice(1);
        try (var partners = new Partners(dice.random());
                var site = new Site(
                        folder,
                        new Club(Club.jars()),
                        Release.draw(dice.random()).getFirst(),
                        partners,
                        Chance.NONE,
                        Witness.NONE)) {
            var noun = Clients.noun(site.model());
            var now = site.node().now();
            var write = HttpWrite.withoutRules(HttpWrite.create(
                    noun, "ann", Json.object().put("name", "Ann"), new HttpWrite.Asked("k", now, null, null)));
            var known = write.data().<ObjectNode>deepCopy();
            known.remove(HttpWrite.NO_RULES);

            var asked = new Entities.Asked(new StepKey("r", 0, ""), null, now);
            assertThat(Entities.decide(noun, "ann", EntityState.NONE, HttpWrite.command(known), asked))
                    .isInstanceOfSatisfying(
                            Decision.Refused.class,
                            refused -> assertThat(refused.detail()).contains("not at version " + HttpWrite.NO_VERSION));
        }
    }
}
