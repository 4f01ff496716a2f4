package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.kernel.webhook.ForwardRule;
import kontor.node.simulation.Options.Collect;
import kontor.node.simulation.Options.Limit;
import kontor.node.simulation.Options.Turn;
import kontor.node.simulation.Partners.Taken;
import kontor.node.simulation.Release.Script;
import kontor.node.simulation.Step.Kind;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node dies with work under way, and comes back with other names or options. */
@Tag("slow")
class ReleaseUnderWayTest {
    private static final Script CALLS = script(Collect.NOTHING);
    private static final Release FIRST =
            new Release("first", false, 1, List.of(script(Collect.DEBOUNCE), CALLS, CALLS, CALLS));
    private static final Release RENAMED = new Release("renamed", true, FIRST.sharedPermits(), FIRST.rules());

    @TempDir
    Path folder;

    private final Partners partners = new Partners(new SplittableRandom(0));

    @Test
    void anEventThatWasBeingQueuedForASubscriberIsDelivered() {
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), FIRST, partners, Chance.NONE, Witness.NONE)) {
            var clients = new Clients(site);
            partners.fail(0);
            clients.subscribe(partners.url(), List.of("Member.rang"), 1);
            site.node().awaitIdle();
            clients.send("bell", "rang", Json.object().put("member", "ann"));
            for (int i = 0; i < 100 && recordedSteps(site).findAny().isEmpty(); i++) {
                site.node().work(1);
            }
            assertThat(await(site.store().openRuns())).containsKey(ForwardRule.NAME);

            site.deploy(RENAMED);
            site.node().advance(Duration.ofMinutes(1));

            assertThat(partners.hooks())
                    .extracting(hook -> hook.body().get("type").asText())
                    .containsExactly("Member.rang");
        }
    }

    @Test
    void theRetryOfAnOldEditGivesWayToANewerOneFromBeforeTheRename() {
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), FIRST, partners, Chance.NONE, Witness.NONE)) {
            edit(site, "old", 1);
            edit(site, "new", 0);
            site.deploy(RENAMED);

            retry(site);

            assertThat(partners.taken()).extracting(Taken::effect).containsExactly("new:call");
        }
    }

    @Test
    void aFailedBatchIsNotSupersededWhenItsRuleHasComeToDebounce() {
        var batching = new Release("batching", false, 1, List.of(script(Collect.BATCH), CALLS, CALLS, CALLS));
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), batching, partners, Chance.NONE, Witness.NONE)) {
            partners.fail(1);
            send(site, "ann", "old");
            send(site, "bob", "other");
            site.node().advance(Duration.ofMinutes(1));
            site.deploy(FIRST);
            edit(site, "new", 0);

            retry(site);

            assertThat(partners.taken()).extracting(Taken::effect).contains("other:call");
        }
    }

    @Test
    void aBatchThatLosesAMessageRepeatsNothingThatItDidUnderTheOldNames() {
        var steps = List.of(new Step(Kind.EACH, "row"), new Step(Kind.SLEEP, "sleep"));
        var rules = List.of(new Script(script(Collect.BATCH).options(), steps), CALLS, CALLS, CALLS);
        var first = new Release("first", false, 1, rules);
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), first, partners, Chance.NONE, Witness.NONE)) {
            partners.fail(0);
            new Clients(site).create("cyd", "Cyd");
            send(site, "ann", "stays");
            send(site, "bob", "leaves");
            site.node().advance(Duration.ofMinutes(1));
            site.deploy(new Release("renamed", true, 1, rules));

            await(site.store().forget("Patron", "bob"));
            site.node().advance(Duration.ofHours(1));

            assertThat(partners.taken()).extracting(Taken::effect).containsExactly("stays:row@cyd", "leaves:row@cyd");
        }
    }

    @Test
    void aCompensatedBatchIsRetriedForAllItsMessagesWhenItsRuleNoLongerTakesBatches() {
        var steps = List.of(new Step(Kind.RESERVE, "reserve"), new Step(Kind.CALL, "call"));
        var batching = release("batching", Collect.BATCH, steps);
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), batching, partners, Chance.NONE, Witness.NONE)) {
            partners.fail(1);
            send(site, "ann", "one");
            send(site, "bob", "other");
            site.node().advance(Duration.ofMinutes(1));
            site.deploy(release("single", Collect.NOTHING, steps));
            partners.fail(0);

            retry(site);

            assertThat(partners.taken()).extracting(Taken::effect).containsExactly("one:call", "other:call");
        }
    }

    @Test
    void aBatchThatLosesAMessageDoesNotMistakeAStepOfOtherCodeForOneThatItHasDone() {
        var kept = List.of(new Step(Kind.CALL, "kept"), new Step(Kind.SLEEP, "sleep"));
        var all = Stream.concat(Stream.of(new Step(Kind.CALL, "removed")), kept.stream())
                .toList();
        var first = release("first", Collect.BATCH, all);
        try (partners;
                var site = new Site(folder, new Club(Club.jars()), first, partners, Chance.NONE, Witness.NONE)) {
            partners.fail(0);
            send(site, "ann", "stays");
            send(site, "bob", "leaves");
            send(site, "cyd", "third");
            site.node().advance(Duration.ofMinutes(1));
            site.deploy(release("shorter", Collect.BATCH, kept));

            await(site.store().forget("Member", "bob"));
            site.node().advance(Duration.ofHours(1));

            assertThat(partners.taken().stream().distinct())
                    .extracting(Taken::effect)
                    .containsOnlyOnce("stays:removed", "stays:kept");
            assertThat(Records.runs(site.store()))
                    .filteredOn(run -> run.message().equals("stays"))
                    .extracting(run -> run.state())
                    .containsExactly(RunState.COMPLETED);
        }
    }

    private static Release release(String id, Collect collect, List<Step> steps) {
        return new Release(id, false, 1, List.of(new Script(script(collect).options(), steps), CALLS, CALLS, CALLS));
    }

    private static void send(Site site, String member, String tag) {
        new Clients(site).send(tag, "first", Json.of(new Job(member, History.surnameOf(member), "key", tag, "")));
        site.node().awaitIdle();
    }

    private static void retry(Site site) {
        var failed = await(site.store().runs(RunState.FAILED, null, 1, null)).items();
        site.node().operate(failed.getFirst().id(), Operation.RETRY);
        site.node().advance(Duration.ofMinutes(1));
    }

    private void edit(Site site, String tag, double failing) {
        partners.fail(failing);
        send(site, "ann", tag);
        site.node().advance(Duration.ofMinutes(1));
    }

    private static Script script(Collect collect) {
        return new Script(
                new Options(Turn.DEFAULT, collect, false, Limit.NONE, 1, false), List.of(new Step(Kind.CALL, "call")));
    }

    private static Stream<?> recordedSteps(Site site) {
        return Records.runs(site.store()).stream()
                .filter(run -> run.rule().equals(ForwardRule.NAME))
                .flatMap(run -> await(site.store().run(run.id())).orElseThrow().steps().stream());
    }
}
