package kontor.node.tenants;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class PolicyCommandsTest {
    private static final String JAZZ = "{\"organiser\":\"jazz\"}";

    @TempDir
    static Path folder;

    private static Ticketing site;
    private static String show;

    @BeforeAll
    static void start() throws IOException {
        site = new Ticketing(folder, Ticketing.SOURCES, "");
        show = site.show("jazz", false);
        site.show("rock", false);
        site.create("Scan", "{'id':'scan','organiser':'jazz','gate':'north'}");
        site.create("Buyer", "{'id':'ada','credit':1}");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static Printed run(String key, String... command) {
        return kontor(
                Stream.concat(Stream.of(command), Stream.of("--url", site.node().url(), "--key", key))
                        .toArray(String[]::new));
    }

    private static List<String> ids(Printed export) {
        return export.out()
                .lines()
                .map(line -> Json.parse(line).path("id").asText())
                .toList();
    }

    @Test
    void anExportWithAConditionHasTheMatchingRowsAndNamesTheNounsThatItLeavesOut() {
        var export = run(Ticketing.ROOT, "export", "--where", JAZZ);

        assertThat(ids(export)).containsExactlyInAnyOrder(show, "scan");
        assertThat(export.err()).contains("Not exported, because they do not have organiser: Buyer");
        assertThat(run(Ticketing.ROOT, "export", "Show", "--csv", "--where", JAZZ)
                        .out())
                .hasLineCount(2)
                .contains(show);
    }

    @Test
    void aConditionThatDoesNotFitExportsNothing() {
        for (var export : List.of(
                run(Ticketing.ROOT, "export", "Show", "Buyer", "--where", JAZZ),
                run(Ticketing.ROOT, "export", "--where", "{\"organizer\":\"jazz\"}"))) {
            assertThat(export.exit()).isEqualTo(1);
            assertThat(export.out()).isEmpty();
            assertThat(export.err()).contains("KON-1430");
        }
    }

    @Test
    void aKeyWithAClaimExportsItsOwnTenant() {
        var added = run(Ticketing.ROOT, "keys", "add", "office", "--role", "staff", "--claim", "org=jazz");

        assertThat(added.err()).contains("staff, org=jazz", "Its policies use the claim email");
        assertThat(ids(run(added.out().strip(), "export"))).containsExactlyInAnyOrder(show, "scan");
        assertThat(ids(run(run(Ticketing.ROOT, "keys", "rotate", "office").out().strip(), "export", "Scan")))
                .containsExactly("scan");
    }

    @Test
    void checkShowsWhatAReleaseOpensAndCloses() {
        var next = Ticketing.SOURCES
                .edit(".reads($.Booking).whose($.Booking.organiser, \"org\")", ".reads($.Booking)")
                .edit("String organiser, String gate)", "String organiser, String gate, @Nullable String badge)");

        var report = run(Ticketing.ROOT, "check", "--business", next.jar(folder).toString());

        assertThat(report.out().lines().filter(line -> line.matches("(OPENS|closes) +staff .*")))
                .as(report.err())
                .containsExactly(
                        "OPENS    staff reads Booking: id, buyer, organiser, show, seats, address",
                        "OPENS    staff writes Scan whose organiser is the claim org: badge",
                        "closes   staff reads Booking whose organiser is the claim org: id, buyer, organiser, show, seats, address");
    }

    @Test
    void aKeyKeepsItsRowsThroughARestartAndARenameToTheNounPolicy(@TempDir Path other) throws IOException {
        String key;
        try (var first = new Ticketing(other, Ticketing.SOURCES, "")) {
            key = first.staff("jazz").key();
            List.of("jazz", "rock")
                    .forEach(organiser -> first.create(
                            "Scan", "{'id':'%s','organiser':'%s','gate':'north'}".formatted(organiser, organiser)));
        }
        var renamed = Ticketing.SOURCES
                .edit(
                        "Scan(String id, @Indexed String organiser",
                        "Scan(String id, @Was(\"organiser\") @Indexed String host")
                .edit("$.Scan.organiser", "$.Scan.host")
                .edit("Policy", "kontor.sdk.Policy")
                .edit("Scan", "Policy")
                .edit("public record Policy", "@Was(\"Scan\") public record Policy");
        try (var second = new Ticketing(other, renamed, "")) {
            var staff = second.root().with(key);

            assertThat(staff.get("/db/Policy").each("id")).containsExactly("jazz");
            assertThat(staff.get("/db/Scan" + where("{'organiser':'rock'}"))
                            .json()
                            .path("items"))
                    .isEmpty();
            assertThat(staff.post("/db/Scan", "{'id':'new','organiser':'rock','gate':'south'}")
                            .at("/code"))
                    .isEqualTo("KON-1656");
        }
    }

    @Test
    void onAnOpenNodeAnAllowedPageIsNoAdministrator(@TempDir Path other) throws IOException {
        var conf = Files.writeString(other.resolve("kontor.conf"), "kontor { shards = 4, http.api.origins = [\"*\"] }");
        try (var open = TestNode.start(
                other.resolve("data"), Map.of("KONTOR_CONF", conf.toString()), Ticketing.SOURCES.jar(other))) {
            var caller = new Caller(open.url(), "");

            assertThat(caller.get("/db/Booking").status()).isEqualTo(200);
            assertThat(caller.send("GET", "/db/Booking", "", "Origin", "https://shop.example.com")
                            .status())
                    .isEqualTo(401);
            assertThat(caller.send("GET", "/db/Show", "", "Origin", "https://shop.example.com")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aClientHasOnlyWhatItsRoleMayUseAndReplacesOnlyItsOwnFiles(@TempDir Path project) throws IOException {
        var client = project.resolve("src/my client");
        assertThat(run(Ticketing.ROOT, "client", "--typescript", client.toString())
                        .exit())
                .isZero();
        assertThat(client.resolve("schema.d.ts")).content().contains("margin", "Booking.hold");

        assertThat(run(Ticketing.ROOT, "client", "--typescript", client.toString(), "--role", "anyone")
                        .out())
                .contains("1 noun and 1 verb");
        assertThat(client.resolve("schema.d.ts"))
                .content()
                .contains("Show.like")
                .doesNotContain("margin", "Booking");

        var own = Files.writeString(project.resolve("package.json"), "{}");
        assertThat(run(Ticketing.ROOT, "client", "--typescript", project.toString())
                        .err())
                .contains("KON-1887");
        assertThat(own).hasContent("{}");
        assertThat(run(Ticketing.ROOT, "client", "--typescript", client.toString(), "--role", "staf")
                        .err())
                .contains("staff");
        assertThat(run(site.buyer("ada").key(), "client", "--typescript", client.toString(), "--role", "staff")
                        .err())
                .contains("KON-1650");
    }
}
