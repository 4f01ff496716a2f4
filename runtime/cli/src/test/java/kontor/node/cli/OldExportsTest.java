package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.node.TestNode;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that was exported before a rename and a migration can be imported after them. */
@Tag("slow")
class OldExportsTest {
    private static final Sources BEFORE = Sources.of("firm", "Firm")
            .type("firm.Customer", """
            @Noun public record Customer(
                    String id, @Unique String email, int percent, @Nullable Plan plan, @Nullable Place place) {
                public enum Plan { FREE, PAID }
                public record Place(@Nullable String town, @Nullable String zip) {}
            }""")
            .type("firm.Firm", "public final class Firm implements Business {}");

    private static final Sources AFTER =
            Sources.of("firm", "Firm").type("firm.Client", """
            @Noun @Was("Customer") public record Client(
                    String id,
                    @Unique @Was("email") String mail,
                    int percent,
                    int points,
                    @Nullable Plan plan,
                    @Was("place") @Nullable Place home) {
                public enum Plan { FREE, @Was("PAID") GOLD }
                public record Place(@Was("town") @Nullable String city, @Nullable String zip) {}
            }""").type("firm.Firm", """
            public final class Firm implements Business {
                final Migration points = Migration.fill($.Client.points, client -> 100 / client.percent());
            }""");

    private static final String WITHOUT_IDS = "E-Mail,percent,plan,place.town\nw@x.de,1,Paid,Ulm\nx@x.de,1,free,\n";

    private static TestNode node;
    private static CommandRunner line;

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void start(@TempDir Path build) throws IOException {
        try (var first = TestNode.start(build.resolve("data"), Map.of(), BEFORE.jar(build))) {
            var file = Files.writeString(build.resolve("first.csv"), """
                    id,email,percent,place.town,place.zip
                    a,a@x.de,1,Ulm,1
                    b,b@x.de,1,Ulm,1
                    d,d@x.de,1,Ulm,1
                    e,e@x.de,1,Ulm,1
                    """);
            new CommandRunner(first.url()).call("import", "Customer", file.toString());
            new CommandRunner(first.url())
                    .call(
                            "import",
                            "Customer",
                            Files.writeString(file, WITHOUT_IDS).toString(),
                            "--generate-ids");
            send(first, "DELETE", "/db/Customer/d", "");
            send(first, "DELETE", "/db/Customer/e", "");
        }
        node = TestNode.start(build.resolve("data"), Map.of(), AFTER.jar(build));
        line = new CommandRunner(node.url());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String send(TestNode to, String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create(to.url() + path))
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var http = HttpClient.newHttpClient()) {
            return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body();
        }
    }

    private JsonNode imported(String noun, String text, String... options) throws IOException {
        var file = Files.writeString(folder.resolve("old.csv"), text);
        var all = new ArrayList<>(List.of("import", noun, file.toString(), "--json"));
        all.addAll(List.of(options));
        return line.call(all.toArray(String[]::new)).item();
    }

    private static String state(String id) {
        return line.call("get", "Client", id, "--json")
                .item()
                .path("state")
                .toString()
                .replace("\"", "");
    }

    @Test
    void theCommandTakesTheFormerNamesOfTheNounItsFieldsAndItsConstants() throws IOException {
        var file = "id,E-Mail,plan,place.town\na,new@x.de,Paid,Bonn\n";

        assertThat(imported("Customer", file).get("changed").asInt()).isEqualTo(1);

        assertThat(state("a")).contains("mail:new@x.de", "plan:gold", "home:{city:Bonn,zip:1}");
        assertThat(imported("Client", file.replace("E-Mail", "Post"), "--map", "Post=email")
                        .get("unchanged")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void aFileKeepsItsGeneratedIdsAcrossRenames() throws IOException {
        assertThat(imported("Client", WITHOUT_IDS, "--generate-ids")
                        .get("unchanged")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void aNoteNamesTheColumnsWhoseRenameHasChangedTheGeneratedIds() throws IOException {
        var file = "email,percent,plan,home.zip\ng@x.de,1,paid,1\n";

        assertThat(imported("Client", file, "--generate-ids", "--dry-run")
                        .get("notes")
                        .findValuesAsText("text"))
                .singleElement()
                .asString()
                .contains("email, plan, home.zip", "is created again")
                .doesNotContain("percent");
        assertThat(imported("Client", "percent\n1\n", "--generate-ids", "--dry-run")
                        .get("notes")
                        .toString())
                .doesNotContain("rename");
        assertThat(imported("Client", "id,email\nb,g@x.de\n", "--dry-run").get("notes"))
                .isEmpty();
    }

    @Test
    void theRouteTakesFormerNamesForAnExistingRowButNotTwoValuesForOneField() {
        assertThat(send(
                        node,
                        "POST",
                        "/import/Client",
                        "{'rows':[{'id':'b','email':'c@x.de','place':{'town':'Kiel'}}]}"))
                .contains("\"changed\"");
        assertThat(state("b")).contains("mail:c@x.de", "home:{city:Kiel,zip:1}");
        assertThat(send(node, "POST", "/import/Client", "{'rows':[{'id':'b','email':'1@x.de','mail':'2@x.de'}]}"))
                .contains("another name of mail");
        assertThat(send(node, "POST", "/import/Client", "{'rows':[{'id':'b','percnt':2}]}"))
                .contains("did you mean", "percent");
    }

    @Test
    void aMigrationSuppliesTheFieldThatANewRowLacksAndADeletedRowIsKept() throws IOException {
        var file = "id,mail,percent\nn,n@x.de,4\nd,d@x.de,2\ne,,2\nz,z@x.de,0\n";

        for (var options : List.of(List.of("--keep-edits", "--dry-run"), List.of("--keep-edits"))) {
            var result = imported("Client", file, options.toArray(String[]::new));
            assertThat(result.get("edits").findValuesAsText("kind")).containsExactly("deleted", "deleted");
            assertThat(result.get("kept").asInt()).isEqualTo(2);
            assertThat(result.get("refusals").findValuesAsText("reason"))
                    .singleElement()
                    .asString()
                    .contains("points", "the migration Firm.points");
        }

        assertThat(state("n")).contains("points:25");
        imported("Client", file, "--overwrite-edits");
        assertThat(state("d")).contains("points:50");
        imported("Client", "id,mail,percent,points\no,o@x.de,4,7\n");
        assertThat(state("o")).contains("points:7");
    }
}
