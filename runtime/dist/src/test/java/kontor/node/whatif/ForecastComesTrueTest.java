package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.kernel.message.Wire;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Past;
import kontor.node.change.Operator;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodePast;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The examples and a yard have customers. A real node then lives through the days of their forecast. */
@Tag("slow")
class ForecastComesTrueTest {
    private static final Instant START = Instant.parse("2030-01-14T10:17:00Z");
    private static final String INTEREST = """
            final Rule interest = every("0 0 * * 5", () -> each($.Client, where($.Client.owed.above(money("2"))), client -> {
                db.update($.Client, client.id(), $.Client.owed.plus(client.owed().movePointLeft(2).setScale(2, RoundingMode.DOWN)));
                sleep(hours(30));
                send($.Email.send, Mail.text(client.id() + "@example.com", "Interest", "Please pay"));
            }));""";

    @TempDir
    Path folder;

    @SeededTest(38)
    void sixtyDaysHaveTheMailsCallsWritesAndSumsOfTheirForecast(long seed) throws IOException {
        var yard = Hire.sources(folder.resolve("ledger")).edit("// rules", INTEREST);
        try (var node = new MovedClockNode(folder, yard.jar(folder), START);
                var client = new NodeClient(node.operator().url(), null)) {
            var operator = node.operator();
            trade(node, seed);
            node.advanceTo(START.plus(Duration.ofDays(2)));
            var owed = Hire.total(operator, "Client", "owed");
            var billed = Hire.total(operator, "Invoice", "amount");

            var printed = kontor("forecast", "--url", operator.url(), "--days", "60", "--json");
            var forecast = Wire.of(printed.json(), ForecastReport.class);
            node.advanceTo(forecast.until());

            var past = new NodePast(client);
            var promised = promised(forecast);
            System.err.println("seed " + seed + ": " + forecast.rules());
            assertThat(promised).hasSizeGreaterThan(30).isEqualTo(happened(operator, past, forecast.from()));
            var sums = new TreeMap<String, BigDecimal>();
            forecast.rules()
                    .forEach(work -> work.sums().forEach((field, sum) -> sums.merge(field, sum, BigDecimal::add)));
            assertThat(sums.get("Invoice.amount"))
                    .isEqualByComparingTo(
                            Hire.total(operator, "Invoice", "amount").subtract(billed));
            assertThat(sums.get("Client.owed"))
                    .isEqualByComparingTo(Hire.total(operator, "Client", "owed").subtract(owed));
        }
    }

    private static void trade(MovedClockNode production, long seed) throws IOException {
        var node = production.operator();
        // A copy does not know the supplier's catalogue, and 1,440 ticks of the other would take minutes.
        List.of("Catalog.sync", "Inventory.monitor")
                .forEach(rule -> node.write("POST", "/schedules/EcommerceBusiness." + rule + "/pause", ""));
        var random = new Random(seed);
        for (int n = 0; n < 6; n++) {
            var customer = "'id':'c-%d','email':'c-%<d@example.com'".formatted(n);
            var terms = "{'id':'s-%d','account':'c-%<d@example.com','customer':{%s},'plan':'%s','amount':99}"
                    .formatted(n, customer, random.nextBoolean() ? "pro" : "starter");
            node.send("Rental.booked", "{'id':'r-" + n + "'}");
            node.send(
                    "Rental.ended", "{'id':'e-%d','account':'a-%d','days':%d}".formatted(n, random.nextInt(3), 1 + n));
            production.happens("Customer.signup", "{" + customer + ",'name':'Ada','company':'Engines'}");
            if (n % 3 > 0) {
                production.happens("Subscription.created", terms);
            }
            if (n % 3 > 1) {
                production.happens("Subscription.cancelled", terms);
            }
        }
    }

    private static Map<String, Long> promised(ForecastReport forecast) {
        var counts = new TreeMap<String, Long>();
        for (var day : forecast.days()) {
            counts.put(day.day() + " mails", day.mails());
            counts.put(day.day() + " calls", day.calls());
            counts.put(day.day() + " writes", day.writes());
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /** Counts by day the deliveries, the steps that have called out, and the events of the entities' histories. */
    private static Map<String, Long> happened(Operator node, Past past, Instant since) {
        var counts = new TreeMap<String, Long>();
        var mails = node.get("/db/Delivery?limit=1000")
                .get("items")
                .valueStream()
                .filter(row -> row.at("/state/channel").asText().equals("email"))
                .map(row -> Instant.parse(row.get("createdAt").asText()));
        var calls = Inventory.paged(cursor -> past.log(null, Instant.EPOCH, cursor))
                .flatMap(entry -> entry.runs().stream())
                .flatMap(run -> run.steps().stream())
                .filter(step -> Step.of(step).isCall())
                .map(step -> step.startedAt());
        var writes = node.get("/db").findValuesAsText("noun").stream()
                .filter(Step::isReported)
                .flatMap(noun -> Hire.rows(node, noun).stream()
                        .flatMap(row -> past.history(noun, row.get("id").asText(), 0).stream()))
                .map(event -> event.time());
        Map.<String, Stream<Instant>>of("mails", mails, "calls", calls, "writes", writes)
                .forEach((kind, times) -> times.filter(since::isBefore)
                        .forEach(time -> counts.merge(Forecast.day(time) + " " + kind, 1L, Long::sum)));
        return counts;
    }
}
