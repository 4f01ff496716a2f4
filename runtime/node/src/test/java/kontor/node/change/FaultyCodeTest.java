package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A business from a jar throws, loops and blocks in a node. Code that is stopped says so in a system property. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class FaultyCodeTest {
    private static final Sources LAB =
            Sources.of("lab", "Lab").type("lab.Sample", """
                    @Noun public record Sample(String id, int value, @Nullable Mark mark) {
                        @Verb({"keyed", "filtered", "hurried", "plain", "slept"})
                        public record Probe(@Subject String id, String fault) {}
                        @Verb(value = "ask", reply = Answer.class) public record Ask(@Subject String id, int depth) {}
                        public record Answer(Object value) {}
                        public record Mark(String fault) {
                            public Mark { Lab.act("mark", fault); }
                            @Override public String toString() {
                                if (Thread.currentThread().getName().contains("dispatcher")) throw new StackOverflowError();
                                return fault;
                            }
                        }
                    }""").type("lab.Lab", """
                    public final class Lab implements Business {
                        static int act(String id, String fault) {
                            try {
                                switch (fault) {
                                    case "recurse" -> act(id, fault);
                                    case "loop" -> { while (true) { try { id.length(); } catch (Throwable e) {} } }
                                    case "stream" -> java.util.stream.Stream.generate(() -> 1).anyMatch(n -> n == 2);
                                    case "sleep" -> Thread.sleep(Long.MAX_VALUE);
                                    case "exit" -> System.exit(3);
                                    case "interrupt" -> Thread.currentThread().interrupt();
                                    default -> {}
                                }
                                return 1;
                            } catch (InterruptedException e) {
                                return 0;
                            } finally {
                                if (!fault.equals("recurse")) System.setProperty("lab." + id + "." + fault, Thread.currentThread().getName());
                            }
                        }
                        static void note(String id) { db.upsert($.Sample, new Sample(id, 1, null)); }

                        final Rule keyed = on($.Sample.keyed, p -> { note(p.id()); }).concurrency(1, p -> act(p.id(), p.fault()));
                        final Rule filtered = on($.Sample.filtered, p -> { note(p.id()); }).when(p -> act(p.id(), p.fault()) > 0);
                        final Rule hurried = on($.Sample.hurried, p -> { act(p.id(), p.fault()); })
                                .timeout(seconds(1)).retry(Retry.never());
                        final Rule plain = on($.Sample.plain, p -> {
                            undo(() -> note("undone-" + p.id()));
                            if (p.id().equals("record")) db.get($.Sample, "marked"); else act(p.id(), p.fault());
                            note(p.id());
                        }).retry(Retry.never());
                        final Rule slept = on($.Sample.slept, p -> { sleep(days(1)); note(p.id()); });
                        final Rule marked = on($.Sample.mark.becomes(new Sample.Mark("none")), s -> { note("saw-" + s.id()); });
                        final Rule ask = on($.Sample.ask, ask -> {
                            Object value = 1;
                            for (int i = 0; i < ask.depth(); i++) value = List.of(value);
                            return new Sample.Answer(value);
                        });
                    }""");

    @TempDir
    static Path folder;

    private static Stage stage;
    private static Operator operator;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        stage = new Stage(folder, LAB);
        operator = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static String send(String verb, String id, String fault) {
        return operator.send("Sample." + verb, "{'id':'" + id + "','fault':'" + fault + "'}");
    }

    private static String errorOf(String run) {
        return operator.awaitState(run, "failed").get("error").toString();
    }

    private static void awaitStopped(String id, String fault) {
        Operator.await(() -> System.getProperty("lab." + id + "." + fault, ""), thread -> !thread.isEmpty());
    }

    @Test
    void aKeyOrTestThatDoesNotReturnIsStoppedAndItsSubjectGoesOn() {
        assertThat(errorOf(send("keyed", "a", "recurse"))).contains("KON-5300", "StackOverflowError");
        assertThat(errorOf(send("keyed", "a", "loop"))).contains("KON-5300", "Lab.java");
        assertThat(errorOf(send("keyed", "a", "stream"))).contains("KON-5300");
        assertThat(errorOf(send("filtered", "a", "sleep"))).contains("KON-5300", "was blocked");

        operator.awaitState(send("keyed", "a", "none"), "completed");
        operator.awaitState(send("filtered", "a", "none"), "completed");
        awaitStopped("a", "loop");
        awaitStopped("a", "stream");
        awaitStopped("a", "sleep");
    }

    @Test
    void bodiesThatLoopAreStoppedAfterTheirTimeout() {
        var runs = IntStream.range(0, 3)
                .mapToObj(i -> send("hurried", "b" + i, "loop"))
                .toList();

        runs.forEach(run -> assertThat(errorOf(run)).contains("KON-5201"));
        operator.awaitState(send("plain", "b", "none"), "completed");
        IntStream.range(0, 3).forEach(i -> awaitStopped("b" + i, "loop"));
    }

    @Test
    void aBodyThatNeverComesToAStepCanBeCancelled() {
        var run = send("plain", "c", "loop");
        Operator.await(() -> operator.get("/runs/" + run).toString(), shown -> shown.contains("\"undo\""));
        operator.write("POST", "/runs/" + run + "/cancel", "");

        operator.awaitState(run, "cancelled");
        operator.awaitState(send("plain", "c", "none"), "completed");
        awaitStopped("c", "loop");
    }

    @Test
    void aConstructorThatBlocksFailsTheRunWhichIsUndone() {
        operator.write("POST", "/db/Sample", "{'id':'marked','value':0,'mark':{'fault':'sleep'}}");

        assertThat(errorOf(send("plain", "record", "none"))).contains("KON-5202", "a record's own code was blocked");
        assertThat(operator.get("/db/Sample/undone-record").at("/state/value").asInt())
                .isEqualTo(1);
    }

    @Test
    void aBodyCannotEndTheProcess() {
        assertThat(errorOf(send("plain", "d", "exit"))).contains("KON-5001", "cannot end the node");
    }

    @Test
    void anInterruptThatABodyLeavesHarmsNoStep() {
        operator.awaitState(send("plain", "e", "interrupt"), "completed");
    }

    @Test
    void theValueOfATriggerIsNotAskedByAnEntity() {
        operator.write("POST", "/db/Sample", "{'id':'f','value':0,'mark':{'fault':'none'}}");

        Operator.await(() -> operator.count("Sample", "{'id':'saw-f'}"), count -> count == 1);
    }

    @Test
    void anAnswerThatNoStoreCouldReadFailsItsRun() {
        operator.call("POST", "/events", "{'type':'Sample.ask','data':{'id':'g','depth':200}}");

        var failed = Operator.await(
                () -> operator.get("/runs?rule=Lab.ask&state=failed").toString(), runs -> runs.contains("Lab.ask"));
        assertThat(failed).contains("KON-5108", "128 levels");
    }

    @Test
    void aBusinessWhoseInitialiserThrowsIsRefusedAndTheNodeGoesOn() {
        var broken = LAB.edit(
                "static void note(", "static { if (true) throw new AssertionError(\"unset\"); } static void note(");

        assertThatThrownBy(() -> stage.deploy(broken))
                .hasMessageContaining("AssertionError: unset")
                .extracting("code")
                .isEqualTo("KON-1109");
        operator.awaitState(send("plain", "h", "none"), "completed");
    }

    @Test
    void aNodeStartsWithAStoredMessageThatOverflowsAKey(@TempDir Path own) throws IOException, InterruptedException {
        String run;
        try (var first = new Stage(own, LAB)) {
            run = first.operator().send("Sample.slept", "{'id':'i','fault':'recurse'}");
            first.operator().awaitState(run, "sleeping");
        }
        var keyed = LAB.edit("note(p.id()); });\n", "note(p.id()); }).concurrency(1, p -> act(p.id(), p.fault()));\n");
        try (var second = new Stage(own, keyed)) {
            second.operator().finish(run);
        }
    }
}
