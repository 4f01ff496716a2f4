package kontor.node.change;

import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kontor.node.access.Caller;
import kontor.node.personal.Practice;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Branches on a node, where they meet an operator, new releases and forgetting. */
@Tag("slow")
final class BranchesTest {
    private static final Sources BROKER =
            Sources.of("broker", "Broker").type("broker.Client", """
                    @Noun
                    public record Client(String id, @Personal String name) {
                        @Verb({"compared", "named", "greeted", "checked"}) public record Some(List<String> ids) {}
                        @Verb public record Mention(String id, String text) {}
                    }""").type("broker.Broker", """
                    public final class Broker implements Business {
                        public record Offer(String insurer, int price) {}

                        final Rule compare = on($.Client.compared, some -> {
                            var offers = all(some.ids(), Offer.class, atOnce(2), id -> {
                                sleep(days(1));
                                return new Offer("Old " + id, 7);
                            });
                            mail(some.ids().getFirst(), offers.stream().map(offer -> offer.insurer() + " " + offer.price()).toList());
                        });

                        final Rule name = on($.Client.named, some -> {
                            var names = all(some.ids(), String.class, id -> db.get($.Client, id).name());
                            send($.Client.mention, new Client.Mention("m", "I saw " + names.getFirst()));
                            sleep(days(1));
                        });

                        final Rule greet = on($.Client.greeted, some -> {
                            all(some.ids(), atOnce(9), id -> mail("greeted", db.get($.Client, id).name()));
                            sleep(days(1));
                        });

                        final Rule check = on($.Client.checked, some -> mail("checked", all(some.ids(), Integer.class, id -> {
                            mail("asked", id);
                            return first(List.of(id), Integer.class, one -> db.get($.Client, one).id().length());
                        }))).retry(Retry.never());

                        static void mail(String to, Object subject) {
                            send($.Email.send, Mail.text(to + "@example.com", subject.toString(), "Hello"));
                        }
                    }""");

    @TempDir
    static Path folder;

    private static Stage stage;
    private static Operator desk;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        stage = new Stage(folder, BROKER);
        desk = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static void register(String id, String name) {
        desk.write("POST", "/db/Client/" + id, "{'name':'" + name + "'}");
    }

    private static String send(String verb, String... ids) {
        return desk.send("Client." + verb, "{'ids':['" + String.join("','", ids) + "']}");
    }

    private static void forget(String id) {
        assertThat(kontor("forget", "Client", id, "--url", desk.url()).exit()).isZero();
    }

    /** Waits until this many branches are asleep, and returns their runs. One that has ended stays open until its parent hears of it. */
    private static List<String> sleeping(String parent, int count) {
        return Operator.await(
                () -> desk.get("/runs/" + parent)
                        .at("/branches/open")
                        .valueStream()
                        .filter(branch -> branch.get("state").asText().equals("sleeping"))
                        .map(branch -> branch.get("run").asText())
                        .toList(),
                asleep -> asleep.size() == count);
    }

    @Test
    void retryingTheParentContinuesItsFailedBranchesAtAnyDepth() {
        register("a", "Anna");
        var run = send("checked", "a", "bb");
        assertThat(desk.awaitState(run, "failed").get("error").toString()).contains("KON-2530", "item 1", "KON-2404");

        register("bb", "Bert");
        desk.write("POST", "/runs/" + run + "/retry", "");

        desk.awaitMails("checked@example.com", List.of("[1, 2]"));
        assertThat(desk.count("Delivery", "{'to':'asked@example.com'}")).isEqualTo(2);
    }

    @Test
    void sleepingBranchesMoveToANewReleaseUnlessTheirResultHasAnotherForm() {
        var moves = send("compared", "m1", "m2");
        var stays = send("compared", "s1", "s2", "s3");
        var edited = BROKER.edit("Old ", "New ").edit("atOnce(2)", "atOnce(5)");
        var asleep = sleeping(moves, 2);
        sleeping(stays, 2);
        assertThat(desk.get("/runs/" + asleep.getFirst()).get("parent").asText())
                .isEqualTo(moves);
        assertThat(kontor("runs", stays, "--url", desk.url()).out()).contains("0 of 3 branches done");

        stage.deploy(edited);
        asleep.forEach(desk::wake);
        desk.awaitMails("m1@example.com", List.of("[New m1 7, New m2 7]"));

        var renamed = edited.edit("int price", "@Was(\"price\") int premium").edit("offer.price()", "offer.premium()");
        assertThat(checkJar(desk, renamed.jar(folder)).out()).contains("results of another form");
        stage.deploy(renamed);
        sleeping(stays, 2).forEach(desk::finish);
        sleeping(stays, 1).forEach(desk::finish);

        desk.awaitMails("s1@example.com", List.of("[Old s1 7, Old s2 7, Old s3 7]"));
        assertThat(desk.awaitState(stays, "completed").get("moves")).hasSize(1);
    }

    @Test
    void aPersonInAResultIsErasedFromTheParentAndItsMessages() throws IOException {
        register("q", "Quirin Xylander");
        register("r", "Rosa Wendelin");
        var run = send("named", "q", "r");
        assertThat(desk.awaitState(run, "sleeping").toString()).contains("Xylander");
        Operator.await(() -> desk.get("/events?type=Client.mention").toString(), shown -> shown.contains("Xylander"));
        assertThat(Practice.filesWith(folder.resolve("data"), List.of("Xylander", "Wendelin")))
                .isEmpty();

        forget("q");

        var shown = desk.get("/runs/" + run) + " " + desk.get("/events?limit=1000") + desk.get("/runs?limit=1000");
        assertThat(shown).doesNotContain("Xylander").contains("Wendelin");
        desk.wake(run);
        assertThat(desk.awaitState(run, "failed").at("/error/code").asText()).isEqualTo("KON-3602");
    }

    @Test
    void itemsAndResultsAreOnlyForThoseWhoMayReadEverything() {
        register("z", "Zita Zeller");
        var run = send("named", "z");
        var branch = desk.awaitState(run, "sleeping").at("/steps/1/request/run").asText();
        var key = desk.write("POST", "/keys", "{'name':'narrow','roles':['read:business:Broker']}")
                .get("key")
                .asText();
        var narrow = new Caller(desk.url(), key);

        assertThat(desk.get("/runs/" + branch).get("result").toString()).contains("Zeller");
        assertThat(narrow.get("/runs/" + branch).json().get("result").isNull()).isTrue();
        assertThat(narrow.get("/runs/" + run).at("/steps/1/hidden")).isEqualTo("read");
        assertThat(narrow.get("/runs?limit=1000").text()).contains(branch).doesNotContain("Zeller");
    }

    @Test
    void theEffectsOfBranchesAreThoseOfTheirRule() {
        var greet = desk.get("/rules")
                .get("items")
                .valueStream()
                .filter(rule -> rule.get("rule").asText().equals("Broker.greet"));

        assertThat(greet).singleElement().asString().contains("Email.send");
    }

    @Test
    void aBranchWithoutAResultLeavesNothingOfItsPersonInTheParent() {
        register("g", "Gerda Ypsilanti");
        var run = send("greeted", "g");
        desk.awaitState(run, "sleeping");

        forget("g");

        assertThat(desk.finish(run).get("state").asText()).isEqualTo("completed");
    }
}
