package kontor.harness.workload;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Table;
import kontor.kernel.model.Json;

/** {@code tenant}: a tenant's page of rows among a million under a policy, beside the same page selected by a condition. */
final class Tenants {
    private static final int TENANTS = 500;
    private static final int PAGE = 100;

    private Tenants() {}

    /** Returns the benchmarks' jar, and one that lists the business with the policy. */
    static List<Path> businesses(Session session) {
        return List.of(session.sources.benchJar(), session.jarThatLists("TenantBusiness"));
    }

    static String meter(long number) {
        return "m" + Template.digits(number);
    }

    /** Creates a key for some meters, and returns it. */
    static String key(Kontor kontor, String role, List<String> meters) {
        var key = Json.object().put("name", "k" + System.nanoTime());
        key.putArray("roles").add(role);
        key.putObject("claims").set("meter", Json.of(meters));
        return kontor.http().post("/keys", Json.text(key)).path("key").asText();
    }

    static void run(Session session, Table table) {
        var readings = new Readings(session.options.size(Readings.USUAL_SIZE));
        var build = session.buildsWithLimitedHeap().getFirst();
        var folder = readings.dataset(session, table, build).folder();
        try (var lineup = new Lineup(session)) {
            var kontor = lineup.node(build, businesses(session), folder);
            // A data set that is used again still has the keys of the last time.
            kontor.http()
                    .get("/keys")
                    .path("items")
                    .valueStream()
                    .filter(key -> key.path("state").asText().equals("active"))
                    .forEach(key ->
                            kontor.http().post("/keys/" + key.path("name").asText() + "/revoke", "{}"));
            long count = Math.min(TENANTS, readings.meters());
            var meters = LongStream.range(0, count)
                    .map(i -> i * readings.meters() / count)
                    .boxed()
                    .toList();
            var reader = key(kontor, "read:Reading", List.of());
            var drivers = new LinkedHashMap<String, Driver>();
            drivers.put(
                    "under a policy",
                    driver(
                            session,
                            kontor,
                            readings,
                            meters,
                            meter -> page("", key(kontor, "tenant", List.of(meter)))));
            drivers.put(
                    "with a condition",
                    driver(
                            session,
                            kontor,
                            readings,
                            meters,
                            meter -> page("&where=" + Http.encode("{\"meter\":\"" + meter + "\"}"), reader)));
            Reads.compare(session, table, "a tenant's " + PAGE + " rows", drivers);
        }
    }

    private static Template page(String condition, String key) {
        return Template.get("/db/Reading?limit=" + PAGE + condition, "Authorization: Bearer " + key);
    }

    private static Driver driver(
            Session session, Kontor kontor, Readings readings, List<Long> meters, Function<String, Template> page) {
        var requests =
                meters.stream().map(meter -> page.apply(meter(meter)).with(0)).toList();
        var traffic = new Traffic(
                number -> requests.get((int) Traffic.scatter(number, meters.size())), 200, (number, body) -> {
                    long meter = meters.get((int) Traffic.scatter(number, meters.size()));
                    var found = Json.parse(body).findValuesAsText("meter");
                    return found.size() == readings.rowsOf(meter)
                            && found.stream().allMatch(meter(meter)::equals);
                });
        return Reads.driver(session, kontor, traffic);
    }
}
