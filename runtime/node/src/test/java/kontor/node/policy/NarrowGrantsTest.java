package kontor.node.policy;

import static kontor.node.policy.Ticketing.fresh;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kontor.node.access.Caller;
import kontor.node.access.Caller.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class NarrowGrantsTest {
    private static Ticketing site;

    private final String name = fresh("ada");
    private final Caller member = site.key(name, "'member'", "{'sub':'%s'}".formatted(name));

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var sources = Ticketing.with("""
                final Policy members = Policy.forRole("member")
                        .writes($.Rebate).whose($.Rebate.holder, "sub").until($.Rebate.ends)
                        .sends($.Rebate.dropped).sends($.Rebate.paused)
                        .reads($.Lesson).since($.Lesson.starts).until($.Lesson.ends).withHistory()
                    .creates($.Scan).whose($.Scan.organiser, "sub")
                        .creates($.Postcard).whose("from.name", "sub")
                        .creates($.Buyer).whose($.Buyer.id, "sub")
                        .reads($.Venue).withoutHistory();
                final Policy fares = Policy.forRole("rider").reads($.Fare).whose($.Fare.rider, "sub")
                        .reads($.Fare).only($.Fare.price, $.Fare.boarded);
                final Policy archive = Policy.forRole("archive").reads($.Venue).only($.Venue.organiser).withHistory();""")
                .type(
                        "tickets.Fare",
                        "@Noun public record Fare(String id, @Indexed String rider, long price, String currency, java.time.LocalDateTime boarded) {}")
                .type("tickets.Rebate", """
                        @Noun @Was("Deal")
                        public record Rebate(String id, @Indexed String holder, java.time.OffsetDateTime ends) {
                            @Verb public record Dropped(String deal) {}
                            @Verb public record Paused(@Subject String rebateId) {}
                        }""")
                .type(
                        "tickets.Postcard",
                        "@Noun public record Postcard(String id, Sender from) { public record Sender(String name, String town) {} }")
                .type(
                        "tickets.Lesson",
                        "@Noun public record Lesson(String id, String text, StoredFile video, java.time.Instant starts, java.time.Instant ends) {}");
        site = new Ticketing(folder, sources, "");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static void patch(String path, String body) {
        assertThat(site.root().send("PATCH", "/db/" + path, body).status()).isEqualTo(200);
    }

    /** Repeats requests with a later deadline until they have met it, because a busy machine can miss any fixed one. */
    private static <T> T beforeDeadline(Function<Instant, T> requests) {
        for (long seconds = 3; ; seconds *= 2) {
            var deadline = Instant.now().plusSeconds(seconds);
            var result = requests.apply(deadline);
            if (Instant.now().isBefore(deadline.minusSeconds(1))) {
                return result;
            }
        }
    }

    private static String rebate(String holder) {
        var id = fresh("rebate");
        site.create("Rebate", "{'id':'%s','holder':'%s','ends':'2999-01-01T00:00:00+02:00'}".formatted(id, holder));
        return id;
    }

    @Test
    void aSumDoesNotRevealAHiddenCurrencyAndCountsTheRowsThatItLeavesOut() {
        var fare = "{'id':'%s','rider':'%s','price':%d,'currency':'%s','boarded':'2026-03-%s'}";
        site.create("Fare", fare.formatted("a", name, 1, "CHF", "01T23:59:59"));
        site.create("Fare", fare.formatted("b", "bob", 2, "CHF", "01T23:59:59"));
        site.create("Fare", fare.formatted("c", "bob", 4, "CHF", "02T00:00:00"));
        site.create("Fare", fare.formatted("d", "bob", 8, "JPY", "02T23:00:00"));
        var rider = site.key(fresh("k"), "'rider'", "{'sub':'%s'}".formatted(name));

        assertThat(rider.get("/sums/Fare?sum=price&over=boarded&per=day&zone=Asia/Tokyo")
                        .json()
                        .path("periods"))
                .map(line -> line.valueStream().map(JsonNode::asText).collect(Collectors.joining(" ")))
                .containsExactly("2026-03-01 CHF 1 1", "2026-03-01 null 1 2", "2026-03-02 null 2 12");
        assertThat(rider.get("/sums/Fare?sum=price&by=currency")
                        .json()
                        .path("groups")
                        .findValuesAsText("sum"))
                .containsExactly("1");
        assertThat(rider.get("/sums/Fare?sum=price&by=currency")
                        .json()
                        .path("leftOut")
                        .asInt())
                .isEqualTo(3);
        assertThat(rider.get("/sums/Fare?sum=price").json().has("leftOut")).isFalse();
    }

    @Test
    void aSubjectIsGuardedUnderAnyNameAndAfterARename() {
        for (var event : List.of(
                "{'type':'Rebate.dropped','data':{'deal':'%s'}}",
                "{'type':'Rebate.paused','data':{'rebateId':'%s'}}")) {
            assertThat(member.post("/events", event.formatted(rebate("bob"))).status())
                    .isEqualTo(404);
            assertThat(member.post("/events", event.formatted(rebate(name))).status())
                    .isEqualTo(202);
        }
    }

    @Test
    void withoutHistoryNoRouteShowsARemovedValueEvenBesideAGrantWithHistory() {
        site.create("Venue", "{'id':'%s','organiser':'jazz','name':'private'}".formatted(name));
        var path = "/db/Venue/" + name;
        var created = member.get(path).at("/createdAt");
        patch("Venue/" + name, "{'name':'Hall'}");
        var both = site.key(fresh("k"), "'member','archive'", "{}");

        for (var caller : List.of(member, both)) {
            assertThat(List.of(
                            caller.get(path + "/history").text(),
                            caller.get(path + "?version=2").text(),
                            caller.get(path + "?at=2999-01-01T00:00:00Z").text(),
                            caller.send("GET", path + "/history", "", "Accept", "application/x-ndjson")
                                    .text(),
                            caller.mcp("tools/call", "{'name':'history_Venue','arguments':{'id':'%s'}}".formatted(name))
                                    .toString()))
                    .allSatisfy(text -> assertThat(text).contains("Hall").doesNotContain("private"));
            assertThat(caller.get(path + "?version=1").text()
                            + caller.get(path + "?at=" + created).text())
                    .doesNotContain("private");
        }
        assertThat(member.get(path + "/history").each("version")).containsExactly("2");
        assertThat(both.get(path + "/history").each("version")).containsExactly("1", "2");
    }

    @Test
    void aRowLeavesALiveQueryWhenItsTimeEnds() {
        var id = rebate(name);
        try (var live = new Live(member, "/db/Rebate/count")) {
            live.await("/count", "1");
            patch("Rebate/" + id, "{'ends':'%s'}".formatted(Instant.now().plusSeconds(1)));
            live.await("/count", "0");
        }
        assertThat(member.send("PATCH", "/db/Rebate/" + id, "{'ends':'2999-01-01T00:00:00Z'}")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void neitherADraftBeforeTheStartNorALinkAfterTheEndIsGranted() {

        var lesson = beforeDeadline(starts -> {
            var id = fresh("lesson");
            var file = site.root()
                    .post("/files?name=a.json", "{'of':'%s'}".formatted(id))
                    .at("/id");
            site.create(
                    "Lesson",
                    "{'id':'%s','text':'draft','video':'%s','starts':'%s','ends':'2999-01-01T00:00:00Z'}"
                            .formatted(id, file, starts));
            patch("Lesson/" + id, "{'text':'final'}");
            return "Lesson/" + id;
        });
        Caller.await(() -> member.get("/db/" + lesson).status() == 200);
        assertThat(member.get("/db/" + lesson + "/history").text()
                        + member.get("/db/" + lesson + "?version=1").text())
                .contains("final")
                .doesNotContain("draft");

        var file = site.root().get("/db/" + lesson).at("/state/video");
        var link = beforeDeadline(ends -> {
            patch(lesson, "{'ends':'%s'}".formatted(ends));
            return member.post("/files/" + file + "/links", "");
        });
        assertThat(link.status()).isEqualTo(201);
        Caller.await(() ->
                site.anyone().get(URI.create(link.at("/url")).getRawPath()).status() != 200);
    }

    @Test
    void aCreatorGetsItsIdFromTheClaimAndIsOfferedNothingElse() {
        assertThat(member.post("/db/Buyer", "{'credit':0}").at("/id")).isEqualTo(name);
        assertThat(member.post("/db/Scan/" + name, "{'gate':'north'}").status()).isEqualTo(201);
        assertThat(member.post("/db/Scan/" + name, "{'gate':'south'}").status()).isEqualTo(409);
        assertThat(List.of("GET", "PATCH", "DELETE"))
                .map(method -> member.send(method, "/db/Scan/" + name, "").status())
                .containsOnly(403);
        var api = member.get("/openapi.json").json();
        assertThat(api.path("paths").path("/db/Scan/{id}").fieldNames())
                .toIterable()
                .containsExactly("post");
        assertThat(api.path("components").toString()).contains("\"gate\"");
    }

    @Test
    void theSchemaOfANewRowDoesNotRequireWhatTheCallersClaimFills() {
        var required = "/components/schemas/Scan.New/required";
        assertThat(member.get("/openapi.json").json().at(required))
                .map(JsonNode::asText)
                .containsExactly("gate");
        assertThat(site.root().get("/openapi.json").json().at(required))
                .map(JsonNode::asText)
                .containsExactly("organiser", "gate");
        assertThat(member.get("/openapi.json").json().at("/components/schemas/Postcard.New/properties/from/required"))
                .map(JsonNode::asText)
                .containsExactly("town");
    }

    @Test
    void aRepeatedMessageGetsItsFirstAnswerAfterItsRowIsHidden() {
        var show = site.show("jazz", true);
        var buyer = site.buyer(name);
        var body = "{'id':'%s','show':'%s','seats':2}".formatted(name, show);
        var first = buyer.post("/verbs/Booking.hold", body, "Idempotency-Key", "k");
        patch("Show/" + show, "{'published':false}");

        assertThat(buyer.post("/verbs/Booking.hold", body, "Idempotency-Key", "k")
                        .json()
                        .path("result"))
                .isNotEmpty()
                .isEqualTo(first.json().path("result"));
        assertThat(List.of(
                        buyer.post("/verbs/Booking.hold", body, "Idempotency-Key", "other"),
                        buyer.post("/verbs/Booking.hold", body.replace(":2", ":3"), "Idempotency-Key", "k"),
                        site.buyer(name).post("/verbs/Booking.hold", body, "Idempotency-Key", "k")))
                .map(Answer::status)
                .containsOnly(404);
    }

    @Test
    void aRepeatedWriteGetsItsFirstAnswerAfterItsRowsHaveChangedHands() {
        var staff = site.staff(name);
        var venue = staff.post("/db/Venue", "{'name':'Hall'}").at("/id");
        var rebate = rebate(name);
        List<Supplier<Answer>> writes = List.of(
                () -> staff.post(
                        "/db/Show/" + name,
                        "{'title':'T','published':false,'left':1,'venue':'%s'}".formatted(venue),
                        "Idempotency-Key",
                        "a"),
                () -> staff.send(
                        "PATCH", "/db/Show/" + name, "{'left':{'$inc':1},'notes':'personal'}", "Idempotency-Key", "b"),
                () -> member.send("DELETE", "/db/Rebate/" + rebate, "", "Idempotency-Key", "c"),
                () -> staff.send("PATCH", "/db/Venue/" + venue, "{'name':'Club'}", "Idempotency-Key", "d"));
        var first = writes.stream().map(Supplier::get).toList();
        patch("Venue/" + venue, "{'organiser':'rock'}");

        assertThat(first).map(Answer::status).containsExactly(201, 200, 204, 200);
        assertThat(writes.stream().map(Supplier::get).toList()).isEqualTo(first);
    }

    @Test
    void anAssigneeFindsATaskUnderAnotherCaseOfHerAddress() {
        site.create(
                "Task",
                "{'id':'%s','kind':'k','title':'T','state':'open','assignee':'%s@EXAMPLE.com'}".formatted(name, name));
        var staff = site.staff(name);

        assertThat(staff.get("/db/Task").each("id")).containsExactly(name);
        assertThat(staff.post("/db/Task/" + name + "/complete", "{'outcome':'yes'}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void theLayoutSaysWhetherOneRowMayBeChanged() {
        var staff = site.key(fresh("k"), "'staff','read:Show'", "{'org':'%s'}".formatted(name));

        assertThat(List.of(site.show(name, true), site.show("rock", true), "none"))
                .map(id -> staff.get("/layouts/Show?entity=" + id).at("/mayChange"))
                .containsExactly("true", "false", "false");
    }
}
