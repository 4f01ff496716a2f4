package kontor.node.process;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.change.Crm;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.seeds.Chaos;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A conversation and a long step go on while their node is killed. */
class LongWorkKillNineIT {
    private static final int EVENTS = Chaos.size(600, 100_000);
    private static final int PER_REQUEST = 100;

    @TempDir
    Path folder;

    @AutoClose
    private final Crm crm = new Crm();

    LongWorkKillNineIT() throws IOException {}

    private NodeProcess start() throws IOException {
        var jar = Sources.of("meters", "Meters")
                .type("meters.Meter", """
                        @Noun public record Meter(String id, int count) {
                            @Verb public record Read(String id, int number) {}
                            @Verb public record Resumed(String id, int count) {}
                            @Verb public record Imported(String id) {}
                        }""")
                .type("meters.Crm", crm.client())
                .type("meters.Meters", """
                        public final class Meters implements Business {
                            final Rule open = on($.Meter.read, first -> count(first.id(), first.number())).joiningOpenRun().exclusiveWith("meter");
                            final Rule resume = on($.Meter.resumed, state -> count(state.id(), state.count())).exclusiveWith("meter");

                            static void count(String id, int count) {
                                do {
                                    int number = next($.Meter.read, about(id)).number();
                                    if (number != ++count) {
                                        throw new IllegalStateException(number + " came in place of " + count);
                                    }
                                } while (count % 100 != 0);
                                db.upsert($.Meter, new Meter(id, count));
                                continueAs($.Meter.resumed, new Meter.Resumed(id, count));
                            }

                            final Rule load = on($.Meter.imported, it -> step("load", heartbeat(seconds(2)), (key, progress) -> {
                                for (int line = progress.last(Integer.class).orElse(0); line < 6; progress.save(++line)) {
                                    Crm.call("line", "" + line, key);
                                }
                            }));
                        }""")
                .jar(folder);
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 8");
        return NodeProcess.start(folder, List.of(jar), Map.of("KONTOR_CONF", conf.toString()));
    }

    private static Operator operator(NodeProcess node) {
        return new Operator(node.url().toString());
    }

    @Test
    void aLongStepContinuesAfterAKillAndAfterItsHeartbeatHasStopped() throws IOException {
        try (var node = start()) {
            var run = new CompletableFuture<String>();
            crm.answer(request -> {
                int calls = crm.requests().size();
                if (calls == 3) {
                    run.join();
                    node.kill();
                }
                return calls == 6 ? Crm.Answer.NONE : Crm.Answer.OK;
            });
            run.complete(operator(node).send("Meter.imported", "{'id':'m'}"));
            await(node::isAlive, alive -> !alive);
            node.restart();

            operator(node).awaitState(run.join(), "completed");
            assertThat(crm.requests())
                    .extracting(Crm.Request::id)
                    .containsExactly("0", "1", "2", "2", "3", "4", "4", "5");
            assertThat(crm.requests().stream().map(Crm.Request::key).distinct()).hasSize(1);
        }
    }

    @Test
    void aConversationReceivesEachEventOnceAndItsLastRunIsNoLargerThanAnEarlyOne() throws IOException {
        try (var node = start()) {
            long early = 0;
            for (int sent = PER_REQUEST; sent <= EVENTS; sent += PER_REQUEST) {
                send(node, sent);
                if (sent == EVENTS / 2) {
                    node.kill();
                    node.restart();
                }
                var counted = "{'count':" + sent + "}";
                await(() -> operator(node).count("Meter", counted), meters -> meters == 1);
                early = sent == 3 * PER_REQUEST ? sizeOfLastRun(node) : early;
            }
            assertThat(sizeOfLastRun(node)).isLessThan(early * 3 / 2);
            assertThat(operator(node).get("/runs?state=failed").get("items")).isEmpty();
        }
    }

    private static void send(NodeProcess node, int last) {
        var events = IntStream.rangeClosed(last - PER_REQUEST + 1, last)
                .mapToObj(
                        "{'specversion':'1.0','source':'/test','id':'e%d','type':'Meter.read','data':{'id':'m','number':%<d}}"
                                ::formatted)
                .collect(Collectors.joining(",", "[", "]"));
        operator(node).write("POST", "/events", events);
    }

    private static long sizeOfLastRun(NodeProcess node) {
        var run = operator(node)
                .get("/runs?rule=Meters.resume&state=completed&limit=1")
                .at("/items/0/id")
                .asText();
        return operator(node).get("/runs/" + run).toString().length();
    }
}
