package kontor.node.change;

import static kontor.node.change.Operator.json;
import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Policy;
import kontor.kernel.access.Roles;
import kontor.kernel.model.Json;
import kontor.node.webhook.Partner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renames, as those see them who have stored a name: partners, roles, gates, mails and callers. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
final class RenamedForOthersTest {
    private static final Sources FIRST = Sources.of("depot", "Depot")
            .type("depot.Parcel", """
                    @Noun
                    public record Parcel(String id, String label, Size size, List<Stop> stops) {
                        public enum Size { SMALL, LARGE }
                        public record Stop(String city, Size van) {}
                        @Verb public record Stacked(String id, Size size) {}
                    }
                    """)
            .type("depot.Route", "@Noun public interface Route { @Verb record Planned(String id, int hours) {} }")
            .type("depot.Depot", """
                    public final class Depot implements Business {
                        final Rule stack = on($.Parcel.stacked, stacked -> { sleep(days(1)); }).exclusive(Parcel.Stacked::size);
                        final Rule shrink = on($.Parcel.size.becomes(Parcel.Size.SMALL), parcel -> {});
                    }
                    """);

    private static final Sources RENAMED = FIRST.edit("Parcel", "Packet")
            .edit("public record Packet", "@Was(\"Parcel\") public record Packet")
            .edit("String label", "@Was(\"label\") String title")
            .edit("String city", "@Was(\"city\") String town")
            .edit("Size.SMALL", "Size.LITTLE")
            .edit("{ SMALL,", "{ @Was(\"SMALL\") LITTLE,")
            .edit("Route", "Tour")
            .edit("public interface Tour", "@Was(\"Route\") public interface Tour")
            .edit("record Planned", "@Was(\"planned\") record Drawn");

    private static final String OLD = "'label':'one','size':'small','stops':[{'city':'Bern','van':'small'}]";
    private static final String NEW = "'title':'one','size':'little','stops':[{'town':'Bern','van':'little'}]";

    @TempDir
    Path folder;

    private final Partner partner = new Partner();
    private Stage stage;
    private Operator desk;

    private void begin(Sources sources) throws IOException, InterruptedException {
        stage = new Stage(folder, sources, Partner.ALLOWED);
        desk = stage.operator();
    }

    @AfterEach
    void stop() {
        stage.close();
        partner.close();
    }

    private String subscribe(String pattern) {
        return desk.write("POST", "/subscriptions", "{'url':'" + partner.url() + "','events':['" + pattern + "']}")
                .get("id")
                .asText();
    }

    /** Returns the types and data that the partner gets for a change. */
    private List<JsonNode> heard(int count, Runnable change) {
        int before = partner.taken().size();
        change.run();
        return partner.awaitTaken(before + count).stream()
                .skip(before)
                .<JsonNode>map(request -> ((ObjectNode) request.json()).retain("type", "data"))
                .toList();
    }

    private List<JsonNode> created(int count, String id) {
        return heard(count, () -> desk.write("POST", "/db/Parcel/" + id, "{" + OLD + "}"));
    }

    private static JsonNode event(String type, String id, String fields) {
        return json("{'type':'" + type + "','data':{'id':'" + id + "'," + fields + "}}");
    }

    @Test
    void eachPartnerKeepsTheNamesThatItSubscribedWithThroughRenamesAndARollback() throws Exception {
        begin(FIRST);
        List.of("Parcel.created", "Parcel.*", "*", "Route.*", "Parcel.size.becomes(small)")
                .forEach(this::subscribe);

        assertThat(stage.deploy(RENAMED).isSafe(List.of())).isTrue();
        subscribe("Packet.created");

        assertThat(heard(2, () -> desk.send("Tour.drawn", "{'id':'r','hours':2}")))
                .containsOnly(event("Route.planned", "r", "'hours':2"));
        assertEach("p1");

        stage.deploy(RENAMED.edit("@Was(\"label\") String title", "@Was(\"title\") String caption"));
        assertEach("p2");

        stage.deploy(FIRST);
        assertEach("p3");
    }

