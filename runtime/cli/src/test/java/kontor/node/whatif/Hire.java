package kontor.node.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.pekko.PekkoNode;
import kontor.seeds.Seeds;

/** A yard that rents out machines. Its steps write to a file, so that a test sees whether anything has left a copy. */
final class Hire {
    static final String PRICE = "money(\"10.00\")";

    private Hire() {}

    static Sources sources(Path ledger) {
        return Sources.of("hire", "Yard")
                .type(
                        "hire.Bill",
                        "@Noun public record Bill(String id, @Indexed String account, String rental, BigDecimal total, java.time.Instant at, int luck, boolean paid, @Nullable String note) { @Verb public record Settled(String id) {} }")
                .type("hire.Client", """
                        @Noun public record Client(String id, int rentals, BigDecimal owed) {}""")
                .type("hire.Rental", """
                        @Noun public interface Rental {
                            @Verb public record Ended(String id, String account, int days) {}
                            @Verb public record Booked(String id) {}
                            @Verb public record Due(String id) {}
                            @Verb public record Logged(String id) {}
                        }""")
                .type("hire.Yard", """
                        public final class Yard implements Business {
                            static void post() {
                                try (var out = new java.io.FileOutputStream("%s", true)) { out.write(1); }
                                catch (java.io.IOException e) { throw new IllegalStateException(e); }
                            }
                            final Rule bill = on($.Rental.ended, rental -> {
                                // first
                                var total = %s.multiply(BigDecimal.valueOf(rental.days()));
                                db.create($.Bill, new Bill(newId(), rental.account(), rental.id(), total, now(), kontor.sdk.spi.Run.current().random().nextInt(1000), false, null));
                                db.upsert($.Client, rental.account(), $.Client.rentals.plus(1), $.Client.owed.plus(total));
                                send($.Email.send, Mail.text(rental.account() + "@example.com", "Bill", "Pay " + total));
                            });
                            final Rule settle = on($.Bill.settled, settled -> {
                                var bill = db.update($.Bill, settled.id(), $.Bill.paid.to(true));
                                db.update($.Client, bill.account(), $.Client.owed.plus(bill.total().negate()));
                                step("books", key -> post());
                            });
                            final Rule large = on($.Bill.created, bill -> api.slack.send("sales", "large: " + bill.rental()))
                                    .when(bill -> bill.total().compareTo(money("55")) > 0);
                            final Rule remind = on($.Rental.booked, rental -> {
                                send($.Rental.due, new Rental.Due(rental.id()), in(days(20)));
                                sleep(days(7));
                                send($.Email.send, Mail.text("desk@example.com", "Soon", rental.id()));
                                step("crm", key -> post());
                                if (next($.Rental.logged, $.Rental.id.is(rental.id()), days(3)).isEmpty()) {
                                    db.upsert($.Client, rental.id(), $.Client.owed.plus(money("2.50")));
                                }
                            });
                            final Rule due = on($.Rental.due, rental -> send($.Email.send, Mail.text("desk@example.com", "Due", rental.id())));
                            final Rule dun = every("0 0 29 2 *", () -> each($.Client, where($.Client.owed.atLeast(money("100"))),
                                    client -> send($.Email.send, Mail.text(client.id() + "@example.com", "Overdue", "Please pay"))));
                            // rules
                        }""".formatted(ledger, PRICE));
    }

    /** Bills 12 rentals, then 8 more, settles, edits and duns. Returns a time between the two halves. */
    static Instant story(QuietNode yard) {
        var node = yard.operator();
        long seed = Seeds.one(38);
        System.err.println("seed " + seed);
        var random = new Random(seed);
        var booked = node.send("Rental.booked", "{'id':'early'}");
        node.awaitState(booked, "sleeping");
        IntStream.range(0, 12).mapToObj(n -> rental(n, random)).toList().parallelStream()
                .forEach(data -> node.send("Rental.ended", data));
        yard.settle();
        // A node rounds its times down to milliseconds.
        var middle = Operator.await(PekkoNode.CLOCK::instant, Instant.now()::isBefore);
        node.wake(booked);
        node.awaitState(booked, "waiting");
        yard.happens("Rental.logged", "{'id':'early'}");
        IntStream.range(12, 20).forEach(n -> node.send("Rental.ended", rental(n, random)));
        yard.settle();
        yard.happens("Bill.settled", "{'id':'" + bill(node, "r-3").get("id").asText() + "'}");
        node.write("PATCH", "/db/Bill/" + bill(node, "r-4").get("id").asText(), "{'note':'<b>asked</b>'}");
        node.write("POST", "/schedules/Yard.dun/run", "");
        yard.settle();
        return middle;
    }

    private static String rental(int number, Random random) {
        return "{'id':'r-%d','account':'a-%d','days':%d}".formatted(number, random.nextInt(7), 1 + random.nextInt(6));
    }

    private static JsonNode bill(Operator node, String rental) {
        return rows(node, "Bill").stream()
                .filter(bill -> bill.get("rental").asText().equals(rental))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the differences of a backtest's report, each as rule, kind and counts. */
    static List<String> differences(JsonNode report) {
        return report.get("differences")
                .valueStream()
                .map(one -> "%s %s +%s -%s ~%s"
                        .formatted(
                                one.get("rule").asText(),
                                one.get("kind").asText(),
                                one.get("added"),
                                one.get("removed"),
                                one.get("changed")))
                .toList();
    }

    static List<JsonNode> rows(Operator operator, String noun) {
        return operator.get("/db/" + noun + "?limit=1000")
                .get("items")
                .valueStream()
                .map(row -> row.get("state"))
                .toList();
    }

    static BigDecimal total(Operator node, String noun, String field) {
        return total(rows(node, noun), field);
    }

    static BigDecimal total(List<JsonNode> rows, String field) {
        return rows.stream().map(row -> row.path(field).decimalValue()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
