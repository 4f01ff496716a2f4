package kontor.node.tenants;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import kontor.node.policy.Live;
import kontor.node.policy.Ticketing;
import kontor.node.policy.Transfers;
import kontor.seeds.Repeats;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Policies, live queries and a parallel saga on two nodes of each shared store. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TenantsInClusterTest {
    /** Enough to reach the shards of both nodes. */
    private static final int SHOWS = 8;

    private static final Sources SOURCES = Ticketing.with(Transfers.RULE + """
            final Rule tour = on($.Venue.created, venue -> {
                all(venue.guests(), atOnce(4).undoWithParent(), guest -> {
                    db.create($.Scan, new Scan(newId(), venue.id(), "in"));
                    undo(() -> db.create($.Scan, new Scan(newId(), venue.id(), "out")));
                });
                if (venue.id().equals("closed")) {
                    throw refuse("it is closed");
                }
            });""");

    @TempDir
    Path folder;

    @Test
    void onPostgres() throws IOException, SQLException {
        var server = PostgresServer.shared();
        var url = "%s?user=%s&password=%s"
                .formatted(server.url(server.newDatabase()), PostgresServer.USER, server.password());
        followsTheOtherNode("kontor.store.postgres.url = \"%s\"".formatted(url));
    }

    @Test
    @Repeats({"TenantsInClusterTest#onPostgres", "CassandraStoreContractTest"})
    void onCassandra() throws IOException {
        followsTheOtherNode("""
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", datacenter = datacenter1, keyspace = tickets, timeout = 60 s } }""".formatted(CassandraServer.shared().address().getPort()));
    }

    private Ticketing start(String name, Sources sources, String store, int port, int seed) throws IOException {
        var secret = Files.writeString(folder.resolve("secret"), "9f2c41d87be05a36c1e8704fd3b96a25");
        return new Ticketing(folder.resolve(name), sources, """
                %s
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%d" }
                kontor.http.issuers.shop { issuer = "https://login.example/", audience = shop, secret-file = "%s", role = buyer }
                kontor.personal.keys = "%s"
                kontor.files.place = "%s"
                """.formatted(
                        store, port, seed, secret, folder.resolve("keys"), folder.resolve("files")));
    }

    private void followsTheOtherNode(String store) throws IOException {
        int seed = FreePorts.one();
        try (var one = start("one", SOURCES, store, seed, seed)) {
            var staff = one.staff("jazz");
            var show = one.show("jazz", true);
            var narrower = SOURCES.edit("$.Show.title, $.Show.left,", "$.Show.title,");
            try (var before = new Live(one.anyone(), "/db/Show/" + show);
                    var other = start("other", narrower, store, FreePorts.one(), seed)) {
                assertThat(before.next().path("state").has("left")).isTrue();
                assertThat(before.line()).as("a new release ends the stream").isEqualTo("end");
                Caller.await(() -> !one.anyone().get("/db/Show/" + show).text().contains("left"));

                Caller.await(() -> one.root().get("/cluster").each("shards").equals(List.of("2", "2")));
                seesEveryWrite(staff, other);
                branchesStandOrFallWithTheirParent(other);
                Transfers.areSeenWhole(one, other);
            }
        }
    }

    private static void seesEveryWrite(Caller staff, Ticketing other) {
        var foreign = other.show("rock", false);
        var colleague = other.root().with(staff.key());
        try (var live = new Live(staff, "/db/Show/count" + where("{'published':false}"))) {
            live.await("/count", "0");
            for (int i = 1; i <= SHOWS; i++) {
                colleague.post(
                        "/db/Show", "{'id':'s%d','title':'Soirée %d','published':false,'left':1}".formatted(i, i));
                live.await("/count", Integer.toString(i));
            }
        }
        assertThat(colleague.send("PATCH", "/db/Show/s1", "{'left':{'$inc':2}}").at("/state/left"))
                .isEqualTo("3");
        assertThat(staff.send("DELETE", "/db/Show/s2", "").status()).isEqualTo(204);
        assertThat(staff.get("/db/Show/" + foreign).status()).isEqualTo(404);
        assertThat(staff.get("/db/Show" + where("{'title':{'$matches':'SOIREE'}}"))
                        .each("id"))
                .hasSize(SHOWS - 1);
        referencesAreFollowed(other, staff, foreign);
        assertThat(other.key("nobody", "'staff'", "{}").get("/db/Booking/count").at("/count"))
                .isEqualTo("0");
    }

    private static void referencesAreFollowed(Ticketing other, Caller staff, String foreign) {
        for (var show : List.of("s1", "s2", foreign)) {
            other.create(
                    "Booking",
                    "{'id':'of-%1$s','buyer':'none','organiser':'jazz','show':'%1$s','seats':2}".formatted(show));
        }
        // No store can have a row with an empty id.
        other.create("Booking", "{'id':'odd','buyer':'odd','organiser':'','show':'none','seats':1}");
        assertThat(other.root().get("/db/Booking/odd?expand=organiser").at("/expanded/organiser"))
                .isEqualTo("null");
        assertThat(staff.get("/db/Booking" + where("{'buyer':'none','show.left':{'$ne':3}}"))
                        .each("id"))
                .containsExactly("of-s2", "of-" + foreign);
        try (var list = new Live(staff, "/db/Booking" + where("{'buyer':'none'}") + "&expand=show");
                var sums = new Live(
                        staff,
                        "/sums/Booking" + where("{'show.left':4}")
                                + "&sum=seats,version&by=show,buyer&over=createdAt&cross")) {
            assertThat(list.next().findValuesAsText("title")).containsExactly("Soirée 1");
            other.root().send("PATCH", "/db/Show/s1", "{'left':4}");
            list.await("/items/0/expanded/show/state/left", "4");
            sums.await("/cells/0/sums/seats", "2");
        }
    }

    private static void branchesStandOrFallWithTheirParent(Ticketing node) {
        for (var id : List.of("open", "closed")) {
            node.create(
                    "Venue",
                    "{'id':'%s','organiser':'jazz','name':'Hall','guests':['a','b','c','d','e','f','g','h']}"
                            .formatted(id));
        }
        var root = node.root();
        Map.of("completed", 9, "cancelled", 8, "refused", 1)
                .forEach((state, runs) -> Caller.await(() -> root.get("/runs?rule=Tickets.tour&state=" + state)
                                .each("id")
                                .size()
                        == runs));
        assertThat(root.get("/db/Scan/count" + where("{'organiser':'closed','gate':'out'}"))
                        .at("/count"))
                .isEqualTo("8");
        assertThat(root.get("/db/Scan/count").at("/count")).isEqualTo("24");
    }
}
