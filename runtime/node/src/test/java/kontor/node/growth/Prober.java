package kontor.node.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import kontor.node.access.Caller;
import kontor.node.policy.Live;
import org.junit.jupiter.api.function.Executable;

/** Executes probes, and counts the store's work for them. A probe that does not succeed fails, because a refusal costs nothing. */
final class Prober {
    /** Each attempt at a probe has its own product, so that it finds nothing that the one before has cached. */
    static final List<String> HOT = List.of("tea", "rum", "oil");

    private static final Duration QUIET = Duration.ofMillis(4);
    private static final int MOST_POLLS = 50;

    private final Site site;
    private final LongSupplier work;
    private final Executable upkeep;
    private final Map<String, Deque<String>> oldRuns = new HashMap<>();

    /** Begins the runs that are older than everything else in the store: one for each rule, product and size. */
    Prober(Site site, LongSupplier work, Executable upkeep) {
        this.site = site;
        this.work = work;
        this.upkeep = upkeep;
        site.post("/events", "{'type':'Job.rare','id':'rare','data':{'id':'rare'}}");
        for (var hot : HOT) {
            site.run("open", hot, "completed");
            for (var size : List.of("small", "large")) {
                site.post("/verbs/Job.old", "{'id':'%s','hot':'%s'}".formatted(size + hot, hot))
                        .json()
                        .path("runs")
                        .forEach(run -> oldRuns(run.path("rule").asText(), hot)
                                .add(run.path("id").asText()));
            }
        }
        site.awaitIdle();
    }

    private Deque<String> oldRuns(String rule, String hot) {
        return oldRuns.computeIfAbsent(rule + " " + hot, _ -> new ArrayDeque<>());
    }

    /** An old run can be used only once. */
    static int mostAttempts(Probe probe) {
        return probe.kind().matches("WAKE|RETRY") ? HOT.size() : 2 * HOT.size();
    }

    /** Background work can only add to a count, so this returns the least of several attempts, or the first that is low enough. */
    long least(Probe probe, int attempts, long enough) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < attempts && least > enough; i++) {
            var action = prepare(probe, new Fixtures(site, HOT.get(i % HOT.size())));
            if (i >= HOT.size() - 1) {
                // Later attempts should not meet the same burst of background work as the others.
                settled(QUIET.multipliedBy(25));
            }
            long before = settled(QUIET);
            action.run();
            least = Math.min(least, settled(QUIET) - before);
        }
        return least;
    }

    // A store does some of its work after it has answered.
    private long settled(Duration quiet) {
        int polls = 0;
        long last;
        long now = work.getAsLong();
        do {
            last = now;
            LockSupport.parkNanos(quiet.toNanos());
            now = work.getAsLong();
        } while (now != last && ++polls < MOST_POLLS);
        return now;
    }

    private Runnable prepare(Probe probe, Fixtures fixtures) {
        return switch (probe.kind()) {
            case "START" -> {
                site.stop();
                assertDoesNotThrow(upkeep);
                yield site::start;
            }
            case "WAKE", "RETRY" ->
                () -> resume(
                        oldRuns("Firm." + probe.rest(), fixtures.value("hot")).remove(), probe.kind());
            case "RULE" ->
                () -> {
                    var answer = site.ask(
                            "Job.probe",
                            fixtures.fill("{'id':'{new}','hot':'{hot}','number':" + Probe.ALL.indexOf(probe) + "}"));
                    assertThat(answer.at("/runs/0/state")).as(answer::text).isEqualTo("completed");
                };
            case "STREAM" ->
                () -> {
                    try (var live = new Live(site.root(), encoded(probe.rest()))) {
                        assertThat(live.status()).as(live.line()).isEqualTo(200);
                    }
                };
            // Its query has a new value each time, because an equal one would share an earlier result.
            case String _
            when probe.text().startsWith("POST /live ") ->
                () -> {
                    try (var live = new Live(
                            site.root(), "/live", fixtures.fill(probe.rest().split(" ", 2)[1]))) {
                        assertThat(live.line()).contains("\"result\"");
                    }
                };
            case "CLERK", "SESSION" ->
                request(site.root().with(fixtures.value(probe.kind())), fixtures.fill(probe.rest()));
            default -> request(site.root(), fixtures.fill(probe.text()));
        };
    }

    private void resume(String run, String operation) {
        site.post("/runs/" + run + "/" + operation.toLowerCase(Locale.ROOT), "");
        Caller.await(() -> {
            // Asking is work, too.
            settled(QUIET);
            return site.root().get("/runs/" + run).at("/state").equals("completed");
        });
    }

    private static Runnable request(Caller caller, String line) {
        var parts = line.split(" ", 3);
        var body = parts.length == 3 ? parts[2] : "";
        var type = body.isEmpty() || body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded";
        // These runs go on to poll Stripe for a long time.
        var prefer = parts[1].matches(".*[.](pending|check)") ? "respond-async" : "wait=60";
        return () -> Caller.await(() -> {
            var answer = Site.succeeded(caller.send(
                    parts[0],
                    encoded(parts[1]),
                    body,
                    "Content-Type",
                    type,
                    "Prefer",
                    prefer,
                    "Signature",
                    Site.signature(body)));
            if (parts[1].startsWith("/verbs") || parts[1].equals("/mcp")) {
                assertThat(answer.text()).doesNotContain("\"state\":\"failed\"", "\"isError\":true");
            }
            // A forecast answers 202 until it is ready.
            return !parts[0].equals("GET") || answer.status() != 202;
        });
    }

    private static String encoded(String path) {
        return path.replace("'", "%22")
                .replace("{", "%7B")
                .replace("}", "%7D")
                .replace("[", "%5B")
                .replace("]", "%5D");
    }
}
