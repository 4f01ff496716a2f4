package kontor.node.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Every probe costs about the same in a store of ten times the size, unless {@link MustGrow} has a reason. All counts are written to
 * {@code target/growth-STORE.txt}.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class GrowthContract {
    private static final int SMALL = 128;
    private static final int LARGE = 10 * SMALL;

    /** A third of what a scan of the smallest table gains. */
    private static final int SLACK = (LARGE - SMALL) / Filling.SHARE / 3;

    private static final Probe PLANTED = new Probe("GET /db/Delivery?where={'attempts':7}", null);

    private final String store;
    private final Map<Probe, Long> small = new LinkedHashMap<>();
    private final Map<Probe, Long> large = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<String> routes = new TreeSet<>();

    GrowthContract(String store) {
        this.store = store;
    }

    /** Prepares an empty store, and returns the variables with which a node uses it. */
    abstract Map<String, String> open(Path folder) throws Exception;

    /** The work of the store so far, in a unit of which passing a row takes at least about one. */
    abstract long work();

    /** Makes the store behave like one that has grown over months, while the first probe has stopped its node. */
    void age(Path data) throws Exception {}

    @BeforeAll
    @Timeout(1_800)
    void measure(@TempDir Path folder) throws Exception {
        try (var site = new Site(folder, open(folder))) {
            routes.addAll(Operations.routes(site.root()));
            var prober = new Prober(site, this::work, () -> age(folder.resolve("data")));
            new Filling(site, 0, SMALL).fill(Prober.HOT);
            var probes = Stream.concat(Probe.ALL.stream(), Stream.of(PLANTED)).toList();
            count(probes, small, probe -> prober.least(probe, probe.isSlow() ? 1 : 2, SLACK));
            new Filling(site, SMALL, LARGE).fill(Prober.HOT);
            count(
                    small.keySet(),
                    large,
                    probe -> prober.least(
                            probe, probe.mayGrowOn(store) ? 1 : Prober.mostAttempts(probe), allowed(probe)));
        }
        Files.write(
                Path.of("target/growth-" + store + ".txt"),
                large.keySet().stream().map(this::describe).toList());
    }

    private void count(Collection<Probe> probes, Map<Probe, Long> counts, ToLongFunction<Probe> counter) {
        for (var probe : probes) {
            try {
                counts.put(probe, counter.applyAsLong(probe));
            } catch (AssertionError e) {
                failures.add(probe.text() + ": " + e.getMessage());
            }
        }
    }

    private long allowed(Probe probe) {
        // Timing decides into how many records a run is split, which can double its work.
        return small.getOrDefault(probe, 0L) * 2 + SLACK;
    }

    private boolean grows(Probe probe) {
        return large.getOrDefault(probe, 0L) > allowed(probe);
    }

    private String describe(Probe probe) {
        return small.get(probe) + " -> " + large.get(probe) + ": " + probe.text();
    }

    @Test
    void everyRouteHasAProbe() {
        assertThat(routes)
                .isNotEmpty()
                .filteredOn(route -> !Operations.hasProbe(route))
                .as("the routes that probes.txt lacks")
                .isEmpty();
    }

    @Test
    void everyProbeSucceeds() {
        assertThat(String.join("\n", failures)).isEmpty();
    }

    @Test
    void nothingGrowsWithoutAReason() {
        var growing = Probe.ALL.stream().filter(probe -> grows(probe) && !probe.mayGrowOn(store));

        assertThat(growing.map(this::describe).collect(Collectors.joining("\n")))
                .isEmpty();
    }

    @Test
    void everyReasonIsNeeded() {
        var needed = Probe.ALL.stream().filter(this::grows).map(Probe::reason).toList();
        var needless = Stream.of(MustGrow.values())
                // At these sizes, these two are too close to the threshold.
                .filter(reason -> reason != MustGrow.WAITS && reason != MustGrow.RUN_COUNTS)
                .filter(reason -> reason.appliesTo(store) && !needed.contains(reason))
                .map(reason -> reason + " "
                        + Probe.ALL.stream()
                                .filter(probe -> probe.reason() == reason)
                                .map(this::describe)
                                .toList());

        assertThat(needless.collect(Collectors.joining("; "))).isEmpty();
    }

    @Test
    void aPlantedScanOfTheSmallestTableIsNoticed() {
        assertThat(grows(PLANTED)).as(describe(PLANTED)).isTrue();
    }
}
