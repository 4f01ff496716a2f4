package kontor.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** 200 buyers ask for 100 seats at once, each for one to four of them, all or none. */
@Tag("slow")
final class SeatRushTest {
    private static final int SEATS = 100;
    private static final int BUYERS = 200;

    private static final Sources THEATRE = Sources.of("theatre", "Theatre")
            .type("theatre.Seat", "@Noun public record Seat(String id, @Nullable String booking) {}")
            .type("theatre.Booking", """
                    @Noun
                    public record Booking(String id, List<String> seats) {
                        @Verb public record Request(@Subject String id, List<String> seats) {}
                    }
                    """)
            .type("theatre.Theatre", """
                    public final class Theatre implements Business {
                        final Rule book = on($.Booking.request, request -> {
                            db.atomically(tx -> {
                                for (var seat : request.seats()) {
                                    tx.require($.Seat, seat, where($.Seat.booking.missing()));
                                    tx.update($.Seat, seat, $.Seat.booking.to(request.id()));
                                }
                                tx.create($.Booking, new Booking(request.id(), request.seats()));
                            });
                        });
                    }
                    """);

    private record Buyer(String id, List<String> seats) {}

    @SeededTest(1)
    void noSeatIsSoldTwiceAndNobodyIsRefusedWhoseSeatsWereFree(long seed, @TempDir Path folder) throws Exception {
        var buyers = buyers(seed);
        try (var stage = new Stage(folder, THEATRE)) {
            var desk = stage.operator();
            IntStream.range(0, SEATS).parallel().forEach(seat -> desk.write("POST", "/db/Seat/s" + seat, "{}"));

            var runs = new HashMap<Buyer, CompletableFuture<String>>();
            buyers.forEach(buyer -> runs.put(
                    buyer,
                    CompletableFuture.supplyAsync(
                            () -> desk.send("Booking.request", Json.text(Json.of(buyer))),
                            Thread::startVirtualThread)));
            var ends = new HashMap<Buyer, JsonNode>();
            runs.forEach((buyer, run) -> ends.put(
                    buyer,
                    Operator.await(() -> desk.get("/runs/" + run.join()), found -> found.hasNonNull("endedAt"))));

            var sold = sold(ends);
            ends.forEach((buyer, end) -> {
                if (!isCompleted(end)) {
                    assertThat(end.path("state").asText()).as(end::toString).isEqualTo("refused");
                    assertThat(buyer.seats())
                            .as("the seat for which %s is refused: %s", buyer, end.path("error"))
                            .anyMatch(seat -> sold.containsKey(seat)
                                    && end.path("error").toString().contains("'" + seat + "'"));
                }
            });
            assertThat(desk.get("/db/Seat?limit=1000").get("items"))
                    .hasSize(SEATS)
                    .allSatisfy(row -> {
                        var booking = sold.get(row.path("id").asText());
                        assertThat(row.at("/state/booking").textValue()).isEqualTo(booking);
                        assertThat(row.path("version").asInt()).isEqualTo(booking == null ? 1 : 2);
                    });
            assertThat(desk.get("/db/Booking?limit=1000").get("items"))
                    .map(row -> row.path("id").asText())
                    .hasSameElementsAs(sold.values());
        }
    }

    private static List<Buyer> buyers(long seed) {
        var random = new Random(seed);
        return IntStream.range(0, BUYERS)
                .mapToObj(i -> new Buyer(
                        "b" + i,
                        random.ints(0, SEATS)
                                .distinct()
                                .limit(1 + i % 4)
                                .mapToObj(seat -> "s" + seat)
                                .toList()))
                .toList();
    }

    private static boolean isCompleted(JsonNode run) {
        return run.path("state").asText().equals("completed");
    }

    /** Returns the buyer whom each seat was promised to. */
    private static Map<String, String> sold(Map<Buyer, JsonNode> ends) {
        var sold = new HashMap<String, String>();
        ends.forEach((buyer, end) -> {
            if (isCompleted(end)) {
                buyer.seats()
                        .forEach(seat -> assertThat(sold.put(seat, buyer.id()))
                                .as("another buyer of " + seat)
                                .isNull());
            }
        });
        return sold;
    }
}
