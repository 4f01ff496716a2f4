package kontor.node.personal;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that serve several persons, on a store that erases a copy for all when one of its persons is forgotten. */
@Tag("slow")
final class ForgettingAmongOthersTest {
    private static final Sources CLUB =
            Sources.of("club", "Club").type("club.Member", """
                    @Noun
                    public record Member(String id, @Personal String name, String team, int visits) {
                        @Verb({"listed", "moved", "waved"}) public record Seen(@Subject String id, @Personal String name, String team) {}
                        @Verb public record Visited(String team) {}
                    }
                    """).type("club.Club", """
                    public final class Club implements Business {
                        final Rule list = onBatch($.Member.listed, all -> {
                            all.forEach(one -> db.update($.Member, one.id(), $.Member.visits.plus(1)));
                            var names = all.stream().map(Member.Seen::name).toList().toString();
                            for (var subject : List.of("First", "Second")) {
                                send($.Email.send, Mail.text("desk@example.com", subject, names));
                                sleep(days(1));
                            }
                        }).batch(3, days(1));
                        final Rule move = on($.Member.moved, moved -> {
                            send($.Email.send, Mail.text("desk@example.com", "Moved " + moved.id(), moved.name()));
                            sleep(days(1));
                        }).debounce(seconds(1), Member.Seen::team).exclusive();
                        final Rule visit = on($.Member.visited, visited -> each($.Member, where($.Member.team.is(visited.team())), one -> {
                            sleep(days(1));
                            db.update($.Member, one.id(), $.Member.visits.plus(1));
                        }));
                    }
                    """);

    @TempDir
    static Path folder;

    private static Stage stage;
    private static Operator desk;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        stage = new Stage(folder, CLUB, "kontor.subscriptions.allow = [\"127.0.0.1\", \"localhost\"]");
        desk = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static void join(String team, String... members) {
        for (var id : members) {
            desk.write("POST", "/db/Member/" + id, "{'name':'Sir%s','team':'%s','visits':0}".formatted(id, team));
        }
    }

    private static String seen(String verb, String id) {
        return desk.send("Member." + verb, "{'id':'%s','name':'Sir%s','team':'t'}".formatted(id, id));
    }

    private static void forget(String id) {
        assertThat(kontor("forget", "Member", id, "--url", desk.url()).exit()).isZero();
    }

    private static int visits(String id) {
        return desk.get("/db/Member/" + id).at("/state/visits").asInt();
    }

    private static List<JsonNode> runs(String query) {
        return desk.get("/runs?" + query).get("items").valueStream().toList();
    }

    private static long steps(String run, String kind) {
        return desk.get("/runs/" + run)
                .get("steps")
                .valueStream()
                .filter(step -> step.path("kind").asText().equals(kind))
                .count();
    }

    @Test
    void aBatchGoesOnWithoutItsFirstPersonAndRepeatsNothing() throws IOException {
        join("red", "annabel", "bobbie", "cydney");
        var batch = seen("listed", "annabel");
        var others = List.of(seen("listed", "bobbie"), seen("listed", "cydney"));
        desk.awaitState(batch, "sleeping");

        others.forEach(run -> desk.awaitState(run, "sleeping"));
        assertThat(runs("rule=Club.list&state=sleeping")).hasSize(3);

        forget("annabel");
        desk.wake(batch);
        await(() -> desk.count("Delivery", "{'subject':'Second','body':'[Sirbobbie, Sircydney]'}"), n -> n == 1);
        desk.awaitState(batch, "sleeping");
        desk.finish(batch);

        others.forEach(run -> desk.awaitState(run, "completed"));
        assertThat(steps(batch, "batch")).as("line-ups").isEqualTo(2);
        assertThat(List.of(visits("bobbie"), visits("cydney"))).containsOnly(1);
        assertThat(desk.count("Delivery", "{'body':'[Sirbobbie, Sircydney]'}")).isEqualTo(1);
        assertThat(desk.get("/runs/" + batch).toString()).doesNotContain("Sirannabel");
        forget("bobbie");
        assertThat(desk.get("/runs/" + batch).toString()).doesNotContain("Sirbobbie");
        assertThat(Practice.filesWith(folder, List.of("Sirannabel", "Sirbobbie")))
                .isEmpty();
    }

    @Test
    void theEditThatAForgottenPersonHadSupersededRunsAfterAll() {
        join("grey", "gideon", "harriet", "isidore");
        var holdsTheTurn = seen("moved", "gideon");
        desk.awaitState(holdsTheTurn, "sleeping");
        var older = seen("moved", "harriet");
        var newer = seen("moved", "isidore");

        forget("isidore");
        desk.finish(holdsTheTurn);

        desk.awaitState(newer, "refused");
        desk.awaitState(older, "sleeping");
        await(() -> desk.count("Delivery", "{'subject':'Moved harriet'}"), count -> count == 1);
    }

    @Test
    void theRowOfAForgottenPersonIsNoFailure() {
        join("blue", "dorian", "emmett");
        var parent = desk.send("Member.visited", "{'team':'blue'}");
        var rows = await(() -> runs("rule=Club.visit&state=sleeping"), found -> found.size() == 2);

        forget("dorian");
        rows.forEach(row -> desk.wake(row.get("id").asText()));

        desk.awaitState(parent, "completed");
        assertThat(List.of(visits("dorian"), visits("emmett"))).containsExactly(0, 1);
    }

    @Test
    void theRunThatQueuesAnEventForSubscribersLosesNothingWithItsPerson() {
        join("green", "fenella");
        desk.write("POST", "/subscriptions", "{'url':'" + desk.url() + "/nowhere','events':['Member.waved']}");
        var forward = desk.awaitState(seen("waved", "fenella"), "completed");

        forget("fenella");

        assertThat(forward.toString()).contains("WebhookQueue").doesNotContain("Sirfenella");
        assertThat(desk.get("/runs/" + forward.get("id").asText()).get("steps")).isEqualTo(forward.get("steps"));
    }
}
