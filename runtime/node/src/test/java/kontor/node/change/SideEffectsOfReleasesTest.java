package kontor.node.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kontor.kernel.release.RowFill.Coverage;
import kontor.node.Businesses;
import kontor.node.release.Candidate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration or a rename changes neither the age of a row, nor what a purge selects, nor a reference. */
@Tag("slow")
class SideEffectsOfReleasesTest {
    private static final String MIGRATIONS = """
            final Migration tenants = Migration.fill($.Doc.tenant, doc -> doc.owner().split("@")[1]);
            final Migration sizes = Migration.fill($.Doc.size, doc -> doc.tenant().length());""";

    private static final Sources DOCS = Sources.of("docs", "Docs")
            .type("docs.Doc", """
                    @Noun public record Doc(String id, String owner, String kind /*fields*/) {
                        @Verb public record Lent(String id, String doc2) {}
                    }""")
            .type("docs.Draft", "@Noun public record Draft(String id) {}")
            .type("docs.Docs", """
                    public final class Docs implements Business {
                        final Rule lend = on($.Doc.lent, it -> {
                            sleep(days(1));
                            db.update($.Doc, it.doc2(), $.Doc.owner.to("back@home"));
                        });
                        /*migrations*/
                    }""");

    private static final Sources WITH_TENANTS = DOCS.edit("String kind", "@Was(\"kind\") String sort")
            .edit("/*fields*/", ", @Default(\"main\") String tenant, int size, @Default(\"eu\") String region")
            .edit("/*migrations*/", MIGRATIONS);

    private static final Sources DEALS = Sources.of("deals", "Deals")
            .type("deals.Client", """
                    @Noun public record Client(String id, String country, @Personal String name) {
                        @Verb public record Greeted(String client) {}
                    }""")
            .type("deals.Agent", "@Noun public record Agent(String id, String country) {}")
            .type("deals.Deal", "@Noun public record Deal(String id, String client, String agentId, String agent) {}")
            .type("deals.Memo", """
                    @Noun public record Memo(String id, String client, @Personal(of = "client") String text) {}""")
            .type("deals.Deals", """
                    public final class Deals implements Business {
                        final Rule greet = on($.Client.greeted, it -> {});
                    }""");

    @TempDir
    Path folder;

    private static String where(String condition) {
        return "?where=" + URLEncoder.encode(json(condition).toString(), UTF_8);
    }

