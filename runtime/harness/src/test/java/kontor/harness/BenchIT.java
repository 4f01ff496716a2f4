package kontor.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.seeds.Repeats;
import kontor.seeds.ShortLivedJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The whole command on the packaged jar, too short to measure anything. */
class BenchIT {
    /** The tests of runtime/dist train this start-up cache. A JVM that finds none starts without it. */
    private static final Path CACHE = Path.of("../node/target/kontor-node.aot").toAbsolutePath();

    private static final String JVM = "--jvm=" + ShortLivedJvm.LINE + " -Xlog:aot*=off,cds*=off"
            + (CACHE.toString().contains(" ") ? "" : " -XX:AOTCache=" + CACHE);

    @Test
    void trackDrivesARealNodeAndItsCountersAddUp(@TempDir Path folder) {
        var command = Command.run(
                "track",
                "--json",
                "--rounds=1",
                "--seconds=0.3",
                "--warm-up=0",
                "--connections=4",
                JVM,
                "--data=" + folder);

        assertThat(command.exitCode()).as(command.err()).isZero();
        var lines = command.out().lines().map(Json::parse).toList();
        assertThat(lines)
                .filteredOn(line -> line.path("kind").asText().equals("figures"))
                .hasSize(3)
                .allSatisfy(line -> {
                    for (var figure : new String[] {"perSecond", "p99Millis", "cpuMicros", "commits", "fsyncs"}) {
                        assertThat(line.path("median").path(figure).asDouble())
                                .as(figure)
                                .isPositive();
                    }
                    assertThat(line.at("/median/storedKilobytes").asDouble()).isPositive();
                });
        assertThat(lines)
                .filteredOn(line -> line.path("kind").asText().equals("check"))
                .singleElement()
                .satisfies(check -> assertThat(check.path("passed").asBoolean()).isTrue());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void transferCommitsEveryAcknowledgedRequestAndKeepsTheTotal(@TempDir Path folder, @TempDir Path plots) {
        var command = saturated(folder, "transfer", "--keys=10", "--connections=4", "--plots=" + plots);

        assertThat(command.out())
                .contains("10 wallets, a total of 10,000,000,000", "one hot wallet, a total of 10,000,000,000");
        assertThat(plots.resolve("transfer-one-hot-wallet-4-connections.svg"))
                .content()
                .contains(">kontor<");
    }

    @Test
    void aSoakAtSaturationPlotsBothWorkloadsAndTheHeap(@TempDir Path folder, @TempDir Path plots) {
        var command = saturated(folder, "soak", "--keys=10", "--connections=4", "--plots=" + plots);

        assertThat(command.out()).contains("increments for", "transfers for");
        assertThat(plots.resolve("soak-rate.svg")).content().contains(">track<", ">hot transfers<");
        assertThat(plots.resolve("soak-heap.svg")).content().contains("<polyline");
    }

    // Each connection sends an order at once, so the tenth is among them however slow the node is.
    @Test
    void sagaShipsItsOrdersAndCompensatesTheRefusedOnes(@TempDir Path folder) {
        var command = saturated(folder, "saga", "--keys=5", "--connections=12");

        assertThat(command.err()).doesNotContain("failed:");
        assertThat(command.out()).contains("the stock of 5 of 5 products").containsPattern("[1-9]\\d* refunds? for");
    }

    @Test
    void importCreatesAllRowsAndReportsTheBytesThatStayWithoutTheLogs(@TempDir Path folder) {
        var command = Command.run("import", "--json", "--size=500", JVM, "--data=" + folder);

        assertThat(command.exitCode()).as(command.err()).isZero();
        assertThat(command.out()).contains("500 created and 500 stored", "500 unchanged and 500 stored");
        var created = command.out()
                .lines()
                .map(Json::parse)
                .filter(line -> line.path("case").asText().endsWith("all created"))
                .findFirst()
                .orElseThrow()
                .path("median");
        assertThat(created.path("storedKilobytes").asDouble()).isBetween(0.1, 8.0);
        // Only Linux reports the processor time of a process that has ended.
        if (OS.LINUX.isCurrentOs()) {
            assertThat(created.path("commandCpuMicros").asDouble()).isPositive();
        }
    }

    @Test
    void aCommitLatencyDelaysEveryCommitOfPostgres(@TempDir Path folder) {
        var median =
                medianOnPostgres(folder, "commits of 300 ms", "--commit-latency=0,300", "--rounds=2", "--seconds=0.5");

        assertThat(median.path("p50Millis").asDouble()).isGreaterThanOrEqualTo(300);
    }

    @Test
    void aNetworkLatencyDelaysBothDirectionsAndCountsTheRoundTrips(@TempDir Path folder) {
        var median = medianOnPostgres(
                folder, "100 ms each way", "--shards=4", "--network-latency=100", "--rounds=1", "--seconds=0.3");

        assertThat(median.path("p50Millis").asDouble()).isGreaterThanOrEqualTo(200);
        assertThat(median.path("roundTrips").asDouble()).isGreaterThanOrEqualTo(1);
    }

    private static Command saturated(Path folder, String... arguments) {
        return passing(folder, arguments, "--load=saturation", "--rounds=1", "--seconds=0.3");
    }

    /** Returns the figures of single {@code track} requests, for the contender whose name has this ending. */
    private static JsonNode medianOnPostgres(Path folder, String ending, String... options) {
        var medians = passing(openToPostgres(folder), options, "track", "--json", "--store=postgres", "--load=single")
                .out()
                .lines()
                .map(Json::parse)
                .filter(line -> line.path("contender").asText().endsWith(ending) && line.has("median"))
                .toList();
        assertThat(medians).hasSize(1);
        return medians.getFirst().path("median");
    }

    private static Command passing(Path folder, String[] arguments, String... more) {
        var command = Command.run(Stream.of(arguments, more, new String[] {"--warm-up=0", JVM, "--data=" + folder})
                .flatMap(Stream::of)
                .toArray(String[]::new));
        assertThat(command.exitCode()).as(command.err()).isZero();
        return command;
    }

    @Test
    @Repeats({
        "RollingUpgradeIT#aNewNodeReplacesOneOfTheLastReleaseAndEachCoordinatesTheOther",
        "BenchIT#aCommitLatencyDelaysEveryCommitOfPostgres"
    })
    void aRollingRestartUnderLoadFailsNoRequestAndIsPlotted(@TempDir Path folder) {
        var command = Command.run(
                "rolling",
                "--json",
                "--store=postgres",
                "--load=open",
                "--rate=50",
                "--shards=16",
                "--seconds=1",
                "--pause=2",
                "--connections=16",
                "--warm-up=0",
                JVM,
                "--data=" + openToPostgres(folder),
                "--plots=" + folder.resolve("plots"));

        assertThat(command.exitCode()).as(command.err()).isZero();
        assertThat(command.err()).doesNotContain("status ", "connection lost", "no response");
        assertThat(folder.resolve("plots/rolling-open-p99.svg")).content().contains("polyline");
    }

    // Under root, the server runs as another user.
    private static Path openToPostgres(Path folder) {
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        return folder;
    }

    @Test
    void gateServesEachCallOnceAndFiveAtATime(@TempDir Path folder) {
        var command = Command.run("gate", "--size=50", "--warm-up=0", JVM, "--data=" + folder);

        assertThat(command.exitCode()).as(command.err()).isZero();
        assertThat(command.out()).contains("the partner's time", "50 of 50 calls served exactly once");
    }

    @Test
    void renewalsBillsAndChargesEachSubscriberOnce(@TempDir Path folder) {
        var command = Command.run("renewals", "--size=20", JVM, "--data=" + folder);

        assertThat(command.exitCode()).as(command.err()).isZero();
        assertThat(command.out()).contains("20 of 20 subscriptions renewed", "20 charges, 20 payments");
    }

    @Test
    void restoreVerifiesAllRowsOfBothBackups(@TempDir Path folder) {
        var command = Command.run("restore", "--size=100", JVM, "--data=" + folder);

        assertThat(command.exitCode()).as(command.err()).isZero();
        assertThat(command.out().lines().filter(line -> line.contains("100 rows verified")))
                .hasSize(2);
    }
}
