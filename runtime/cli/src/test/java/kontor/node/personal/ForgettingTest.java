package kontor.node.personal;

import static kontor.node.change.Operator.await;
import static kontor.node.change.Operator.json;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.node.change.Operator;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.personal.Practice.Person;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node, on which each test has clients of its own. */
@Tag("slow")
final class ForgettingTest {
    @TempDir
    static Path folder;

    private static Stage stage;
    private static Operator desk;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        // The first release has no personal data, so the second one switches encryption on in a running node.
        stage = new Stage(
                folder, Practice.SOURCES.edit("@Personal(of = \"client\")", "").edit("@Personal", ""));
        desk = stage.operator();
        Practice.register(desk, new Person("early", "Earlybird Plaintext"));
        desk.write("POST", "/db/Client/legacy", "{'name':'Legacy'}");
        assertThat(folder.resolve("data/personal-keys")).doesNotExist();
        assertThat(desk.call("POST", "/db/Client/early/forget", "").path("code").asText())
                .isEqualTo("KON-3606");
        stage.deploy(Practice.SOURCES);
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static Printed forget(String noun, String id) {
        return kontor("forget", noun, id, "--url", desk.url());
    }

    private static JsonNode state(String noun, String id) {
        return desk.get("/db/" + noun + "/" + id).get("state");
    }

