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
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import names the rows that would undo what was written in Kontor, and can keep them. */
@Tag("slow")
class ImportEditsTest {
    private static final Sources CLUB =
            Sources.of("club", "Club").type("club.Member", """
            @Noun public record Member(
                    String id,
                    @Nullable String status,
                    @Nullable Long visits,
                    @Personal @Nullable String email,
                    @Nullable Currency currency,
                    @Nullable List<String> tags,
                    @Nullable Place place) {
                public record Place(@Nullable String city, @Nullable String zip) {}
            }""").type("club.Club", """
            public final class Club implements Business {
                final Rule count = on($.Member.created, member -> db.update($.Member, member.id(), $.Member.visits.to(7L)))
                        .when(member -> "counted".equals(member.status()));
            }""");

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static TestNode node;
    private static CommandRunner line;

    @TempDir
    private Path folder = Path.of("");

    private CommandRunner current = line;

    @BeforeAll
    static void start(@TempDir Path build) {
        node = TestNode.start(build.resolve("data"), Map.of(), CLUB.jar(build));
        line = new CommandRunner(node.url());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private String[] command(String text, String... options) throws IOException {
        var file = Files.writeString(folder.resolve("members.csv"), text);
        var all = new ArrayList<>(List.of("import", "Member", file.toString()));
        all.addAll(List.of(options));
        return all.toArray(String[]::new);
    }

    private JsonNode imported(String text, String... options) throws IOException {
        var all = new ArrayList<>(List.of(options));
        all.add("--json");
        return current.call(command(text, all.toArray(String[]::new))).item();
    }

    private List<String> edits(String text, String... options) throws IOException {
        return imported(text, options)
                .get("edits")
                .valueStream()
                .map(one -> one.get("id").asText() + " " + one.get("kind").asText() + " "
                        + one.get("fields").toString().replace("\"", "") + " "
                        + one.get("outcome").asText())
                .toList();
    }

    private static void write(TestNode on, String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create(on.url() + "/db/Member" + path))
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        var answer = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    }

    private JsonNode state(String id) {
        return current.call("get", "Member", id, "--json").item().path("state");
    }

    @Test
    void changedDeletedAndOwnRowsAreNamedAndKeptOnRequest() throws IOException {
        imported("id,status\na1,active\na2,active\na3,active\n", "--no-rules");
        write(node, "PATCH", "/a1", "{'status':'cancelled'}");
        write(node, "DELETE", "/a2", "");
        write(node, "POST", "", "{'id':'a4','status':'own'}");
        var file = "id,status\na1,active\na2,active\na3,paused\na4,active\na5,active\n";

        var dry = line.call(command(file, "--dry-run"));
        assertThat(dry.err())
                .contains("line 2: 'a1' was changed in Kontor since", "line 3: 'a2' was deleted in Kontor");
        assertThat(dry.out()).contains("would be overwritten: 3 ('a1', 'a2', 'a4'); --keep-edits");
        var kept = List.of("a1 changed [status] kept", "a2 deleted [] kept", "a4 created [status] kept");
        assertThat(edits(file, "--keep-edits", "--dry-run")).isEqualTo(kept);
        assertThat(edits(file, "--keep-edits", "--no-rules")).isEqualTo(kept);
        assertThat(line.call(command(file, "--keep-edits")).exit()).isEqualTo(ExitCode.OK);
        assertThat(List.of("a1", "a3", "a4", "a5"))
                .map(id -> state(id).get("status").asText())
                .containsExactly("cancelled", "paused", "own", "active");

        assertThat(edits(file)).hasSize(3).allMatch(one -> one.endsWith("overwritten"));
        assertThat(state("a2").get("status").asText()).isEqualTo("active");
        assertThat(edits(file.replace("active", "later"), "--keep-edits")).isEmpty();
    }

