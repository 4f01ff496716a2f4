package kontor.node.policy;

import static kontor.node.policy.Ticketing.fresh;
import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class LiveQueriesTest {
    private static final int PER_CALLER = 4;

    private static Ticketing site;
    private static Caller root;

    private final String jazz = fresh("jazz");
    private final Caller staff = site.staff(jazz);

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        site = new Ticketing(
                folder,
                Ticketing.with(Transfers.RULE),
                "kontor.http.limits { anonymous-per-minute = 20, live-queries-per-caller = %d }".formatted(PER_CALLER));
        root = site.root();
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static void patch(String path, String body) {
        assertThat(root.send("PATCH", "/db/" + path, body).status()).isEqualTo(200);
    }

    private static void scan(String id, String organiser) {
        site.create("Scan", "{'id':'%s','organiser':'%s','gate':'north'}".formatted(id, organiser));
    }

    @Test
    void aListACountAndARowSendTheirUsualBodyAtOnceAndAfterEachChange() {
        var show = site.show(jazz, false);
        var own = "/db/Show" + where("{'organiser':'" + jazz + "'}");
        try (var list = new Live(staff, own);
                var count = new Live(staff, own.replace("?", "/count?"));
                var row = new Live(staff, "/db/Show/" + show)) {
            assertThat(list.next()).isEqualTo(Json.parse(staff.get(own).text()));
            assertThat(count.line()).isEqualTo("data: {\"count\":1}");
            assertThat(row.next().at("/state/left").asInt()).isEqualTo(10);

            patch("Show/" + show, "{'left':9}");
            assertThat(list.next().at("/items/0/state/left").asInt()).isEqualTo(9);
            assertThat(row.next().at("/state/left").asInt()).isEqualTo(9);

            patch("Show/" + show, "{'organiser':'other'}");
            assertThat(list.nextIds()).isEmpty();
            assertThat(count.line())
                    .as("nothing was sent while it stayed the same")
                    .isEqualTo("data: {\"count\":0}");
            assertThat(row.line()).isEqualTo("event: problem");
            assertThat(row.next().path("status").asInt()).isEqualTo(404);
            assertThat(row.line()).isEqualTo("end");
        }
    }

    @Test
    void theSameAddressGivesEachTenantItsOwnRows() {
        var rock = fresh("rock");
        try (var ofJazz = new Live(staff, "/db/Scan");
                var ofRock = new Live(site.staff(rock), "/db/Scan")) {
            assertThat(ofJazz.nextIds()).isEmpty();
            assertThat(ofRock.nextIds()).isEmpty();

            scan(rock, rock);
            scan(jazz, jazz);

            assertThat(ofRock.nextIds()).containsExactly(rock);
            assertThat(ofJazz.nextIds()).containsExactly(jazz);
        }
    }

    @Test
    void aReaderStoresNothingAndARefusedReadIsNoStream() {
        var show = site.show(jazz, false);
        var messages = root.get("/events?limit=1").each("id");
        try (var own = new Live(staff, "/db/Show/" + show);
                var foreign = new Live(site.buyer("ada"), "/db/Show/" + show);
                var hidden = new Live(site.buyer("ada"), "/db/Show" + where("{'margin':1}"))) {
            assertThat(List.of(own.status(), foreign.status(), hidden.status())).containsExactly(200, 404, 422);
        }
        assertThat(root.get("/events?limit=1").each("id")).isEqualTo(messages);
    }

    @Test
    void resultsKeepComingAndShowOnlyWholeTransactions() {
        Transfers.areSeenWhole(site);
    }

    @Test
    void aReaderThatJoinsAQuerySeesWhatItHasJustWritten() {
        var path = "/db/Scan/count" + where("{'organiser':'" + jazz + "'}");
        try (var _ = new Live(root, path)) {
            for (int i = 1; i <= 10; i++) {
                scan(fresh("scan"), jazz);
                try (var joined = new Live(root, path)) {
                    assertThat(joined.next().path("count").asInt()).isEqualTo(i);
                }
            }
        }
    }

    @Test
    void eachStreamBeginsWithADelayOfItsOwn() {
        var delays = Stream.generate(() -> {
                    try (var lines = root.lines("/events/stream")) {
                        return lines.skip(2).findFirst().orElseThrow();
                    }
                })
                .limit(5)
                .distinct();
        assertThat(delays).hasSizeGreaterThan(1).allMatch(line -> line.matches("retry: [1-5]\\d{3}"));
    }

    @Test
    void soDoesTheLiveQueryOfAnEventSource() throws Exception {
        var request = HttpRequest.newBuilder(URI.create(root.url() + "/db/Show/count"))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Accept", "text/event-stream", "Cache-Control", "no-cache")
                .build();
        try (var lines = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofLines())
                .body()) {
            assertThat(lines.findFirst().orElseThrow()).matches("retry: [1-5]\\d{3}");
        }
    }

    @Test
    void colleaguesShareOneEvaluation() {
        try (var one = new Live(staff, "/db/Scan/count");
                var other = new Live(site.staff(jazz), "/db/Scan/count")) {
            scan(jazz, jazz);
            one.await("/count", "1");
            other.await("/count", "1");
            Caller.await(() -> site.metric("kontor_http_live_queries") > site.metric("kontor_http_live_distinct"));
        }
    }

    @Test
    void aRevokedKeyGetsNothingThatIsWrittenAfterwards() {
        try (var live = new Live(staff, "/db/Scan")) {
            assertThat(live.nextIds()).isEmpty();

            root.post("/keys/" + staff.get("/auth/me").at("/name") + "/revoke", "");
            scan(jazz, jazz);

            assertThat(live.line()).isEqualTo("end");
        }
    }

    @Test
    void anErasureReachesAnOpenQuery() {
        var id = fresh("ada");
        site.create("Buyer", "{'id':'%s','credit':0}".formatted(id));
        site.create(
                "Booking",
                "{'id':'%s','buyer':'%s','organiser':'%s','show':'s','seats':1,'address':'1 Main St'}"
                        .formatted(id, id, jazz));
        try (var live = new Live(staff, "/db/Booking")) {
            live.await("/items/0/state/address", "1 Main St");

            root.post("/db/Buyer/" + id + "/forget", "{}");

            assertThat(live.next().toString()).contains(id).doesNotContain("Main St");
        }
    }

    @Test
    void aCallerHasALimitedNumberOfThem() {
        var open = Stream.generate(() -> new Live(staff, "/db/Scan"))
                .limit(PER_CALLER)
                .toList();
        open.forEach(Live::next);
        try (var refused = new Live(staff, "/db/Scan");
                var colleague = new Live(site.staff(jazz), "/db/Scan")) {
            assertThat(refused.status()).isEqualTo(429);
            assertThat(refused.line()).contains("http.limits.live-queries-per-caller");
            assertThat(colleague.status()).isEqualTo(200);
        } finally {
            open.forEach(Live::close);
        }
    }

    @Test
    void requestsWithoutACredentialAreRateLimited() {
        assertThat(IntStream.range(0, 100)
                        .map(_ -> site.anyone().get("/db/Show/count").status()))
                .startsWith(200)
                .contains(429);
        Caller.await(() -> {
            var ofBrowser = site.anyone()
                    .send("GET", "/db/Show/none", "", "Accept", "text/event-stream", "Cache-Control", "no-cache");
            assertThat(ofBrowser.status()).as("an EventSource would give up").isNotEqualTo(429);
            return ofBrowser.text().startsWith("retry: ") && ofBrowser.text().contains("KON-1429");
        });
    }
}