    private static String where(String json) {
        return "where=" + URLEncoder.encode(json.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    private static void assertReplays(String noun, String id) {
        var report = desk.call("POST", "/db/" + noun + "/" + id + "/replay", "");
        assertThat(report.path("matches").asBoolean()).as(report::toString).isTrue();
    }

    @Test
    void aForgottenPersonIsGoneEverywhereAndOthersStay() throws IOException {
        var ada = new Person("ada", "Adalind Lovelace");
        var bob = new Person("bob", "Bobbington Babbage");
        var adasRun = Practice.treat(desk, ada);
        var bobsRun = Practice.treat(desk, bob);
        assertThat(Practice.shown(desk)).contains(ada.traces());
        assertThat(Practice.filesWith(folder, ada.traces()))
                .as("files, before she is forgotten")
                .isEmpty();
        assertThat(Practice.filesWith(folder, List.of("Earlybird")))
                .as("the search finds plain text")
                .isNotEmpty();
        assertReplays("Client", "ada");

        assertThat(forget("Client", "ada").out()).isEqualToIgnoringNewLines("Client ada is forgotten");

        assertThat(Practice.shown(desk)).doesNotContain(ada.traces()).contains(bob.traces());
        assertThat(state("Client", "ada"))
                .isEqualTo(json("{'id':'ada','name':null,'email':null,'born':null,'weight':0,'plan':'ada'}"));
        assertThat(desk.write("PATCH", "/db/Visit/v-ada", "{'fee':45}").get("state"))
                .isEqualTo(json("{'id':'v-ada','client':'ada','findings':null,'fee':45}"));
        assertThat(desk.get("/db/Client/ada/history").findValuesAsText("version"))
                .containsExactly("1", "2");
        assertThat(desk.count("Delivery", "{'to':'[forgotten]','body':'[forgotten]'}"))
                .isGreaterThanOrEqualTo(3);
        desk.awaitMails(bob.email(), List.of("Welcome", "Circular"));
        assertReplays("Client", "ada");
        assertReplays("Visit", "v-ada");
        desk.get("/db/Delivery")
                .get("items")
                .forEach(row -> assertReplays("Delivery", row.get("id").asText()));
        assertThat(kontor("verify", "--url", desk.url()).out()).isEqualToIgnoringNewLines("all histories are intact");

        desk.wake(adasRun);
        assertThat(desk.awaitState(adasRun, "refused").toString()).contains("KON-3601");
        desk.finish(bobsRun);
        await(() -> desk.count("Delivery", "{'subject':'Reminder bob'}"), count -> count == 1);
        assertThat(desk.count("Delivery", "{'subject':'Reminder ada'}")).isZero();
        assertThat(forget("Client", "ada").exit()).as("once more").isZero();
    }

    @Test
    void aSleepingRunThatAlsoConcernsOthersFailsWhereSomebodySeesIt() {
        Practice.register(desk, new Person("cleo", "Cleopatra Philopator"));
        var run = desk.send("Client.compare", "{'client':'cleo'}");
        desk.awaitState(run, "sleeping");

        desk.awaitState(desk.send("Client.leave", "{'client':'cleo'}"), "completed");
        desk.wake(run);

        assertThat(desk.awaitState(run, "failed").toString())
                .contains("KON-3602", "Earlybird")
                .doesNotContain("Cleopatra");
        var later = desk.send("Client.compare", "{'client':'cleo'}");
        desk.awaitState(later, "sleeping");
        desk.finish(later);
    }

    @Test
    void aBatchLosesEachForgottenMemberAndKeepsTheOthers() throws IOException {
        var run = desk.send("Client.greet", "{'id':'b-1','name':'Gustavine Quillfeather'}");
        desk.send("Client.greet", "{'id':'b-2','name':'Halcyone Brambleworth'}");
        assertThat(forget("Client", "b-1").exit()).isZero();
        desk.send("Client.greet", "{'id':'b-3','name':'Ivorine Thistledown'}");

        assertThat(desk.awaitState(run, "completed").toString())
                .contains("Halcyone", "Ivorine")
                .doesNotContain("Gustavine");
        await(() -> desk.count("Delivery", "{'subject':{'$startsWith':'Greeting'}}"), count -> count == 2);

        assertThat(forget("Client", "b-3").exit()).isZero();
        assertThat(desk.get("/runs/" + run).toString()).contains("Halcyone").doesNotContain("Ivorine");
        assertThat(Practice.filesWith(folder, List.of("Gustavine", "Halcyone", "Ivorine")))
                .isEmpty();
    }

    @Test
    void aWaitFindsAMessageByAPersonalValue() {
        var dora = new Person("dora", "Dorothea Erxleben");
        Practice.register(desk, dora);
        var run = desk.send("Client.expect", "{'client':'dora'}");
        desk.awaitState(run, "waiting");

        desk.send("Client.confirm", "{'id':'dora','email':'" + dora.email() + "'}");

        assertThat(desk.awaitState(run, "completed").toString()).contains(dora.email());
        forget("Client", "dora");
        assertThat(desk.get("/runs/" + run).toString()).doesNotContain(dora.email());
    }

    @Test
    void aMessageThatNamesNobodyGoesWithThePersonThatItCreated() {
        var run = desk.send("Client.enquire", "{'name':'Emmylou Noether','email':'emmylou@example.org'}");
        desk.awaitState(run, "completed");
        var id = desk.get("/db/Client?" + where("{'name':'Emmylou Noether'}"))
                .at("/items/0/id")
                .asText();
        assertThat(desk.get("/events?type=Client.enquire").toString()).contains("Emmylou");

        assertThat(forget("Client", id).exit()).isZero();

        assertThat(desk.get("/events?type=Client.enquire").toString()).doesNotContainIgnoringCase("Emmylou");
    }

    @Test
    void aForgottenIdTakesNoPersonalValuesAndItsUniqueValueIsFree() {
        var fay = new Person("fay", "Fayette Ajzenberg");
        Practice.register(desk, fay);
        var again = "{'name':'Somebody','email':'" + fay.email().toUpperCase(java.util.Locale.ROOT) + "'}";
        assertThat(desk.call("POST", "/db/Client/fay-2", again).path("code").asText())
                .isEqualTo("KON-2411");
        assertThat(desk.call("POST", "/db/Client/e-2", "{'name':'Twin','email':'earlybird.plaintext@example.org'}")
                        .path("code")
                        .asText())
                .as("a value from before the field was personal")
                .isEqualTo("KON-2411");

        desk.write("DELETE", "/db/Client/fay?forget", "");

        assertThat(desk.get("/db/Client/fay").path("status").asInt()).isEqualTo(410);
        assertThat(desk.get("/db/Client/fay?version=1").toString())
                .doesNotContain("Fayette")
                .contains("basic");
        assertThat(desk.call("POST", "/db/Client/fay", "{'name':'Back'}")
                        .path("code")
                        .asText())
                .isEqualTo("KON-3607");
        assertThat(desk.call("POST", "/db/Visit/v-fay", "{'client':'fay','findings':'new','fee':1}")
                        .path("status")
                        .asInt())
                .isEqualTo(410);
        desk.write("POST", "/db/Visit/v-fay", "{'client':'fay','fee':1}");
        desk.write("POST", "/db/Client/fay-2", again);
    }

    @Test
    void neitherARepeatedMessageNorAHeldMailBringsAPersonBack() {
        var register =
                "{'type':'Client.register','id':'ida-1','data':{'id':'ida','name':'Idalia Noddack','email':'idalia@example.org'}}";
        desk.awaitState(desk.write("POST", "/events", register).at("/runs/0/id").asText(), "completed");
        desk.awaitMails("idalia@example.org", List.of("Welcome"));
        var mail = desk.get("/db/Delivery?" + where("{'to':'idalia@example.org'}"))
                .at("/items/0/id")
                .asText();
        forget("Client", "ida");

        assertThat(desk.write("POST", "/events", register).path("duplicate").asBoolean())
                .isTrue();
        desk.awaitState(desk.send("Delivery.release", "{'id':'" + mail + "'}"), "completed");

        assertThat(desk.get("/events/ida-1").get("data")).isEqualTo(json("{'id':'ida','name':null,'email':null}"));
        assertThat(state("Delivery", mail).get("state").asText()).isEqualTo("failed");
    }

    @Test
    void aValueFollowsItsVisitToAnotherClient() {
        desk.write("POST", "/db/Client/wrong", "{'name':'Wrong'}");
        desk.write("POST", "/db/Client/right", "{'name':'Right'}");
        desk.write("POST", "/db/Visit/moved", "{'client':'wrong','findings':'sprained','fee':1}");
        desk.write("PATCH", "/db/Visit/moved", "{'client':'right'}");

        forget("Client", "wrong");
        assertThat(state("Visit", "moved").get("findings").asText()).isEqualTo("sprained");
        forget("Client", "right");
        assertThat(desk.get("/db/Visit/moved/history").toString()).doesNotContain("sprained");
    }

    @Test
    void conditionsAndSortsWorkOnPersonalFieldsPageByPage() {
        for (int i = 0; i < 7; i++) {
            desk.write(
                    "POST",
                    "/db/Client/q" + i,
                    "{'name':'Query %d','weight':%d,'plan':'query'}".formatted(9 - i, 50 + i % 2));
        }

        assertThat(pages(where("{'weight':50}"))).containsExactly("q0", "q2", "q4", "q6");
        assertThat(pages(where("{'plan':'query','weight':51}") + "&sort=-id")).containsExactly("q5", "q3", "q1");
        assertThat(pages(where("{'plan':'query'}") + "&sort=-weight,name"))
                .containsExactly("q5", "q3", "q1", "q6", "q4", "q2", "q0");
        assertThat(desk.count("Client", "{'$or':[{'name':{'$startsWith':'Query 9'}},{'id':'q1'}]}"))
                .isEqualTo(2);
    }

    private static List<String> pages(String query) {
        var ids = new ArrayList<String>();
        var cursor = "";
        do {
            var page = desk.get(
                    "/db/Client?limit=2&" + query + "&cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
            page.get("items").forEach(row -> ids.add(row.get("id").asText()));
            cursor = page.get("cursor").asText("");
        } while (!cursor.isEmpty());
        return ids;
    }

    @Test
    void forgettingSaysWhenItCannotKeepItsPromise() {
        assertThat(forget("Client", "legacy").err()).contains("KON-3605", "up to version 1");
        assertThat(forget("Client", "nobody").err()).contains("KON-2404", "nothing was erased");
        assertThat(forget("Delivery", "d-1").err()).contains("KON-3606", "one of: Client");
        assertThat(desk.call("DELETE", "/db/Visit/v-1?forget", "").path("code").asText())
                .isEqualTo("KON-3606");
        assertThat(desk.call("DELETE", "/db/Client/early?forget=perhaps", "")
                        .path("code")
                        .asText())
                .isEqualTo("KON-1442");
    }

    @Test
    void aReleaseCannotDropAMarkFromEncryptedValues() {
        Practice.register(desk, new Person("gus", "Gustavine Hertz"));

        assertThatThrownBy(() -> stage.deploy(Practice.SOURCES.edit("@Personal String name", "String name")))
                .hasToString(
                        "KON-1722 Client.name has encrypted values, but is not personal in this release; keep its @Personal, or"
                                + " copy the values into a new component");

        assertThat(state("Client", "gus").get("name").asText()).isEqualTo("Gustavine Hertz");
    }

    @Test
    void verifyNamesAnAlteredByteWithoutKeysBeforeAndAfterForgetting() throws IOException, SQLException {
        Practice.register(desk, new Person("hal", "Halvard Solness"));
        desk.write("PATCH", "/db/Client/hal", "{'name':'Halvard Other'}");
        assertAlterationsAreNamed("before");
        forget("Client", "hal");
        assertAlterationsAreNamed("after");
    }

    private static void assertAlterationsAreNamed(String name) throws IOException, SQLException {
        var copy = Files.createDirectory(folder.resolve(name));
        kontor(
                "backup",
                copy.resolve("kontor.db").toString(),
                "--data",
                folder.resolve("data").toString());
        String[] verify = {
            "verify",
            "Client",
            "--data",
            copy.toString(),
            "--conf",
            folder.resolve("kontor.conf").toString()
        };
        assertThat(kontor(verify).out()).isEqualToIgnoringNewLines("the histories of Client are intact");

        alter(copy, "substr(change, 1, 80) || char(unicode(substr(change, 81, 1)) % 2 + 35) || substr(change, 82)");
        assertThat(kontor(verify))
                .extracting(Printed::exit, printed -> printed.out().strip())
                .containsExactly(1, "Client 'hal': the hash of version 2 does not follow from what is recorded");

        alter(copy, "substr(change, 2)");
        assertThat(kontor(verify).out()).startsWith("Client 'hal': its history cannot be read");
    }

    private static void alter(Path data, String change) throws SQLException {
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("kontor.db"));
                var update = db.createStatement()) {
            assertThat(update.executeUpdate("UPDATE k_event SET change = " + change
                            + " WHERE event = (SELECT _head FROM Client WHERE id = 'hal')"))
                    .isEqualTo(1);
        }
    }
}
