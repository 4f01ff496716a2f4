package kontor.harness.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kontor.harness.contender.Build;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;
import kontor.kernel.model.Json;

/** {@code search}: the nearest of so many rows of {@code Passage}, whose vectors the node's own model has computed. */
record Search(Session session, long size) {
    private static final long USUAL_SIZE = 100_000;
    private static final String PATH = "/db/Passage/search";
    private static final int DIMENSIONS = 384;
    private static final int LIMIT = 20;
    private static final int QUERIES = 64;
    private static final int AUTHORS = 1_000;
    private static final int PRICES = 100;
    // The model is slower than the import, and each row that waits for it is a run in memory.
    private static final int SLICE = 5_000;
    private static final List<List<String>> WORDS = List.of(
            words("warm cold red blue cheap old tiny heavy quiet bright soft round wet broken sweet fast rare plain"),
            words(
                    "wool steel paper glass oak leather clay silk stone copper rubber cotton bamboo wax gold cork ice tin"),
            words(
                    "socks lamp chair boat kettle clock drum tent knife ring bottle ladder kite desk bell rope mask cart"),
            words("sailors nurses children farmers pilots cooks miners poets monks actors judges divers twins kings"
                    + " spies bakers dancers hunters"));

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    static void run(Session session, Table table) {
        var search = new Search(session, session.options.size(USUAL_SIZE));
        var builds = session.buildsWithLimitedHeap();
        builds.forEach(build -> search.dataset(table, build));
        try (var lineup = new Lineup(session)) {
            var nodes = builds.stream()
                    .map(build ->
                            lineup.kontorIn(build, search.dataset(table, build).folder()))
                    .toList();
            nodes.forEach(kontor -> search.first(table, kontor));
            var kinds = new LinkedHashMap<String, Traffic>();
            kinds.put("by vector, no filter", search.byVector("{}", _ -> true));
            kinds.put(
                    "by vector, half of the rows",
                    search.byVector("{\"price\":{\"$lt\":50}}", row -> row % PRICES < 50));
            kinds.put("by vector, one row in 1,000", search.byVector("{\"author\":\"a7\"}", row -> row % AUTHORS == 7));
            kinds.put("by text, no filter", search.byText());
            Reads.measure(session, table, nodes, kinds, session.options.warmUp());
        }
    }

    private Dataset dataset(Table table, Build build) {
        return Dataset.of(session, table, build, "Passage", size, kontor -> {
            for (long from = 0; from < size; from += SLICE) {
                long to = Math.min(size, from + SLICE);
                new Fill(session.report, kontor, from, to).rows("Passage", Search::row);
                // Each row has two runs: its import, and its embedding.
                Wait.forCount(
                        session.report,
                        kontor.name() + " embeds rows",
                        () -> kontor.metrics().count("kontor_runs_ended_total", "state=\"completed\"") - to,
                        to);
                session.report.progress(kontor.name() + " has embedded " + Text.count(to, "row"));
            }
        });
    }

    private static String row(long row) {
        return Json.text(Json.object()
                .put("id", Long.toString(row))
                .put("text", text(row))
                .put("author", "a" + row % AUTHORS)
                .put("price", row % PRICES));
    }

    static String text(long row) {
        var text = new StringBuilder();
        long rest = row;
        for (var words : WORDS) {
            text.append(words.get((int) (rest % words.size()))).append(' ');
            rest /= words.size();
        }
        return text.toString().strip();
    }

    private void first(Table table, Kontor kontor) {
        long began = System.nanoTime();
        kontor.http().post(PATH, query(new Random(0), "{}"));
        var sample = new Sample().with(Figure.SECONDS, Time.secondsSince(began));
        table.add("first search", kontor.name(), sample.with(Meter.memory(kontor)));
        long vectors = kontor.metrics().count("kontor_store_store_vectors");
        session.report.check(
                kontor.name(), vectors == size, Text.count(vectors) + " vectors for " + Text.count(size, "row"));
    }

    private static String query(Random random, String where) {
        var vector = IntStream.range(0, DIMENSIONS)
                .mapToObj(_ -> Float.toString(random.nextFloat() - 0.5f))
                .collect(Collectors.joining(","));
        return "{\"limit\":" + LIMIT + ",\"where\":" + where + ",\"embedding\":[" + vector + "]}";
    }

    private Traffic byVector(String where, LongPredicate passes) {
        var random = new Random(1);
        var requests = IntStream.range(0, QUERIES)
                .mapToObj(_ -> Template.post(PATH, query(random, where)).with(0))
                .toList();
        long expected = LongStream.range(0, size).filter(passes).limit(LIMIT).count();
        return new Traffic(number -> requests.get((int) (number % QUERIES)), 200, (_, body) -> {
            var found = Json.parse(body).path("items");
            return found.size() == expected
                    && found.valueStream()
                            .allMatch(row -> passes.test(row.path("id").asLong()))
                    && isNearestFirst(found);
        });
    }

    private static boolean isNearestFirst(JsonNode found) {
        return IntStream.range(1, found.size())
                .allMatch(i -> found.path(i - 1).path("score").asDouble()
                        >= found.path(i).path("score").asDouble());
    }

    // The text of a row must find that row first.
    private Traffic byText() {
        return new Traffic(
                number -> Template.post(PATH, "{\"text\":\"" + text(Traffic.scatter(number, size)) + "\"}")
                        .with(0),
                200,
                (number, body) -> Json.parse(body)
                        .at("/items/0/state/text")
                        .asText()
                        .equals(text(Traffic.scatter(number, size))));
    }
}
