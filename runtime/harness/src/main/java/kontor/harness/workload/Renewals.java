package kontor.harness.workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Figure;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/** {@code renewals}: many subscriptions renew at the same moment, and the sandbox takes their payments. */
record Renewals(Session session, Kontor kontor, Path gcLog) {
    private static final long USUAL_SIZE = 100_000;
    private static final int SIZE_PER_TRIAL = 20;
    private static final int PORTION = 1_000;
    private static final double FILL_MARGIN = 1.2;
    private static final double SPARE_SECONDS = 5;
    private static final Duration ALMOST_A_MONTH = Duration.ofDays(27);
    private static final String GC_LOG = "gc.log";
    private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("->(\\d+)M");

    /** With the default of 20, the run would measure only that limit. */
    private static final Map<String, String> PACE = Map.of("KONTOR_STRIPE_REQUESTS_PER_SECOND", "1000");

    static void run(Session session, Table table) {
        var sources = session.sources;
        var jars = List.of(sources.benchJar(), sources.subscriptionsJar(), session.jarThatLists("RenewalBusiness"));
        for (int round = 0; round < session.options.rounds(1); round++) {
            for (var build : session.builds()) {
                try (var lineup = new Lineup(session)) {
                    var folder = lineup.folder(build.name());
                    var kontor = lineup.node(build.withDefaults("-Xmx512m", "-Xlog:gc:" + GC_LOG), jars, folder, PACE);
                    new Renewals(session, kontor, folder.resolve(GC_LOG))
                            .measure(table, session.options.size(USUAL_SIZE));
                }
            }
        }
    }

    private void measure(Table table, long size) {
        // As for the sleepers, the moment is part of each message. Two trials, which do not renew, warm up and tell the
        // time of the fill.
        long trial = Math.max(1, size / SIZE_PER_TRIAL);
        var later = Instant.now().plus(Sleepers.LONG_SLEEP);
        fill(0, trial, later);
        long began = System.nanoTime();
        fill(trial, 2 * trial, later);
        double filling = FILL_MARGIN * Time.secondsSince(began) / trial * size + SPARE_SECONDS;
        var given = session.options.due;
        var due = Instant.now()
                .plus(Time.seconds(given == null ? filling : given))
                .truncatedTo(ChronoUnit.MILLIS);
        session.report.progress("the subscriptions will renew at " + due);

        var meter = new Meter(session, kontor);
        fill(2 * trial, 2 * trial + size, due);
        boolean inTime = Instant.now().isBefore(due);
        table.add(
                "taking over",
                kontor.name(),
                meter.rateAndCosts(size).with(Figure.PEAK_HEAP, peakHeap(0)).with(Meter.memory(kontor)));
        session.report.check(
                kontor.name(),
                inTime,
                Text.count(size, "subscription") + " taken over "
                        + (inTime ? "before they were due" : "too late; give the fill more time with --due"));
        renew(table, size, due);
        check(size, due);
    }

    // In portions, because a node accepts these messages much faster than it works them off.
    private void fill(long from, long to, Instant until) {
        for (long first = from; first < to; first += PORTION) {
            long end = Math.min(to, first + PORTION);
            takeOver(first, end, until);
            session.report.progress(
                    Text.count(end - from) + " of " + Text.count(to - from, "subscription") + " taken over");
        }
    }

    private void takeOver(long from, long to, Instant until) {
        new Fill(session.report, kontor, from, to)
                .events(
                        "subscribers",
                        number -> Fill.event(
                                "Member.takeOver",
                                "s" + number,
                                "{\"id\":\"s" + number + "@example.com\",\"until\":\"" + until + "\"}"),
                        Instant.MAX);
        await(" takes over subscriptions", () -> kontor.count("SubscriptionAccount", "{}"), to);
    }

    private void renew(Table table, long size, Instant due) {
        Wait.forMoment(session.report, "the subscriptions renew", due.minus(Wait.LEAD));
        int collections = collections().size();
        var meter = new Meter(session, kontor);
        Wait.forMoment(session.report, "the subscriptions renew", due);
        long began = System.nanoTime();
        // The charges queue behind the renewals, so for a long time only the invoices show progress.
        Wait.forCount(session.report, kontor.name() + " writes invoices", () -> kontor.count("Invoice", "{}"), size);
        await(" collects invoices", () -> kontor.count("Invoice", "{\"status\":\"paid\"}"), size);
        var figures = meter.rateAndCosts(size, Time.secondsSince(began));
        table.add(
                "renewing",
                kontor.name(),
                figures.with(Figure.PEAK_HEAP, peakHeap(collections)).with(Meter.memory(kontor)));
    }

    private void await(String work, LongSupplier count, long total) {
        Wait.forCount(session.report, kontor.name() + work, count, total);
        Wait.until(session.report, kontor.name() + work, count, kontor::isIdle);
    }

    // Polling the metrics would miss the peak, and forcing collections would slow the node down.
    private double peakHeap(int earlierCollections) {
        return collections().stream()
                .skip(earlierCollections)
                .max(Double::compare)
                .orElse(Double.NaN);
    }

    /** The heap in MB that each collection so far has left. */
    private List<Double> collections() {
        try {
            return HEAP_AFTER_COLLECTION
                    .matcher(Files.readString(gcLog))
                    .results()
                    .map(match -> Double.valueOf(match.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(long size, Instant due) {
        long renewed =
                kontor.count("SubscriptionAccount", "{\"periodEnd\":{\"$gte\":\"" + due.plus(ALMOST_A_MONTH) + "\"}}");
        // An invoice's id is its account and its period, so those of one period belong to different accounts.
        var period = kontor.http().get("/db/Invoice?limit=1").at("/items/0/state/period");
        long invoices = kontor.count("Invoice", "{}");
        long paid = kontor.count(
                "Invoice",
                "{\"status\":\"paid\",\"amount\":29,\"period\":" + period + ",\"createdAt\":{\"$gte\":\"" + due
                        + "\"}}");
        long payments = kontor.count("Payment", "{\"status\":\"succeeded\",\"amount\":29}");
        // A second charge would leave no second row, because a payment has the id of its invoice.
        long charges = kontor.metrics()
                .count("kontor_connector_calls_seconds_count", "operation=\"createPaymentIntent\"", "outcome=\"done\"");
        session.report.check(
                kontor.name(),
                List.of(renewed, invoices, paid, payments, charges).stream().allMatch(count -> count == size),
                Text.count(renewed) + " of " + Text.count(size) + " subscriptions renewed; "
                        + Text.count(invoices, "invoice") + ", " + Text.count(paid)
                        + " of them paid for the new period; " + Text.count(charges, "charge") + ", "
                        + Text.count(payments, "payment"));
    }
}
