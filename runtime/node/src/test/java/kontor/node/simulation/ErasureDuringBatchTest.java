package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import kontor.kernel.model.Json;
import kontor.node.simulation.Options.Collect;
import kontor.node.simulation.Options.Limit;
import kontor.node.simulation.Options.Turn;
import kontor.node.simulation.Release.Script;
import kontor.node.simulation.Step.Kind;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person is erased while an attempt of a batch still has that person's message in its list. */
@Tag("slow")
class ErasureDuringBatchTest {
    @TempDir
    Path folder;

    @Test
    void aCommandThatIsRefusedForTheErasedPersonDoesNotEndTheOtherMessages() {
        var call = new Step(Kind.CALL, "call");
        // A rule that runs in order waits for an answer without giving up its attempt.
        var batch = new Script(
                new Options(Turn.IN_ORDER, Collect.BATCH, true, Limit.NONE, 1, false),
                List.of(new Step(Kind.ASK, "ask"), call));
        var other = new Script(new Options(Turn.DEFAULT, Collect.NOTHING, false, Limit.NONE, 5, false), List.of(call));
        var release = new Release("first", false, 1, List.of(batch, other, other, other));
        try (var partners = new Partners(new SplittableRandom(0));
                var site = new Site(folder, new Club(Club.jars()), release, partners, Chance.NONE, Witness.NONE)) {
            partners.fail(1);
            for (var member : List.of("ann", "bob")) {
                new Clients(site)
                        .send(member, "first", Json.of(new Job(member, "Name of " + member, "key", member, "")));
                site.node().awaitIdle();
            }
            site.node().advance(Duration.ofSeconds(31));

            await(site.store().forget("Member", "ann"));
            partners.fail(0);
            site.node().advance(Duration.ofHours(1));

            assertThat(Records.runs(site.store()))
                    .filteredOn(run -> run.message().equals("bob"))
                    .singleElement()
                    .satisfies(run -> assertThat(run.endedWithItsPerson()).isFalse());
        }
    }
}
