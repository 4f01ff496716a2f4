package kontor.node.change;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator retries compensated runs in a node: by their ids and in jobs, with and without a confirmation. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class SagaRetriesTest {
    private static final String RULES = """
            import kontor.sdk.builtin.Payment;
            import kontor.sdk.builtin.Refund;
            public final class Club implements Business {
                record Token(@Secret @Nullable String value) {}
                static void earn(String id) { db.update($.Member, id, $.Member.points.plus(10)); }
                static void reserve(String id) {
                    db.update($.Member, id, $.Member.reserved.plus(1));
                    undo(() -> db.update($.Member, id, $.Member.reserved.minus(1)));
                }
                static void ship(String id) {
                    if (!db.get($.Member, id).open()) throw new IllegalStateException("the warehouse is closed");
                }

                final Rule plain = on($.Member.plain, m -> {
                    earn(m.id());
                    var token = step("login", Token.class, key -> new Token(key));
                    reserve(m.id());
                    ship(m.id());
                    step("use", Integer.class, key -> token.value().length());
                }).retry(Retry.never());
                final Rule told = on($.Member.told, m -> {
                    earn(m.id());
                    send($.Member.held, m);
                    undo(() -> send($.Member.released, m));
                    ship(m.id());
                }).retry(Retry.never());
                final Rule forked = on($.Member.forked, m -> {
                    all(List.of(1, 2), atOnce(2).undoWithParent(), n -> {
                        if (m.id().startsWith("earns")) earn(m.id());
                        reserve(m.id());
                    });
                    ship(m.id());
                }).retry(Retry.never());
                final Rule asked = on($.Member.asked, m -> {
                    reserve(m.id());
                    send($.Member.order, new Member.Order(m.id()));
                }).retry(Retry.never());
                final Rule paid = on($.Member.paid, m -> {
                    send($.Payment.process, new Payment.Process(m.id(), "ada@example.com", money("20")));
                    next($.Payment.succeeded, about(m.id()), days(1));
                    undo(() -> send($.Refund.process, new Refund.Process(null, m.id(), money("20"))));
                    ship(m.id());
                }).retry(Retry.never());
                final Rule batched = onBatch($.Member.batched, all -> {
                    all.forEach(m -> earn(m.member()));
                    db.update($.Member, "stock", $.Member.reserved.plus(2));
                    undo(() -> db.update($.Member, "stock", $.Member.reserved.minus(1)));
                    ship("stock");
                }).batch(3, minutes(10)).retry(Retry.never());
                final Rule counted = onBatch($.Member.counted, all -> {
                    step("count", Integer.class, key -> all.size());
                    sleep(days(1));
                }).batch(2, minutes(10));
                final Rule order = on($.Member.order, m -> {
                    earn(m.id());
                    ship(m.id());
                    return m;
                }).retry(Retry.never());
            }""";

    @TempDir
    static Path folder;

    private static Sources club;
    private static Stage stage;
    private static Operator operator;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        club = Sources.of("club", "Club").type("club.Member", """
                        @Noun public record Member(String id, long points, long reserved, boolean open) {
                            @Verb({"plain", "told", "held", "released", "forked", "asked", "paid"}) public record Job(String id) {}
                            @Verb({"batched", "counted"}) public record Batched(@Subject String stock, String member) {}
                            @Verb(value = "order", reply = Order.class) public record Order(String id) {}
                        }""").type("club.Club", RULES);
        stage = new Stage(folder, club.jar(folder), "kontor.shards = 8");
        operator = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    /** Returns a run that has failed and compensated, and whose retry can succeed. */
    private static String failed(String verb, String id) {
        operator.write("POST", "/db/Member", "{'id':'" + id + "','points':0,'reserved':0,'open':false}");
        var run = operator.send("Member." + verb, "{'id':'" + id + "'}");
        operator.awaitState(run, "failed");
        operator.write("PATCH", "/db/Member/" + id, "{'open':true}");
        return run;
    }

    private static String command(String... arguments) {
        return kontor(Stream.concat(Stream.of(arguments), Stream.of("--url", operator.url()))
                        .toArray(String[]::new))
                .toString();
    }

    private static List<Long> pointsAndStockAfter(String run, String id) {
        operator.awaitState(run, "completed");
        var member = operator.get("/db/Member/" + id).path("state");
        return List.of(member.path("points").asLong(), member.path("reserved").asLong());
    }

    @Test
    void aJobKeepsAWriteAndAStepWithItsSecretAndItsDryRunSaysSo() {
        var run = failed("plain", "a");

        assertThat(command("retry", "--rule", "Club.plain", "--state", "failed", "--dry-run"))
                .contains("a retry keeps: step 0 (update Member), step 1 (step login)");
        command("retry", "--rule", "Club.plain", "--state", "failed", "--yes");

        assertThat(pointsAndStockAfter(run, "a")).containsExactly(10L, 1L);
    }

    @Test
    void eachRunOfABatchLeadsToTheQuestionOfTheRunThatExecutesIt() {
        var ids = List.of("first", "second", "third");
        Stream.concat(ids.stream(), Stream.of("stock"))
                .forEach(id -> operator.write(
                        "POST", "/db/Member", "{'id':'" + id + "','points':0,'reserved':0,'open':false}"));
        var runs = ids.stream()
                .map(id -> operator.send("Member.batched", "{'stock':'stock','member':'" + id + "'}"))
                .toList();
        operator.awaitState(runs.getLast(), "failed");
        operator.write("PATCH", "/db/Member/stock", "{'open':true}");
        var question = "step 5 (update Member) of run " + runs.getFirst();

        for (int cancelled = 0; cancelled < 2; cancelled++) {
            var successor = runs.get(cancelled + 1);
            operator.write("POST", "/runs/" + runs.get(cancelled) + "/cancel", "");
            await(() -> operator.get("/runs/" + successor).at("/steps/0/target").asText(), String::isEmpty);
            operator.write("POST", "/runs/" + successor + "/retry", "");
            await(() -> operator.get("/runs/" + successor).toString(), run -> run.contains(question));

            await(() -> operator.get("/runs/" + runs.getLast()).toString(), run -> run.contains("KON-5112"));
            assertThat(command("retry", runs.getLast())).contains("KON-1412", question, "--effects keep");
        }

        command("retry", runs.getLast(), "--effects", "keep");
        assertThat(pointsAndStockAfter(runs.getLast(), "third")).containsExactly(10L, 0L);
    }

    @Test
    void aBatchThatCannotTellWhatIsDoneRefusesToKeepItsEffects() {
        var first = operator.send("Member.counted", "{'stock':'counted','member':'first'}");
        var second = operator.send("Member.counted", "{'stock':'counted','member':'second'}");
        operator.awaitState(first, "sleeping");
        operator.write("POST", "/runs/" + first + "/cancel", "");
        operator.awaitState(second, "failed");

        assertThat(command("retry", second, "--effects", "keep")).contains("KON-1412", "no earlier result can be kept");
        command("retry", second);
        operator.awaitState(second, "sleeping");
    }

    @Test
    void anEffectInDoubtIsNamedAndNeedsAConfirmationAlsoInAJob() {
        var run = failed("told", "b");

        assertThat(command("runs", run)).containsSubsequence("a retry needs --effects for", "step 0 (update Member)");
        assertThat(command("retry", run)).contains("KON-1412", "step 0 (update Member)");
        assertThat(command("retry", run, "--effects", "skip")).contains("expected keep, repeat or repeat-all");
        var job = operator.write("POST", "/jobs?operation=retry&rule=Club.told", "");
        var skipped = await(
                () -> operator.get("/jobs/" + job.path("id").asText() + "/skipped")
                        .path("items"),
                items -> !items.isEmpty());
        assertThat(skipped.toString()).contains(run, "KON-1412", "step 0 (update Member)");
        await(() -> operator.get("/jobs/" + job.path("id").asText()), one -> one.hasNonNull("endedAt"));

        command("retry", "--rule", "Club.told", "--effects", "keep", "--yes");

        assertThat(pointsAndStockAfter(run, "b")).containsExactly(10L, 0L);
    }

    @Test
    void aRetryOfAPausedRuleSaysWhyItIsQueuedAndKeepsItsConfirmation() {
        var run = failed("told", "p");
        operator.write("POST", "/rules/Club.told/pause", "");

        command("retry", run, "--effects", "repeat");
        assertThat(command("runs", run)).containsPattern("queued +.*paused");
        operator.write("POST", "/rules/Club.told/resume", "");

        assertThat(pointsAndStockAfter(run, "p")).containsExactly(20L, 0L);
    }

    @Test
    void aRefundedOrderIsNotShippedAsIfItWereChargedAgain() {
        var run = failed("paid", "e");
        assertThat(operator.get("/runs/" + run).at("/onRetry/kept/0").asText()).contains("next Payment.succeeded");

        operator.write("POST", "/runs/" + run + "/retry", "");

        var stopped = await(
                () -> operator.get("/runs/" + run),
                one -> one.at("/error/code").asText().equals("KON-5112"));
        assertThat(stopped.at("/error/detail").asText()).contains("send Payment.process", "only once");

        command("retry", run, "--effects", "repeat");
        operator.awaitState(run, "completed");
    }

    @Test
    void aStepThatTheFixHasRenamedIsNotRepeatedUnasked() {
        var run = failed("plain", "f");
        stage.deploy(club.edit("\"login\"", "\"sign in\"").jar(folder));

        command("retry", run, "--newest");
        await(
                () -> operator.get("/runs/" + run),
                one -> one.at("/error/code").asText().equals("KON-5112"));
        command("retry", run, "--effects", "keep");

        assertThat(pointsAndStockAfter(run, "f")).containsExactly(10L, 1L);
        stage.deploy(club.jar(folder));
    }

    @Test
    void branchesThatWereReversedWholeBeginAgainWithoutAQuestion() {
        var run = failed("forked", "c");

        operator.write("POST", "/runs/" + run + "/retry", "");

        assertThat(pointsAndStockAfter(run, "c")).containsExactly(0L, 2L);
    }

    @Test
    void theEffectsOfBranchesCanOnlyBeRepeatedAndOnlyOnRequest() {
        var run = failed("forked", "earns");

        assertThat(command("retry", run, "--effects", "keep")).contains("KON-1412", "(update Member) of run ");
        command("retry", run, "--effects", "repeat");

        assertThat(pointsAndStockAfter(run, "earns")).containsExactly(40L, 2L);
    }

    @Test
    void soAreThoseOfACommandThatHasFailedHalfway() {
        var run = failed("asked", "d");

        var refusal = operator.call("POST", "/runs/" + run + "/retry", "");

        assertThat(refusal.path("status").asInt()).isEqualTo(409);
        assertThat(refusal.path("detail").asText()).contains("step 0 (update Member) of run ");
    }
}
