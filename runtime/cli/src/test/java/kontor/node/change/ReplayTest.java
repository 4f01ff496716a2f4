package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.flow.GateSignal.Leader;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.BatchSteps;
import kontor.node.policy.Ticketing;
import kontor.testkit.Rehearsal;
import kontor.testkit.Replayed.Ending;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of a node are exported, and replayed in the test kit with their own code and with edited code. */
@Tag("slow")
class ReplayTest {
    private static final String SETTINGS = "kontor.shards = 4";

    @TempDir
    static Path folder;

    private static Stage stage;
    private static Operator till;

    @BeforeAll
    static void start() throws Exception {
        stage = new Stage(folder, Till.SOURCES, SETTINGS);
        till = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static Path export(Operator from, String run) {
        var file = folder.resolve(run + ".ndjson");
        var said = kontor("export", "--run", run, "--out", file.toString(), "--url", from.url());
        assertThat(said.exit()).as(said.err()).isZero();
        return file;
    }

    private static Path failed(String verb) {
        return export(till, Till.fail(till, verb, Ticketing.fresh(verb)));
    }

    private static Rehearsal faulty() {
        return Till.SOURCES.rehearse(folder);
    }

    private static Rehearsal fixed() {
        return Till.FIXED.rehearse(folder);
    }

    private static Rehearsal edited(String old, String by) {
        return Till.FIXED.edit(old, by).rehearse(folder);
    }

    @Test
    void aFailedRunIsReproducedFixedAndRetriedToCompletion(@TempDir Path own) throws Exception {
        try (var node = new Stage(own, Till.SOURCES, SETTINGS)) {
            var run = Till.fail(node.operator(), "plain", "s-1");
            var file = export(node.operator(), run);

            assertThatThrownBy(() -> faulty().replay(file))
                    .hasMessageContainingAll(run, "KON-5001", "till.Codes.read(Codes.java:", "\"7 EUR\"");
            // The mail quotes the dice, so a step that was executed again would differ.
            assertThat(fixed().replay(file).description()).endsWith("continues with step 2 (create Sale/s-1)");

            node.deploy(Till.FIXED);
            node.operator().write("POST", "/runs/" + run + "/retry", "");
            assertThat(node.operator().awaitState(run, "completed").has("stackTrace"))
                    .isFalse();
            node.operator().awaitMails("till@example.com", List.of("Sale s-1"));
        }
    }

    @Test
    void editedCodeIsShownWhereItFirstDiffers() {
        var file = failed("plain");

        assertThatThrownBy(() -> edited("\"Sale \"", "\"Order \"").replay(file))
                .hasMessageContainingAll("step 1 was send Email.send", "Sale plain", "Order plain", "(Till.java:13)");
        assertThatThrownBy(() ->
                        edited("var dice =", "if (true) return; var dice =").replay(file))
                .hasMessageContaining("step 0 was step dice, now the code ends before it");
    }

    @Test
    void theBodyOfAFailedStepIsExecutedOnlyIfItIsNamed() {
        for (var file : List.of(failed("stepped"), failed("insistent"))) {
            assertThatThrownBy(() -> fixed().replay(file))
                    .hasMessageContainingAll("replay(file, \"read\")", "Codes.java");
            assertThatThrownBy(() -> faulty().replay(file, "read")).hasMessageContainingAll("KON-2512", "Codes.java");
            assertThat(fixed().replay(file, "read").ending()).isIn(Ending.CONTINUES, Ending.COMPLETED);
        }
    }

    @Test
    void aCompensatedRunIsReplayedUpToItsFailure() {
        var file = failed("undone");

        assertThatThrownBy(() -> faulty().replay(file)).hasMessageContaining("Codes.java");
        assertThat(fixed().replay(file).description()).contains("step 2 (update Sale/undone");
    }

    @Test
    void aParentBringsItsBranchesAndABranchItsParent() throws Exception {
        var parent = Till.fail(till, "branched", "branched");
        var branch = till.get("/runs?state=failed&rule=Till.branched")
                .get("items")
                .valueStream()
                .filter(run -> run.has("parent"))
                .map(run -> run.get("id").asText())
                .findFirst()
                .orElseThrow();
        var whole = export(till, parent);
        var part = export(till, branch);

        assertThat(Files.readAllLines(whole)).hasSize(3);
        for (var file : List.of(whole, part)) {
            assertThatThrownBy(() -> faulty().replay(file)).hasMessageContainingAll("run " + branch, "Codes.java");
        }
        assertThat(fixed().replay(whole).description()).contains(parent, "when its branches are retried");
        assertThat(fixed().replay(part).ending()).isEqualTo(Ending.COMPLETED);
        fixed().resuming(whole)
                .after(Duration.ofMinutes(1))
                .thenNothingFails()
                .then(world -> assertThat(world.runs())
                        .extracting(run -> run.state().word())
                        .containsOnly("completed"));
    }

    @Test
    void theRowOfAnEachIsFoundByItsIdAndReplayedWithItsParent() {
        till.write("POST", "/db/Sale", "{'id':'rows','amount':1}");
        var parent = export(till, Till.fail(till, "rows", "rows"));
        var found = till.get("/runs?subject=rows&rule=Till.rows").get("items");
        var row = export(
                till,
                found.get(0).has("parent")
                        ? found.at("/0/id").asText()
                        : found.at("/1/id").asText());

        assertThat(found).hasSize(2);
        assertThatThrownBy(() -> fixed().replay(parent)).hasMessageContaining("export by their own ids");
        assertThatThrownBy(() -> faulty().replay(row)).hasMessageContaining("Codes.java");
        assertThat(fixed().replay(row).ending()).isEqualTo(Ending.COMPLETED);
    }

    @Test
    void aReplayDoesNotPassBeforeTheStepInWhichTheRunFailed() {
        var file = failed("missing");

        assertThatThrownBy(() -> faulty().replay(file))
                .hasMessageContainingAll("get Sale/missing", "KON-2404", "resuming(file)");
        faulty().resuming(file).thenFails("KON-2404");
        edited("db.get($.Sale, sale.id())", "db.find($.Sale, sale.id())")
                .resuming(file)
                .thenNothingFails();
    }

    @Test
    void completedRefusedSleepingAndCancelledRunsAreReplayedToo() {
        var completed = till.send("Sale.price", "{'id':'p-1','code':'4'}");
        var refused = till.send("Sale.price", "{'id':'p-2','code':''}");
        var sleeping = till.send("Sale.slow", "{'id':'p-3','code':''}");
        var cancelled = till.send("Sale.slow", "{'id':'p-4','code':''}");
        till.awaitState(cancelled, "sleeping");
        till.write("POST", "/runs/" + cancelled + "/cancel", "");
        Map.of(completed, "completed", refused, "refused", sleeping, "sleeping", cancelled, "cancelled")
                .forEach(till::awaitState);
        var answered = export(till, completed);

        assertThat(faulty().replay(answered).result()).hasToString("{\"id\":\"p-1\",\"amount\":8}");
        assertThatThrownBy(() -> edited("* 2", "* 3").replay(answered)).hasMessageContainingAll(":8}", ":12}");
        assertThatThrownBy(() -> edited("return new Sale", "sleep(days(1)); return new Sale")
                        .replay(answered))
                .hasMessageContaining("it had completed, now the code continues with step 0 (sleep)");
        var refusal = export(till, refused);
        assertThat(faulty().replay(refusal).ending()).isEqualTo(Ending.REFUSED);
        assertThatThrownBy(() -> edited("no code", "no credit").replay(refusal))
                .hasMessageContaining("it was refused with \"no code\", now with \"no credit\"");
        assertThat(faulty().replay(export(till, sleeping)).ending()).isEqualTo(Ending.CONTINUES);
        assertThat(faulty().replay(export(till, cancelled)).ending()).isEqualTo(Ending.CONTINUES);
    }

    @Test
    void aFailedKeyAndAnyMemberOfAFailedBatchAreReproduced() {
        var first = till.send("Sale.batched", "{'id':'b-1','code':'1'}");
        var second = till.send("Sale.batched", "{'id':'b-2','code':'7 EUR'}");
        Operator.await(() -> till.get("/runs?state=failed&rule=Till.batched").get("items"), runs -> !runs.isEmpty());

        assertThatThrownBy(() -> faulty().resuming(failed("keyed"))).hasMessageContaining("KON-5300");
        for (var file : List.of(failed("keyed"), export(till, first), export(till, second))) {
            assertThatThrownBy(() -> faulty().replay(file)).hasMessageContaining("till.Codes.read");
            assertThat(fixed().replay(file).ending()).isEqualTo(Ending.COMPLETED);
        }
    }

    @Test
    void aMemberWhoseBatchWasDeletedIsRefusedInsteadOfAwaited() throws Exception {
        var runs = List.of(
                till.send("Sale.batched", "{'id':'d-1','code':'1'}"),
                till.send("Sale.batched", "{'id':'d-2','code':'2'}"));
        runs.forEach(run -> till.awaitState(run, "completed"));
        var line = (ObjectNode) Json.parseOwn(Files.readString(export(till, runs.getFirst())));
        var leader = new Leader("r-deleted", 0, 0);
        line.putArray("steps").add(Wire.tree(BatchSteps.following(leader, Instant.EPOCH)));
        var file = Files.writeString(folder.resolve("member.ndjson"), Json.text(line));

        assertThatThrownBy(() -> faulty().replay(file)).hasMessageContaining("executed by the run r-deleted");
    }

    @Test
    void aNamedStepNeedsItsDatabaseKeepsItsTimeoutAndIsNeitherMisspeltNorStubbed() {
        var posted = failed("posted");
        var late = failed("late");
        var misfit = failed("misfit");

        assertThatThrownBy(() -> faulty().replay(misfit)).hasMessageContaining("replay(file, \"parse\")");
        assertThatThrownBy(() -> faulty().replay(posted, "books.post")).hasMessageContaining("withDatabase");
        assertThatThrownBy(() ->
                        faulty().withDatabase("books", "jdbc:sqlite::memory:").replay(posted, "books.post"))
                .hasMessageContaining("till.Codes.read");
        assertThatThrownBy(() -> faulty().replay(late, "nap")).hasMessageContaining("longer than its timeout");
        assertThatThrownBy(() -> fixed().replay(failed("plain"), "dcie"))
                .hasMessageContaining("'dcie' was not executed");
        assertThatThrownBy(() -> faulty().answering("step", "nap", _ -> null).replay(late, "nap"))
                .hasMessageContaining("has a stub");
    }

    @Test
    void aResumedRunDoesNotPassWhileItIsRetryingOrHasSkippedItsFault() {
        till.write("POST", "/db/Sale", "{'id':'skipped','amount':1}");
        var parent = Till.fail(till, "rows", "skipped");
        var row = till.get("/runs?subject=skipped&rule=Till.rows")
                .get("items")
                .valueStream()
                .filter(run -> run.path("parent").asText().equals(parent))
                .map(run -> export(till, run.get("id").asText()))
                .findFirst()
                .orElseThrow();
        var patient = Till.SOURCES.edit("Retry.times(1)", "Retry.times(50)").rehearse(folder);
        var posted = failed("posted");

        assertThatThrownBy(() -> patient.resuming(failed("stepped")).thenNothingFails())
                .hasMessageContainingAll("KON-2512", "still retrying");
        assertThatThrownBy(() -> faulty().resuming(row).thenNothingFails())
                .hasMessageContaining("has skipped the row 'skipped'");
        assertThatThrownBy(() -> faulty().resuming(posted).thenNothingFails()).hasMessageContaining("withDatabase");
        fixed().withDatabase("books", "jdbc:sqlite::memory:").resuming(posted).thenNothingFails();
        faulty().answering("sql", "books.post", _ -> null).resuming(posted).thenNothingFails();
    }

    @Test
    void theTimeoutOfARuleEndsAStepThatBlocksInARehearsal() {
        var blocking = Till.SOURCES.edit(
                "while (!sale.id().isEmpty()) {}", "step(\"nap\", key -> Thread.sleep(Long.MAX_VALUE));");

        blocking.rehearse(folder).resuming(failed("spins")).thenFails("KON-5201 step 'nap'");
    }

    @Test
    void theFilesOfARunComeWithIt() {
        var file = failed("filed");

        assertThatThrownBy(() -> faulty().replay(file)).hasMessageContaining("\"7 EUR\"");
        assertThat(fixed().replay(file).ending()).isEqualTo(Ending.COMPLETED);
        fixed().resuming(file).thenNothingFails();
    }

    @Test
    void aRepairedUndoLeavesTheOriginalError() {
        var file = failed("unwound");

        assertThatThrownBy(() -> faulty().replay(file)).hasMessageContaining("till.Codes.read");
        assertThat(fixed().replay(file).description()).contains("is compensated", "the original");
    }

    @Test
    void aRuleThatHasTimedOutSaysWhereItWas() {
        assertThat(till.get("/runs/" + Till.fail(till, "spins", "spins"))
                        .path("stackTrace")
                        .asText())
                .contains("at till.Till.lambda");
    }

    @Test
    void aCallOutsideAStepIsNotRepeated() {
        assertThatThrownBy(() -> fixed().replay(failed("outside")))
                .hasMessageContainingAll("outside a step", "File.exists");
    }

    @Test
    void everyRunOfJoinedExportsIsReplayed() throws Exception {
        var sleeping = till.send("Sale.slow", "{'id':'joined','code':''}");
        till.awaitState(sleeping, "sleeping");
        var joined = Files.writeString(
                folder.resolve("joined.ndjson"),
                Files.readString(export(till, sleeping)) + Files.readString(failed("undone")));

        assertThatThrownBy(() -> faulty().replay(joined)).hasMessageContaining("Till.undone fails");
    }

    @Test
    void mistakesOfTheReaderAreNamed() throws Exception {
        var file = failed("asks");
        var empty = Files.createFile(folder.resolve("empty.ndjson"));

        assertThat(kontor("export", "--run", "r-none", "--url", till.url()).err())
                .contains("there is no run 'r-none'");
        assertThatThrownBy(() -> faulty().replay(empty)).hasMessageContaining("has no run");
        assertThatThrownBy(() -> Choir.then("").rehearse(folder).replay(file))
                .hasMessageContaining("Till.asks, which the rehearsed businesses do not have");
    }
}
