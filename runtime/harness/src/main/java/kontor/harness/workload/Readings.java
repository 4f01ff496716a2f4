package kontor.harness.workload;

import static kontor.harness.load.Template.SLOT;
import static kontor.harness.load.Template.digits;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import kontor.harness.contender.Build;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Table;
import kontor.kernel.model.Json;

/** A table of so many rows of {@code Reading}, and queries on its indexes. A row follows from its number, and so does each answer. */
record Readings(long size) {
    static final long USUAL_SIZE = 1_000_000;

    // Each block of rows has its own meters, which take turns: the rows of one are not next to each other in the store.
    private static final int METERS_A_BLOCK = 100;
    private static final int BLOCK = 10_000;
    private static final long FIRST_AMOUNT = 1_000_000_000;
    private static final int PAGE = 20;
    private static final String OF_METER = "{\"meter\":\"m" + SLOT + "\"}";

    static void query(Session session, Table table) {
        var readings = new Readings(session.options.size(USUAL_SIZE));
        var builds = session.buildsWithLimitedHeap();
        builds.forEach(build -> readings.dataset(session, table, build));
        try (var lineup = new Lineup(session)) {
            var nodes = builds.stream()
                    .map(build -> lineup.kontorIn(
                            build, readings.dataset(session, table, build).folder()))
                    .toList();
            var kinds = new LinkedHashMap<String, Traffic>();
            kinds.put("one row by id", readings.byId());
            kinds.put("list by index, 100 rows", readings.list());
            kinds.put("count by index, 100 rows", readings.count());
            kinds.put("sorted range of an index, " + PAGE + " rows", readings.range());
            Reads.measure(session, table, nodes, kinds, session.options.warmUp());
        }
    }

    /** {@code expand}: a page whose rows all refer to different meters, with and without those. */
    static void expand(Session session, Table table) {
        var readings = new Readings(session.options.size(USUAL_SIZE));
        var build = session.buildsWithLimitedHeap().getFirst();
        var folder = readings.dataset(session, table, build).folder();
        try (var lineup = new Lineup(session)) {
            var kontor = lineup.kontorIn(build, folder);
            new Fill(session.report, kontor, 0, readings.meters())
                    .rows("Meter", meter -> "{\"id\":\"m" + digits(meter) + "\",\"name\":\"Meter " + meter + "\"}");
            var drivers = new LinkedHashMap<String, Driver>();
            drivers.put(
                    "with one expansion",
                    Reads.driver(
                            session,
                            kontor,
                            readings.page(
                                    "&expand=meter",
                                    row -> row.at("/expanded/meter/id").equals(row.at("/state/meter")))));
            drivers.put("plain", Reads.driver(session, kontor, readings.page("", row -> !row.has("expanded"))));
            Reads.compare(session, table, "a page of 100 rows", drivers);
        }
    }

    private Traffic page(String parameters, Predicate<JsonNode> right) {
        return traffic(
                "/db/Reading?sort=amount&limit=100" + parameters + "&where="
                        + where("{\"amount\":{\"$gte\":1" + SLOT + "}}"),
                size,
                (first, body) -> body.path("items").size() == Math.min(100, size - first)
                        && body.path("items").valueStream().allMatch(right));
    }

    Dataset dataset(Session session, Table table, Build build) {
        return Dataset.of(session, table, build, "Reading", size, kontor -> fill(session, kontor, 0));
    }

    /** Imports the rows from a number on. */
    void fill(Session session, Kontor kontor, long from) {
        new Fill(session.report, kontor, from, size)
                .rows(
                        "Reading",
                        row -> "{\"id\":\"r" + digits(row) + "\",\"meter\":\"m" + digits(meterOf(row))
                                + "\",\"amount\":" + (FIRST_AMOUNT + row) + ",\"touched\":0}");
    }

    static long meterOf(long row) {
        return row / BLOCK * METERS_A_BLOCK + row % METERS_A_BLOCK;
    }

    long meters() {
        return Math.ceilDiv(size, BLOCK) * METERS_A_BLOCK;
    }

    long rowsOf(long meter) {
        long inBlock = Math.min(BLOCK, size - meter / METERS_A_BLOCK * BLOCK);
        return Math.ceilDiv(inBlock - meter % METERS_A_BLOCK, METERS_A_BLOCK);
    }

    Traffic byId() {
        return traffic("/db/Reading/r" + SLOT, size, (row, body) -> amount(body) == FIRST_AMOUNT + row);
    }

    Traffic list() {
        return list(OF_METER);
    }

    /** Lists by a condition that selects the rows of the meter in its slot. */
    Traffic list(String condition) {
        return traffic("/db/Reading?limit=100&where=" + where(condition), meters(), (meter, body) -> {
            var rows = body.path("items");
            return rows.size() == rowsOf(meter)
                    && rows.valueStream().allMatch(row -> meterOf(amount(row) - FIRST_AMOUNT) == meter);
        });
    }

    Traffic count() {
        return traffic(
                "/db/Reading/count?where=" + where(OF_METER),
                meters(),
                (meter, body) -> body.path("count").asLong(-1) == rowsOf(meter));
    }

    private Traffic range() {
        var where = where("{\"amount\":{\"$gte\":1" + SLOT + "}}");
        return traffic("/db/Reading?sort=amount&limit=" + PAGE + "&where=" + where, size, (first, body) -> {
            var rows = body.path("items");
            return rows.size() == Math.min(PAGE, size - first)
                    && amount(rows.path(0)) == FIRST_AMOUNT + first
                    && amount(rows.path(rows.size() - 1)) == FIRST_AMOUNT + first + rows.size() - 1;
        });
    }

    private static long amount(JsonNode row) {
        return row.path("state").path("amount").asLong();
    }

    private static String where(String json) {
        return Http.encode(json).replace(Http.encode(SLOT), SLOT);
    }

    private static Traffic traffic(String path, long values, BiPredicate<Long, JsonNode> right) {
        var request = Template.get(path);
        return new Traffic(
                number -> request.with(Traffic.scatter(number, values)),
                200,
                (number, body) -> right.test(Traffic.scatter(number, values), Json.parse(body)));
    }
}