    @Test
    void onlyTheValuesThatARowReplacesCountAndAnImportOfOthersHidesNoEdit() throws IOException {
        imported("id,status,place.city,place.zip\nb1,counted,Bonn,1\n");
        Caller.await(() -> state("b1").path("visits").asInt() == 7);
        write(node, "PATCH", "/b1", "{'place':{'city':'Ulm','zip':'1'}}");
        for (int i = 2; i < 20; i++) {
            assertThat(edits("id,status,place.zip\nb1,s" + i + "," + i + "\n", "--keep-edits"))
                    .isEmpty();
        }
        assertThat(edits("id,status,visits,place.city\nb1,new,0,Bonn\n", "--keep-edits"))
                .containsExactly("b1 changed [place.city,visits] kept");
    }

    @Test
    void anErasureAndAnExpectedVersionAreNoEdits() throws IOException {
        imported("id,status,email\nc1,active,c@x.de\nc2,active,\n");
        assertThat(line.call("forget", "Member", "c1").exit()).isEqualTo(ExitCode.OK);
        assertThat(imported("id,email\nc1,c@x.de\n", "--keep-edits")
                        .at("/refusals/0/reason")
                        .asText())
                .contains("erased");
        assertThat(imported("id,status\nc1,paused\n", "--keep-edits")
                        .get("changed")
                        .asInt())
                .isEqualTo(1);
        write(node, "PATCH", "/c2", "{'status':'cancelled'}");
        assertThat(imported("id,status,$version\nc2,active,2\n", "--keep-edits")
                        .get("changed")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void noEditIsLostWhileTheImportRuns() throws IOException {
        var rows = IntStream.range(0, 60)
                .mapToObj(i -> "d" + i + ",old\n")
                .collect(Collectors.joining("", "id,status\n", ""));
        imported(rows);
        var editing = IntStream.range(0, 60)
                .mapToObj(i -> CompletableFuture.runAsync(() -> write(node, "PATCH", "/d" + i, "{'status':'edited'}")))
                .toList();
        imported(rows.replace("old", "new"), "--keep-edits");
        editing.forEach(CompletableFuture::join);
        assertThat(imported(rows.replace("old", "edited"), "--dry-run")
                        .get("unchanged")
                        .asInt())
                .isEqualTo(60);
    }

    @Test
    void aCurrencyIsReadInAnyCaseAndANullInAnArrayIsRefused() throws IOException {
        var result = imported("id,status,currency,tags\ne1,usd,usd,{a}\ne2,,xxq,{}\ne3,,,\"{a,NULL}\"\n");
        assertThat(state("e1").toString()).contains("\"status\":\"usd\"", "\"currency\":\"USD\"", "[\"a\"]");
        assertThat(result.get("refusals").findValuesAsText("reason"))
                .satisfiesExactly(
                        one -> assertThat(one).contains("currency"),
                        one -> assertThat(one).contains("tags"));
    }

    @Test
    void afterAPurgeTheRowsThatMayBeComingBackAreNamedAndCanBeHeldBack() throws IOException {
        try (var own = TestNode.start(folder.resolve("data"), Map.of(), CLUB.jar(folder))) {
            current = new CommandRunner(own.url());
            assertThat(imported("id,status\ng1,active\ng2,active\n").path("perhapsPurged"))
                    .isEmpty();
            assertThat(current.call("purge", "Member", "--where", "{\"id\":\"g1\"}", "--yes")
                            .exit())
                    .isEqualTo(ExitCode.OK);
            // Nothing tells g3 from an entity whose tombstone is gone.
            var file = "id,status\ng1,active\ng2,paused\ng3,active\n";

            assertThat(current.call(command(file, "--keep-edits", "--dry-run")).out())
                    .contains("KON-1817", "purged or has expired: 1 ('g3')", "--hold-new");
            assertThat(imported("id,status\ng1,active\n", "--overwrite-edits", "--hold-new", "--dry-run")
                            .at("/refusals/0/reason")
                            .asText())
                    .contains("purged");
            var held = imported(file, "--keep-edits", "--hold-new");

            assertThat(List.of("created", "changed", "kept", "refused"))
                    .map(count -> held.get(count).asInt())
                    .containsExactly(0, 1, 1, 1);
            assertThat(imported(Files.readString(folder.resolve("members.refused.csv")))
                            .get("perhapsPurged"))
                    .hasToString("[\"g3\"]");
            assertThat(imported(file, "--keep-edits").get("perhapsPurged")).isEmpty();
        }
    }

    @Test
    void editionTwoRefusesToUndoEditsAlsoAfterARenameAndAMigration() throws IOException {
        var data = folder.resolve("data");
        try (var first = TestNode.start(data, Map.of(), CLUB.jar(folder))) {
            current = new CommandRunner(first.url());
            imported("id,status\nf1,active\nf2,active\nf3,active\n");
            write(first, "PATCH", "/f1", "{'status':'cancelled'}");
            write(first, "DELETE", "/f2", "");
            write(first, "POST", "", "{'id':'f4','status':'own'}");
        }
        var next = CLUB.edit("@Nullable String status,", "@Was(\"status\") @Nullable String state, String tier,")
                .edit("member.status()", "member.state()")
                .edit("public final class Club implements Business {", """
                        @KontorEdition(2) public final class Club implements Business {
                            final Migration tiers = Migration.fill($.Member.tier, _ -> "basic");""");
        try (var second = TestNode.start(data, Map.of(), next.jar(folder))) {
            current = new CommandRunner(second.url());
            var file =
                    "id,state,tier\nf1,active,basic\nf2,active,basic\nf3,active,gold\nf4,active,basic\nf5,new,basic\n";
            assertThat(edits(file))
                    .containsExactly(
                            "f1 changed [state] refused", "f2 deleted [] refused", "f4 created [state] overwritten");
            assertThat(List.of(
                            state("f3").get("tier").asText(),
                            state("f5").get("state").asText()))
                    .containsExactly("gold", "new");
            assertThat(edits("id,state,$version\nf1,active,1\n", "--skip", "$version", "--dry-run"))
                    .containsExactly("f1 changed [state] overwritten");
            assertThat(edits(Files.readString(folder.resolve("members.refused.csv")), "--overwrite-edits"))
                    .containsExactly("f1 changed [state] overwritten", "f2 deleted [] overwritten");
        }
    }

    @Test
    void aChangeAfterACreationInKontorIsAnEditAlthoughNoImportHasWrittenTheEntity() throws IOException {
        var second = CLUB.edit("public final class Club", "@KontorEdition(2) public final class Club");
        try (var own = TestNode.start(folder.resolve("data"), Map.of(), second.jar(folder))) {
            current = new CommandRunner(own.url());
            for (var id : List.of("k1", "k2", "k3", "k4")) {
                write(own, "POST", "", "{'id':'" + id + "','status':'active','place':{'city':'Ulm','zip':'1'}}");
            }
            var file = "id,status,place.city\nk1,active,Ulm\nk2,active,Ulm\nk3,active,Ulm\nk4,active,Ulm\n";
            assertThat(imported(file).get("unchanged").asInt()).isEqualTo(4);
            write(own, "PATCH", "/k1", "{'status':'cancelled'}");
            write(own, "PATCH", "/k2", "{'place':{'city':'Bonn','zip':'1'}}");
            write(own, "DELETE", "/k3", "");
            write(own, "POST", "", "{'id':'k3','status':'own','place':{'city':'Ulm'}}");
            write(own, "PATCH", "/k4", "{'visits':1,'place':{'city':'Ulm','zip':'2'}}");

            assertThat(edits(file.replace("k4,active,Ulm", "k4,paused,Kiel")))
                    .containsExactly(
                            "k1 changed [status] refused",
                            "k2 changed [place.city] refused",
                            "k3 changed [status] refused",
                            "k4 created [place.city,status] overwritten");
            assertThat(current.call(command(file, "--dry-run")).err())
                    .contains("'k1' was changed in Kontor since it was created or imported (status at", "KON-1815");
            assertThat(imported(file, "--keep-edits").get("kept").asInt()).isEqualTo(3);
            assertThat(state("k1").get("status").asText()).isEqualTo("cancelled");
        }
    }
}