    private void assertEach(String id) {
        var expected = new ArrayList<>(Collections.nCopies(3, event("Parcel.created", id, OLD)));
        expected.add(event("Packet.created", id, NEW));
        expected.add(event("Parcel.size.becomes(small)", id, OLD));
        assertThat(created(expected.size(), id)).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void aWaitingDeliveryKeepsItsNamesAndAPartnerMovesByNamingTheNewType() throws Exception {
        begin(FIRST);
        var subscription = "/subscriptions/" + subscribe("Parcel.created");
        desk.write("POST", subscription + "/pause", "");
        desk.write("POST", "/db/Parcel/p1", "{" + OLD + "}");
        stage.close();
        begin(RENAMED);

        assertThat(heard(1, () -> desk.write("POST", subscription + "/resume", "")))
                .containsExactly(event("Parcel.created", "p1", OLD));
        desk.write("PATCH", subscription, "{'events':['Packet.created']}");
        assertThat(created(1, "p2")).containsExactly(event("Packet.created", "p2", NEW));
    }

    @Test
    void checkNamesTheSubscriptionsThatKeepTheirNamesAndIsUnsafeIfOneLosesSomething() throws Exception {
        begin(FIRST);
        var rows = subscribe("Parcel.created");
        var routes = subscribe("Route.*");
        var trigger = subscribe("Parcel.size.becomes(small)");

        var followed = checkJar(desk, RENAMED.jar(folder));
        assertThat(followed.exit()).isZero();
        assertThat(followed.out())
                .contains("Packet.created is sent in the names that it had so far to the subscription " + rows);

        var broken = FIRST.edit("String label", "String title")
                .edit("Planned", "Drawn")
                .edit("Size.SMALL", "Size.LARGE")
                .jar(folder);
        var report = checkJar(desk, broken);
        assertThat(report.exit()).isOne();
        assertThat(report.json().get("data"))
                .extracting(line ->
                        line.get("noun").asText() + "." + line.get("field").asText())
                .containsExactly("Parcel.label", "Parcel.size.becomes(small)", "Route.planned");
        assertThat(report.out()).contains(rows, routes, trigger);
        var dropping = "Parcel.label,Parcel.size.becomes(small),Route.planned";
        assertThat(kontor("check", "--business", broken.toString(), "--url", desk.url(), "--dropping", dropping)
                        .exit())
                .isZero();
    }

    @Test
    void aWriteThatIsRepeatedAfterARenameIsADuplicateUnlessItDiffers() throws Exception {
        begin(FIRST);
        desk.call("POST", "/db/Parcel/p1", "{" + OLD + "}", "made");
        desk.call("PATCH", "/db/Parcel/p1", "{'label':'two','size':'small'}", "changed");
        stage.close();
        begin(RENAMED);

        assertThat(List.of(
                        desk.call("POST", "/db/Parcel/p1", "{" + OLD + "}", "made"),
                        desk.call("PATCH", "/db/Packet/p1", "{'title':'two','size':'little'}", "changed")))
                .allSatisfy(answer ->
                        assertThat(answer.has("code")).as("%s", answer).isFalse());
        assertThat(desk.get("/db/Packet/p1/history").get("items")).hasSize(2);
        assertThat(desk.call("PATCH", "/db/Parcel/p1", "{'label':'three','size':'small'}", "changed")
                        .path("code")
                        .asText())
                .isEqualTo("KON-1409");
    }

    @Test
    void aGateOfARenamedConstantStaysOneGateAlsoWithoutTheAnnotation() throws Exception {
        begin(FIRST);
        var first = desk.send("Parcel.stacked", "{'id':'p1','size':'small'}");
        desk.awaitState(first, "sleeping");

        stage.deploy(RENAMED);
        var second = desk.send("Packet.stacked", "{'id':'p2','size':'little'}");
        stage.deploy(RENAMED.edit("@Was(\"SMALL\") ", ""));
        var third = desk.send("Packet.stacked", "{'id':'p3','size':'little'}");
        desk.awaitState(desk.send("Packet.stacked", "{'id':'p4','size':'large'}"), "sleeping");

        desk.awaitState(second, "waiting");
        desk.awaitState(third, "waiting");
        desk.finish(first);
        desk.awaitState(second, "sleeping");
        assertThat(desk.get("/runs/" + third).get("state").asText()).isEqualTo("waiting");
    }

    @Test
    void aPermissionFollowsABusinessThatIsNamedByItsClass() throws Exception {
        begin(FIRST.edit("Depot", "Yard").edit("public final class", "@Was(\"Depot\") public final class"));
        var model = stage.node().deployments().live().get();

        var rights = new Policy(Roles.USUAL, model, _ -> List.of()).rights(List.of("administer:business:Depot"));

        assertThat(List.of("operate:business:Yard", "write:Parcel.stacked"))
                .allMatch(one -> rights.has(Permission.parse(one)));
        assertThat(rights.has(Permission.parse("operate:business:Kontor"))).isFalse();
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void aStreamOfOneTypeGoesOnUnderItsNewName() throws Exception {
        begin(FIRST);
        desk.send("Route.planned", "{'id':'before','hours':1}");
        stage.deploy(RENAMED);
        desk.send("Tour.drawn", "{'id':'after','hours':1}");

        assertThat(desk.stream("type=Route.planned&lastEventId=@0", "data", 2))
                .extracting(data -> Json.parse(data).get("subject").asText())
                .containsExactly("before", "after");
    }

    @Test
    void aRetriedBatchIsADuplicateAndAMailFindsItsAudienceByTheOldNames() throws Exception {
        begin(FIRST);
        var batch =
                "[{'specversion':'1.0','source':'/shop','type':'Parcel.stacked','id':'m1','data':{'id':'p1','size':'small'}}]";
        desk.write("POST", "/events", batch);
        desk.write("POST", "/db/Parcel/p1", "{'label':'ada@example.com','size':'small','stops':[]}");

        stage.deploy(RENAMED);

        assertThat(desk.write("POST", "/events", batch).findValuesAsText("duplicate"))
                .containsExactly("true");
        desk.send(
                "Email.send",
                "{'audience':{'noun':'Parcel','where':{'size':'small'},'address':'label'},'subject':'News','body':'Hello'}");
        desk.awaitMails("ada@example.com", List.of("News"));
    }
}
