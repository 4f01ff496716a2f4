package kontor.node.tenants;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.internal.Folders;
import kontor.node.policy.Live;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Policies beside the operator's actions: cancellation, flow control, backtests, forecasts, restores and moves. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TenantsAndOperatorsTest {
    private static final Sources SOURCES = Ticketing.with("""
                    final Policy options = Policy.forRole("buyer").sends($.Booking.reserve).fixing("buyer", "sub");

                    final Rule reserve = on($.Booking.reserve, wish -> {
                        db.create($.Booking, new Booking(wish.id(), wish.buyer(), "jazz", wish.show(), 1, null));
                        undo(() -> db.delete($.Booking, wish.id()));
                        sleep(days(1));
                        db.update($.Booking, wish.id(), $.Booking.seats.plus(1));
                    }).exclusive(wish -> wish.show().id());""")
            .edit(
                    "@Verb(action = true) public record Drop",
                    "@Verb public record Reserve(String id, Ref<Show> show, Ref<Buyer> buyer) {} @Verb(action = true) public record Drop");

    private static Ticketing site;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws IOException {
        site = new Ticketing(folder.resolve("production"), SOURCES, "");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static Printed succeeds(String... command) {
        var printed = kontor(command);
        assertThat(printed.exit()).as(printed.err()).isZero();
        return printed;
    }

    private static Printed run(String key, String... command) {
        return kontor(
                Stream.concat(Stream.of(command), Stream.of("--url", site.node().url(), "--key", key))
                        .toArray(String[]::new));
    }

    private static Caller.Answer reserve(Caller buyer, String id, String show) {
        return buyer.post(
                "/events", "{'id':'%s','type':'Booking.reserve','data':{'id':'%<s','show':'%s'}}".formatted(id, show));
    }

    private static String sleepingRun(String subject) {
        var runs = new ArrayList<String>();
        Caller.await(() -> runs.addAll(site.root()
                .get("/runs?state=sleeping")
                .json()
                .path("items")
                .valueStream()
                .filter(run -> run.path("subject").asText().equals(subject))
                .map(run -> run.path("id").asText())
                .toList()));
        return runs.getFirst();
    }

    @Test
    void aBuyerWhoQueuesBehindAnotherLearnsNothingOfThemAndBothSeeTheirPartOfAnUndo() {
        var show = site.show("jazz", true);
        var ada = site.buyer("ada");
        var bob = site.buyer("bob");
        try (var adas = new Live(ada, "/db/Booking/count");
                var bobs = new Live(bob, "/db/Booking")) {
            assertThat(bobs.nextIds()).isEmpty();
            reserve(ada, "first", show);
            var first = sleepingRun("first");
            adas.await("/count", "1");

            var queued = reserve(bob, "second", show);
            assertThat(queued.status()).isEqualTo(202);
            assertThat(queued.text()).doesNotContain("first", first);
            assertThat(ada.post("/runs/" + first + "/cancel", "").status()).isEqualTo(403);
            assertThat(run(Ticketing.ROOT, "cancel", first, "--undo").exit()).isZero();

            adas.await("/count", "0");
            assertThat(bobs.nextIds()).containsExactly("second");
        }
    }

    @Test
    void aBacktestReproducesTheWritesOfTenantsAndOnlyAnOperatorMayAskForOneOrForAForecast() {
        var show = site.show("folk", true);
        var staff = site.staff("folk");
        var cy = site.buyer("cy");
        assertThat(staff.send("PATCH", "/db/Show/" + show, "{'left':{'$inc':5}}")
                        .status())
                .isEqualTo(200);
        cannotGiveAway(staff, "backtested");
        cy.post("/verbs/Booking.hold", "{'id':'held','show':'%s','seats':15}".formatted(show));
        reserve(cy, "foreseen", show);
        sleepingRun("foreseen");
        var renamed = SOURCES.edit(
                        "@Indexed Ref<Organiser> organiser", "@Was(\"organiser\") @Indexed Ref<Organiser> host")
                .edit("of = \"organiser\"", "of = \"host\"")
                .edit("$.Show.organiser", "$.Show.host")
                .edit("show.organiser()", "show.host()");
        String[] backtest = {
            "backtest",
            "--json",
            "--since",
            "2020-01-01",
            "--business",
            renamed.jar(folder).toString()
        };

        var report = run(Ticketing.ROOT, backtest);

        assertThat(report.json().get("differences")).as(report.err()).isEmpty();
        assertThat(report.json().get("notReproduced")).isEmpty();
        assertThat(run(Ticketing.ROOT, "forecast", "--subject", "foreseen").out())
                .contains("Booking foreseen updated");
        for (var refused : List.of(run(staff.key(), backtest), run(cy.key(), "forecast", "--subject", "foreseen"))) {
            assertThat(refused.err()).contains("KON-1650");
            assertThat(refused.out()).doesNotContain("foreseen");
        }
    }

    @Test
    void keysKeepTheirTenantAndWritesTheirConditionThroughARestoreAStagingCopyAndAMove() throws IOException {
        var own = site.show("soul", false);
        var sold = site.show("soul", false);
        var staff = site.staff("soul");
        assertThat(increase(staff, own).at("/state/left")).isEqualTo("11");
        site.root().send("PATCH", "/db/Show/" + sold, "{'organiser':'rock'}");
        var backup = folder.resolve("backup.db").toString();
        succeeds("backup", backup, "--data", folder.resolve("production/data").toString());
        Folders.copy(folder.resolve("production/data/personal-keys"), Path.of(backup + ".keys"));

        var conf = conf("staging");
        succeeds("restore", "--from", backup, "--conf", conf);
        succeeds("use-as", "staging", "--conf", conf);
        try (var staging = new Ticketing(folder.resolve("staging"), SOURCES, "")) {
            staging.root().post("/resume", "");
            isLimitedTo(staging.root().with(staff.key()), own, sold);
        }

        succeeds("move", "--conf", conf, "--to", conf("moved"));
        try (var moved = new Ticketing(folder.resolve("moved"), SOURCES, "")) {
            isLimitedTo(moved.root().with(staff.key()), own, sold);
        }
    }

    private static String conf(String name) throws IOException {
        var settings = "kontor { shards = 4, data = \"%s\" }"
                .formatted(folder.resolve(name).resolve("data"));
        return Files.writeString(folder.resolve(name + ".conf"), settings).toString();
    }

    private static Caller.Answer increase(Caller staff, String show) {
        return staff.send("PATCH", "/db/Show/" + show, "{'left':{'$inc':1}}", "Idempotency-Key", show);
    }

    private static void isLimitedTo(Caller staff, String own, String sold) {
        assertThat(staff.get("/db/Show" + where("{'published':false}")).each("id"))
                .containsExactly(own);
        assertThat(increase(staff, own).at("/state/left")).as("a retry").isEqualTo("11");
        assertThat(increase(staff, sold).status()).isEqualTo(404);
        cannotGiveAway(staff, Ticketing.fresh("scan"));
    }

    private static void cannotGiveAway(Caller staff, String scan) {
        assertThat(staff.post("/db/Scan", "{'id':'%s','gate':'north'}".formatted(scan))
                        .status())
                .isEqualTo(201);
        assertThat(staff.send("PATCH", "/db/Scan/" + scan, "{'organiser':'rock'}")
                        .at("/code"))
                .isEqualTo("KON-1656");
    }
}
