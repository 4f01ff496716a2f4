package kontor.node.change;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kontor.node.access.Caller;
import kontor.node.change.Crm.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps of a business's own code in a node: bodies that block, operators, new releases, roles and persons. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class OwnStepsTest {
    private static final String ROOT_KEY = "the-key-of-this-test-0123456789abcdef";
    private static final String RULES = """
            import static desk.Habits.*;
            public final class Desk implements Business {
                record Card(String holder, String receipt) {}
                static void note(String id) { db.upsert($.Client, new Client(id, "noted")); }

                final Rule plain = on($.Client.plain, job -> {
                    step("post", key -> Crm.call("post", job.id(), key));
                    note(step("namesake"));
                }).retry(Retry.never());
                final Rule hurried = on($.Client.hurried, job -> {
                    step("post", seconds(1), key -> Crm.call("post", job.id(), key));
                }).retry(Retry.never());
                final Rule limited = on($.Client.limited, job -> {
                    step("post", key -> Crm.call("post", job.id(), key));
                }).timeout(seconds(3)).retry(Retry.never());
                final Rule stubborn = on($.Client.stubborn, job -> {
                    step("loop", seconds(1), new Retry(2, seconds(0), seconds(0)), key -> {
                        var before = System.getProperty("desk.loop", "");
                        System.setProperty("desk.loop", before + "(");
                        try {
                            while (before.isEmpty()) {}
                        } finally {
                            System.setProperty("desk.loop", System.getProperty("desk.loop") + ")");
                        }
                    });
                });
                final Rule reading = on($.Client.reading, job -> {
                    for (var known : db.list($.Client, where($.Client.id.is(job.id())))) { note(known.id()); }
                    step("post", Retry.never(), key -> Crm.call("post", job.id(), key));
                });
                final Rule undone = on($.Client.undone, job -> {
                    step("book", key -> Crm.call("book", job.id(), key));
                    undo(() -> step("unbook", key -> Crm.call("unbook", job.id(), key)));
                    step("post", key -> Crm.call("post", job.id(), key));
                }).retry(Retry.never());
                final Rule late = on($.Client.late, job -> {
                    step("book", hours(1), key -> {
                        Crm.call("book", job.id(), key);
                        try { Thread.sleep(hours(1)); } catch (InterruptedException e) { /* It answers late. */ }
                    });
                    undo(() -> step("unbook", key -> Crm.call("unbook", job.id(), key)));
                    step("post", key -> Crm.call("post", job.id(), key));
                }).timeout(seconds(3)).retry(Retry.never());
                final Rule slept = on($.Client.slept, job -> {
                    var card = step("card", Card.class, key -> new Card("ada", Crm.call("first", job.id(), key)));
                    sleep(days(1));
                    step("tell", key -> Crm.call("tell", job.id() + "-" + card.holder(), key));
                });
                final Rule printed = on($.Client.printed, job -> {
                    var name = db.get($.Client, job.id()).name();
                    var payer = db.find($.Client, "payer-" + job.id()).map(Client::name).orElse("");
                    step("print", Card.class, key -> new Card(
                            name.toUpperCase(Locale.ROOT), HexFormat.of().formatHex(payer.getBytes())));
                    sleep(days(1));
                    step("post", key -> Crm.call("post", job.id(), key));
                });
                final Rule minted = on($.Client.mint, job ->
                        step("mint", Client.Token.class, key -> new Client.Token("t0p-secret", job.id())));
                final Rule batched = onBatch($.Client.batched, all -> {
                    for (var one : all) { step("post", key -> Crm.call("post", one.id(), key)); }
                    sleep(days(1));
                }).batch(2, hours(1));
            }""";

    @TempDir
    static Path folder;

    private static Crm crm;
    private static Sources desk;
    private static Path first;
    private static Stage stage;
    private static Operator operator;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        crm = new Crm();
        desk = Sources.of("desk", "Desk")
                .type("desk.Client", """
                        @Noun public record Client(String id, @Personal String name) {
                            @Verb({"plain", "hurried", "limited", "stubborn", "reading", "undone", "late", "slept", "printed"})
                            public record Job(@Subject String id) {}
                            @Verb("batched") public record Entry(@Subject String id, @Personal String name) {}
                            @Verb(value = "mint", reply = Token.class) public record Mint(@Subject String id) {}
                            public record Token(@Secret @Nullable String value, String owner) {}
                        }""")
                .type("desk.Habits", "final class Habits { static String step(String name) { return name; } }")
                .type("desk.Crm", crm.client())
                .type("desk.Desk", RULES);
        first = desk.jar(folder);
        stage = new Stage(folder, first, "kontor.shards = 8");
        operator = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
        crm.close();
    }

    @BeforeEach
    void beginAlike() {
        crm.answer(_ -> Answer.OK);
        stage.deploy(first);
    }

    private static String send(String verb, String id) {
        return operator.send("Client." + verb, "{'id':'" + id + "'}");
    }

    private static void postsGet(Answer answer) {
        crm.answer(request -> request.action().equals("post") ? answer : Answer.OK);
    }

    private static void awaitPost(String id) {
        await(() -> crm.keys("post", id), keys -> !keys.isEmpty());
    }

    private static String errorOf(String run) {
        return operator.awaitState(run, "failed").get("error").toString();
    }

    private static JsonNode retried(String run, String state) {
        operator.write("POST", "/runs/" + run + "/retry", "");
        return operator.awaitState(run, state);
    }

    private static void assertOneKey(String id, int requests) {
        assertThat(crm.keys("post", id)).hasSize(requests);
        assertThat(Set.copyOf(crm.keys("post", id))).hasSize(1);
    }

    // --- bodies that block

    @Test
    void cancellingInterruptsABodyThatWaitsInASocketAndItsSubjectGoesOn() {
        postsGet(Answer.NONE);
        var run = send("plain", "a");
        awaitPost("a");
        postsGet(Answer.OK);
        var next = send("plain", "a");

        operator.write("POST", "/runs/" + run + "/cancel", "");

        operator.awaitState(run, "cancelled");
        operator.awaitState(next, "completed");
        assertThat(crm.keys("post", "a")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void theTimeoutOfAStepOrOfItsRuleEndsABodyThatWaitsInASocket() {
        postsGet(Answer.NONE);
        var hurried = send("hurried", "b");
        var limited = send("limited", "c");

        assertThat(errorOf(hurried))
                .contains("KON-5201", "step 'post' was at work for longer than its timeout of PT1S");
        assertThat(errorOf(limited)).contains("KON-5201", "PT3S");
    }

    @Test
    void aStepThatAnswersAfterTheTimeoutOfItsRuleGetsItsUndo() {
        assertThat(errorOf(send("late", "slow"))).contains("KON-5201").doesNotContain("may have had");

        assertThat(crm.keys("book", "slow")).hasSize(1);
        assertThat(crm.keys("unbook", "slow")).hasSize(1);
        assertThat(crm.keys("post", "slow")).isEmpty();
    }

    @Test
    void aBodyThatIgnoresItsInterruptIsStoppedBeforeTheNextAttemptBegins() {
        var run = send("stubborn", "d");

        await(() -> operator.get("/runs/" + run).path("endedAt"), JsonNode::isTextual);

        assertThat(System.clearProperty("desk.loop")).startsWith("()");
    }

    // --- operators

    @Test
    void anOperatorsRetryAfterAFixHasTheSameKeyAndTheNewBody() {
        postsGet(Answer.DOWN);
        var run = send("plain", "e");
        assertThat(errorOf(run)).contains("KON-2512", "step 'post' failed: IOException", "Crm.java");

        stage.deploy(desk.edit("Crm.call(\"post\"", "Crm.call(\"fixed\""));
        var step = retried(run, "completed").at("/steps/0");

        assertThat(crm.keys("fixed", "e"))
                .isEqualTo(crm.keys("post", "e"))
                .containsExactly(step.at("/request/key").asText());
        assertThat(step.path("attempts").asInt()).isEqualTo(2);
    }

    @Test
    void aStepThatGaveUpIsRepeatedWithItsKeyAlthoughAnEarlierReadWouldDifferNow() {
        postsGet(Answer.DOWN);
        var run = send("reading", "f");
        assertThat(errorOf(run)).contains("KON-2513");
        operator.write("POST", "/db/Client/f", "{'name':'Frida'}");
        postsGet(Answer.OK);

        retried(run, "completed");

        assertOneKey("f", 2);
    }

    @Test
    void afterACompensationOnlyTheStepWithoutAnOutcomeKeepsItsKey() {
        postsGet(Answer.DOWN);
        var run = send("undone", "g");
        errorOf(run);
        operator.write("POST", "/runs/" + run + "/retry", "");
        await(() -> crm.keys("unbook", "g"), keys -> keys.size() == 2);
        errorOf(run);
        postsGet(Answer.OK);

        retried(run, "completed");

        assertOneKey("g", 3);
        assertThat(crm.keys("book", "g")).hasSize(3).doesNotHaveDuplicates();
        assertThat(crm.keys("unbook", "g")).hasSize(2).doesNotHaveDuplicates();
    }

    // --- releases

    private static JsonNode wokenUnder(String id, Sources next) {
        var run = send("slept", id);
        operator.awaitState(run, "sleeping");
        var jar = next.jar(folder);
        var checked = checkJar(operator, jar);
        assertThat(checked.exit()).as(checked::toString).isZero();
        stage.deploy(jar);
        var ended = operator.finish(run);
        assertThat(crm.keys("first", id)).hasSize(1);
        assertThat(crm.keys("second", id)).isEmpty();
        return ended;
    }

    @Test
    void aSleepingRunMovesToAnEditedBodyAndARenamedComponentWithoutExecutingIt() {
        var edited = desk.edit("\"first\"", "\"second\"")
                .edit("String holder", "@Was(\"holder\") String owner")
                .edit("card.holder()", "card.owner()");

        assertThat(wokenUnder("h", edited).path("moves")).hasSize(1);
        assertThat(crm.keys("tell", "h-ada")).hasSize(1);
    }

    @Test
    void aSleepingRunStaysWithItsReleaseIfAStepIsRenamed() {
        var edited = desk.edit("\"first\"", "\"second\"").edit("step(\"card\"", "step(\"pass\"");

        assertThat(wokenUnder("i", edited).path("stays").asText()).contains("was step card, now it is step pass");
    }

    @Test
    void aSleepingRunStaysWithItsReleaseIfItsResultLacksAComponent() {
        assertThat(wokenUnder("j", desk.edit("holder", "bearer")).path("stays").asText())
                .contains("has no 'bearer'");
        assertThat(crm.keys("tell", "j-ada")).hasSize(1);
    }

    @Test
    void aRunThatAStopHasCutOffInABodyContinuesWithTheFixedBodyAndItsKey() throws IOException, InterruptedException {
        var own = Files.createDirectory(folder.resolve("stopped"));
        var settings = "kontor { shards = 8, shutdown = 1 ms }";
        postsGet(Answer.NONE);
        String run;
        try (var before = new Stage(own, first, settings)) {
            run = before.operator().send("Client.plain", "{'id':'r'}");
            awaitPost("r");
        }

        try (var after = new Stage(own, desk.edit("Crm.call(\"post\"", "Crm.call(\"fixed\""), settings)) {
            after.operator().awaitState(run, "completed");
        }

        assertThat(crm.keys("fixed", "r")).hasSize(1).isEqualTo(crm.keys("post", "r"));
    }

    // --- persons and roles

    @Test
    void aResultThatHoldsAPersonIsForgottenWithThePersonAndItsBodyIsNotRepeated() {
        operator.write("POST", "/db/Client/k", "{'name':'Karla Quist'}");
        var run = send("printed", "k");
        assertThat(operator.awaitState(run, "sleeping").toString()).contains("KARLA QUIST");

        operator.write("POST", "/db/Client/k/forget", "");
        operator.call("POST", "/runs/" + run + "/wake", "");

        var ended = await(() -> operator.get("/runs/" + run), found -> found.hasNonNull("endedAt"));
        assertThat(ended.toString()).contains("KON-3601").doesNotContainIgnoringCase("quist");
        assertThat(ended.at("/steps/2/attempts").asInt()).isOne();
        assertThat(crm.keys("post", "k")).isEmpty();
    }

    @Test
    void aResultIsForgottenWithAPersonThatItHoldsInNoReadableForm() {
        operator.write("POST", "/db/Client/p", "{'name':'Paula Roth'}");
        operator.write("POST", "/db/Client/payer-p", "{'name':'Udo'}");
        var run = send("printed", "p");
        assertThat(operator.awaitState(run, "sleeping").toString()).contains("\"55646f\"");

        operator.write("POST", "/db/Client/payer-p/forget", "");

        assertThat(operator.get("/runs/" + run).toString()).doesNotContain("\"55646f\"");
    }

    @Test
    void theDigestsOfAStepsArgumentsAreErasedWithThePersonsOfItsRun() {
        operator.write("POST", "/db/Client/dg", "{'name':'Dora Gil'}");
        var run = send("printed", "dg");
        operator.awaitState(run, "sleeping");
        assertThat(kontor("export", "--run", run, "--url", operator.url()).out())
                .contains("arguments\":\"");

        operator.write("POST", "/db/Client/dg/forget", "");

        assertThat(kontor("export", "--run", run, "--url", operator.url()).out())
                .contains("arguments\":null");
    }

    @Test
    void aResultIsHiddenFromThoseWhoOnlyOperate() throws IOException, InterruptedException {
        var keys = Files.writeString(folder.resolve("keys"), "root=" + ROOT_KEY);
        var settings = "kontor { shards = 8, http.keys-file = \"%s\" }".formatted(keys);
        try (var guarded = new Stage(Files.createDirectory(folder.resolve("guarded")), first, settings)) {
            var root = new Caller(guarded.node().url(), ROOT_KEY);
            var run = root.post("/events", "{'type':'Client.mint','data':{'id':'q'}}", "Prefer", "wait=60")
                    .at("/runs/0/id");
            var key = root.post("/keys", "{'name':'night','roles':['operate']}").at("/key");

            var step = root.with(key).get("/runs/" + run).json().at("/steps/0");

            assertThat(step.path("target").asText()).isEqualTo("mint");
            assertThat(step.has("hidden") && step.path("result").isNull())
                    .as(step::toString)
                    .isTrue();
            assertThat(root.get("/runs/" + run).at("/steps/0/result/owner")).isEqualTo("q");
        }
    }

    @Test
    void aBatchThatLosesAPersonDoesNotGuessWhoseStepWasDone() {
        operator.write("POST", "/db/Client/l", "{'name':'Lena Voss'}");
        var runs = List.of(
                operator.send("Client.batched", "{'id':'l','name':'Lena Voss'}"),
                operator.send("Client.batched", "{'id':'m','name':'Mats Wirth'}"));
        awaitPost("l");
        awaitPost("m");
        var leader = await(
                        () -> runs.stream()
                                .filter(run ->
                                        operator.get("/runs/" + run).toString().contains("\"kind\":\"sleep\""))
                                .toList(),
                        found -> !found.isEmpty())
                .getFirst();

        operator.write("POST", "/db/Client/l/forget", "");
        operator.wake(leader);

        assertThat(errorOf(leader)).contains("KON-5302", "step post");
        assertOneKey("m", 1);
    }

    @Test
    void aSecretComponentReachesTheCallerAndNotTheRecord() {
        var answer = new Caller(operator.url(), "")
                .post("/events", "{'type':'Client.mint','data':{'id':'n'}}", "Prefer", "wait=60");

        assertThat(answer.at("/result/value")).isEqualTo("t0p-secret");
        assertThat(operator.awaitState(answer.at("/runs/0/id"), "completed").toString())
                .contains("\"owner\":\"n\"")
                .doesNotContain("t0p-secret");
    }

    @Test
    void aStepIsShownByItsName() {
        var run = send("plain", "o");
        operator.awaitState(run, "completed");

        assertThat(kontor("runs", run, "--url", operator.url()).out()).containsPattern("0 +step +post ");
        assertThat(operator.get("/rules").toString()).contains("{\"kind\":\"calls\",\"target\":\"step.post\"}");
        assertThat(new Caller(operator.url(), "").get("/metrics").text())
                .contains(
                        "kontor_steps_total{kind=\"step\"}",
                        "kontor_connector_calls_seconds_count{connector=\"step\",operation=\"post\",outcome=\"done\"}");
    }
}
