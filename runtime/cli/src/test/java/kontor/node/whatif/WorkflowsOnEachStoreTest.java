package kontor.node.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.change.StoreSettings;
import kontor.seeds.Repeats;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the shared stores, choices, cancellations, conversations and checked writes of edition 2 go on after a restart. */
@Tag("slow")
class WorkflowsOnEachStoreTest {
    private static final int VISITS = 12;

    private static final Sources SHOP =
            LongWorkflowsTest.SHOP.type("kiosk.Visit", """
                    @Noun public record Visit(String id, long number) {
                        @Verb public record Made(String id) {}
                        @Verb public record Read(String id) {}
                        @Verb public record Raised(String id, long number) {}
                    }""").edit("public final class Kiosk implements Business {", """
                    @KontorEdition(2) public final class Kiosk implements Business {
                        final Rule count = on($.Visit.made, it -> {
                            db.create($.Visit, new Visit(it.id(), 0));
                            db.upsert($.Visit, new Visit("total", db.count($.Visit, where($.Visit.number.is(0L)))));
                        });
                        final Rule read = on($.Visit.read, it -> send($.Visit.raised, new Visit.Raised(it.id(), db.get($.Visit, it.id()).number() + 1)));
                        final Rule raise = on($.Visit.raised, it -> {
                            sleep(days(1));
                            db.update($.Visit, it.id(), $.Visit.number.to(it.number()));
                        });""");

    @TempDir
    Path folder;

    @Test
    void onPostgres() throws Exception {
        play(StoreSettings.postgres(folder));
    }

    @Test
    @Repeats({"WorkflowsOnEachStoreTest#onPostgres", "CassandraStoreContractTest"})
    void onCassandra() throws Exception {
        play(StoreSettings.cassandra(folder, "workflows"));
    }

    private void play(String store) throws Exception {
        var settings = store + "kontor.shards = 4";
        try (var stage = new Stage(folder, SHOP, settings)) {
            begin(stage.operator());
        }
        try (var stage = new Stage(folder, SHOP, settings)) {
            var desk = stage.operator();
            desk.send("Cart.added", "{'id':'cart','cents':4}");
            desk.send("Cart.paid", "{'id':'cart'}");
            desk.send("Cart.dropped", "{'id':'a'}");
            desk.send("Cart.paid", "{'id':'b'}");
            desk.send("Cart.broken", "{'id':'c'}");

            LongWorkflowsTest.awaitLines(desk, "cart", "total 7");
            LongWorkflowsTest.awaitLines(desk, "a", "packed box2", "unpacked");
            LongWorkflowsTest.awaitLines(desk, "b", "packed box2", "kept false");
            LongWorkflowsTest.awaitLines(desk, "c", "Kiosk.broken KON-2404");

            var raising = desk.get("/runs?rule=Kiosk.raise").at("/items/0/id").asText();
            desk.write("PATCH", "/db/Visit/total", "{'number':50}");
            desk.wake(raising);
            assertThat(desk.awaitState(raising, "refused").path("error").toString())
                    .contains("KON-2420", "Kiosk.read");
        }
    }

    private static void begin(Operator desk) {
        desk.send("Cart.added", "{'id':'cart','cents':1}");
        desk.send("Cart.added", "{'id':'cart','cents':2}");
        desk.send("Cart.ordered", "{'id':'a'}");
        desk.send("Cart.ordered", "{'id':'b'}");
        desk.write(
                "POST",
                "/events",
                IntStream.range(0, VISITS)
                        .mapToObj(
                                "{'specversion':'1.0','source':'/test','id':'v%d','type':'Visit.made','data':{'id':'v%<d'}}"
                                        ::formatted)
                        .collect(Collectors.joining(",", "[", "]")));
        LongWorkflowsTest.awaitRuns(desk, "count", "completed", VISITS);
        assertThat(desk.get("/db/Visit/total").at("/state/number").asInt()).isEqualTo(VISITS);
        desk.send("Visit.read", "{'id':'total'}");
        LongWorkflowsTest.awaitRuns(desk, "raise", "sleeping", 1);
        LongWorkflowsTest.awaitRuns(desk, "fulfil", "sleeping", 2);
    }
}