    private static List<String> selected(Operator operator, String condition) {
        return operator.get("/purge/Doc" + where(condition))
                .get("sample")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Returns the skipped items. */
    private static JsonNode purge(Operator operator, String condition) {
        var job = "/jobs/"
                + operator.call("POST", "/purge/Doc" + where(condition), "")
                        .get("id")
                        .asText();
        Operator.await(() -> operator.get(job), one -> one.hasNonNull("endedAt"));
        return operator.get(job + "/skipped").get("items");
    }

    private static void createDeleted(Operator operator, String id, String fields) {
        operator.write("POST", "/db/Doc", "{'id':'" + id + "','kind':'memo'," + fields + "}");
        operator.write("DELETE", "/db/Doc/" + id, "");
    }

    @Test
    void aPurgeJudgesDeletedRowsByTheValuesThatTheyWouldHaveBeenGiven() throws Exception {
        try (var stage = new Stage(folder, DOCS)) {
            var operator = stage.operator();
            var created = operator.write("POST", "/db/Doc", "{'id':'live','kind':'memo','owner':'a@bikes'}");
            createDeleted(operator, "bike", "'owner':'b@bikes'");
            createDeleted(operator, "car", "'owner':'c@cars'");
            createDeleted(operator, "odd", "'owner':'nobody'");
            operator.write("POST", "/db/Doc", "{'id':'sold','kind':'memo','owner':'e@boats'}");
            stage.deploy(WITH_TENANTS);
            operator.write("PATCH", "/db/Doc/sold", "{'owner':'e@cars'}");
            operator.write("DELETE", "/db/Doc/sold", "");
            assertThat(purge(operator, "{'tenant':'boats','owner':'e@cars'}")).isEmpty();
            createDeleted(operator, "moved", "'owner':'d@bikes','tenant':'main','size':0");

            assertThat(operator.get("/db/Doc/live").get("updatedAt")).isEqualTo(created.get("updatedAt"));
            assertThat(operator.write("POST", "/db/Doc/live/replay", "").get("diff"))
                    .isEmpty();
            assertThat(selected(operator, "{'tenant':'main'}")).containsOnly("moved", "odd");
            assertThat(selected(operator, "{'size':4}")).containsOnly("car", "odd");
            assertThat(selected(operator, "{'tenant':{'$ne':'bikes'}}")).containsOnly("car", "moved", "odd");
            assertThat(selected(operator, "{'tenant':'cars','owner':'c@cars'}")).containsOnly("car");
            assertThat(selected(operator, "{'region':'eu','sort':'memo'}")).hasSize(5);

            var skipped = purge(operator, "{'tenant':'bikes'}");

            assertThat(skipped).singleElement().asString().contains("odd", "KON-1150");
            assertThat(operator.call("GET", "/db/Doc/bike/history", "").toString())
                    .doesNotContain("b@bikes");
            var left = operator.get("/purge/Doc" + where("{'tenant':'bikes'}"));
            assertThat(left.get("count").asInt()).isOne();
            assertThat(left.get("undecided")).isEqualTo(json("['odd']"));
            assertThat(purge(operator, "{'id':'odd'}")).isEmpty();
            assertThat(selected(operator, "{'tenant':'bikes'}")).isEmpty();

            stage.deploy(WITH_TENANTS.edit(MIGRATIONS, ""));

            assertThat(operator.get("/purge/Doc" + where("{'tenant':'cars'}"))
                            .get("warning")
                            .asText())
                    .contains("KON-1150", "such as car;");
        }
    }

    @Test
    void aPurgeNamesTheDeletedRowsThatABackfillHasMissed() throws Exception {
        try (var stage = new Stage(folder, DOCS)) {
            var operator = stage.operator();
            operator.write("POST", "/db/Doc", "{'id':'live','kind':'memo','owner':'a@bikes'}");
            createDeleted(operator, "older", "'owner':'b@bikes'");
            stage.deploy(DOCS.edit("/*fields*/", ", @Nullable String tenant"));
            createDeleted(operator, "empty", "'owner':'c@bikes'");
            createDeleted(operator, "car", "'owner':'d@cars','tenant':'cars'");
            operator.write("PATCH", "/db/Doc/live", "{'tenant':'bikes'}");

            var preview = operator.get("/purge/Doc" + where("{'tenant':'bikes'}"));

            assertThat(preview.path("undecided")).isEqualTo(json("['older']"));
            assertThat(preview.path("withoutValue").asInt()).isOne();
            assertThat(preview.path("warning").asText()).contains("such as older;", "KON-1152", "such as empty;");
            assertThat(selected(operator, "{'tenant':'bikes'}")).containsOnly("live", "older");
            assertThat(operator.get("/purge/Doc" + where("{'tenant':'bikes','kind':'bill'}"))
                            .has("warning"))
                    .isFalse();
            assertThat(purge(operator, "{'tenant':{'$ne':'bikes'},'owner':'b@bikes'}"))
                    .singleElement()
                    .asString()
                    .contains("older", "KON-1150");
            assertThat(purge(operator, "{'tenant':null,'owner':{'$contains':'@bikes'}}"))
                    .isEmpty();
            assertThat(selected(operator, "{'kind':'memo'}")).containsOnly("live", "car");
        }
    }

    private Map<String, Coverage> coverage(Stage stage, Sources next) {
        var inventory =
                Objects.requireNonNull(stage.node().deployments().deployed().inventory());
        var check = new Candidate(Businesses.load(List.of(next.jar(folder)))).check(inventory, 1, _ -> {});
        return check.data().coverage().entrySet().stream()
                .collect(Collectors.toMap(one -> one.getKey().field(), Map.Entry::getValue));
    }

    @Test
    void historiesAreSkippedOnlyForFieldsThatNoReleaseHasHad() throws Exception {
        var second = DOCS.edit("/*fields*/", ", int size /*fields*/")
                .edit("/*migrations*/", "final Migration sizes = Migration.fill($.Doc.size, _ -> 1); /*migrations*/");
        var withField = second.edit("/*fields*/", ", @Nullable String note");
        var third = withField.edit("/*migrations*/", "final Migration notes = Migration.fill($.Doc.note, Doc::owner);");
        try (var stage = new Stage(folder, second)) {
            stage.operator().write("POST", "/db/Doc", "{'id':'a','kind':'memo','owner':'ada','size':0}");
            assertThat(coverage(stage, third)).isEqualTo(Map.of("size", Coverage.EVERY_ROW, "note", Coverage.NO_ROW));

            stage.deploy(withField);
            stage.deploy(second);

            assertThat(coverage(stage, third)).containsOnlyKeys("size");
        }
    }

    @Test
    void aPurgeNamesRunsAboutOtherSubjectsAndExplainsARemovedNoun() throws Exception {
        try (var stage = new Stage(folder, DOCS)) {
            var operator = stage.operator();
            operator.write("POST", "/db/Doc", "{'id':'a','kind':'memo','owner':'a@bikes'}");
            operator.write("POST", "/db/Draft", "{'id':'d'}");
            operator.write("POST", "/retention/Draft?keep=9d&confirm=true", "");
            var run = operator.send("Doc.lent", "{'id':'loan','doc2':'a'}");
            operator.awaitState(run, "sleeping");

            assertThat(operator.get("/purge/Doc?all=true").get("warning").asText())
                    .contains("KON-1151", run);
            assertThat(operator.get("/purge/Draft?all=true").has("warning")).isFalse();

            stage.deploy(DOCS.edit("@Noun public record Draft", "public record Draft"));

            assertThat(List.of(
                            operator.call("POST", "/purge/Draft?all=true", ""),
                            operator.call("POST", "/retention/Draft?keep=1d&confirm=true", ""),
                            operator.get("/retention")))
                    .allMatch(answer -> answer.toString().contains("declares its record again"));
            assertThat(operator.write("POST", "/retention/Draft?keep=default&confirm=true", "")
                            .has("warning"))
                    .isFalse();
        }
    }

    @Test
    void aTextKeepsItsReferenceWhenTheNounOrTheFieldIsRenamed() throws Exception {
        var renamed = DEALS.edit("Client", "Buyer")
                .edit("public record Buyer(", "@Was(\"Client\") public record Buyer(")
                .edit(
                        "String agentId, String agent)",
                        "@Was(\"agentId\") String seller, @Was(\"agent\") String buyerId)")
                .edit(
                        "String client, @Personal(of = \"client\")",
                        "@Was(\"client\") String about, @Personal(of = \"about\")");
        try (var stage = new Stage(folder, DEALS)) {
            var operator = stage.operator();
            operator.write("POST", "/db/Client", "{'id':'c','country':'CH','name':'Ada'}");
            operator.write("POST", "/db/Agent", "{'id':'a','country':'FR'}");
            operator.write("POST", "/db/Deal", "{'id':'d','client':'c','agentId':'a','agent':'a'}");
            operator.write("POST", "/db/Memo", "{'id':'m','client':'c','text':'private'}");

            var report = stage.deploy(renamed);

            assertThat(report.data())
                    .singleElement()
                    .asString()
                    .contains("buyerId", "referred to Agent, and would refer to Buyer");
            assertThat(operator.get("/db/Deal/d?expand=client,seller").findValuesAsText("country"))
                    .containsExactly("CH", "FR");
            assertThat(operator.count("Deal", "{'client.country':'CH','seller.country':'FR','agentId.country':'FR'}"))
                    .isOne();
            assertThat(operator.count("Memo", "{'about.country':'CH'}")).isOne();
            assertThat(operator.get("/layouts").at("/nouns/Memo/references").toString())
                    .contains("about", "Buyer");
            operator.write("POST", "/db/Buyer/c/greeted", "{}");
            operator.write("POST", "/db/Buyer/c/forget", "{}");
            assertThat(operator.get("/db/Memo/m").at("/state/text").isNull()).isTrue();
        }
    }
}
