package kontor.store.disk;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import kontor.seeds.Chaos;
import kontor.seeds.SeededTest;
import kontor.seeds.ShortLivedJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls that the embedded store makes of its disk fail once each, in turn, in a real process: see {@link Trial} for what must hold. Every
 * build tries all syncs and a sample of the other calls; {@code -Dkontor.chaos=long} tries all calls.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the faults are injected with LD_PRELOAD and /proc")
final class DiskFaultsTest {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFaultsTest.class);
    private static final int SAMPLE = Chaos.size(8, 0);

    @TempDir
    Path folder;

    @SeededTest(1)
    void aFailedCheckpointOfAnyThreadLosesNothing(long seed) throws Exception {
        assertThat(sweep("checkpoints", seed))
                .contains(
                        "SYNC ./data/kontor.db by kontor-store-ch: stops with KON-3500",
                        "SYNC ./data/kontor.db by kontor-store-wr: stops with KON-3500",
                        "SYNC ./data/kontor.db by java: closing is refused with KON-3500",
                        "SYNC ./data/kontor.db-wal by kontor-store-ch: stops with KON-3500",
                        "SYNC ./data/kontor.db-log by kontor-store-wr: stops with KON-3500");
    }

    @SeededTest(1)
    void aFailureWhileAKilledStoreIsRecoveredPrunedOrBackedUpLosesNothing(long seed) throws Exception {
        assertThat(sweep("recovery", seed))
                .contains(
                        "SYNC ./data/kontor.db by java: the start is refused with KON-3005",
                        "SYNC ./data/kontor.db by kontor-store-ch: stops with KON-3500",
                        "SYNC ./backup/data by kontor-store-ho: goes on after a refusal with KON-3006");
    }

    @SeededTest(1)
    void aFailureWhileAnOldStoreIsMigratedLosesNothing(long seed) throws Exception {
        assertThat(sweep("migration", seed))
                .contains("SYNC ./data/kontor.db-wal by java: the start is refused with KON-3005");
    }

    @SeededTest(1)
    void largeSortsSpillIntoTheDataFolderAndCanBeRepeatedWhenThatFails(long seed) throws Exception {
        assertThat(sweep("sorting", seed)).isNotEmpty().allMatch(line -> line.contains("/data/etilqs_"));
    }

    @SeededTest(1)
    void aFailureOfTheKeyFolderLosesNoKeyAndSparesNoneOfAForgottenPerson(long seed) throws Exception {
        assertThat(sweep("keys", seed))
                .anyMatch(line ->
                        line.matches("SYNC ./secrets/keys/.*\\.key\\..* by ForkJoin.*: goes on after a refusal .*"));
    }

    /** Returns a line for each trial: the call that has failed, its file and thread, and the outcome. */
    private List<String> sweep(String workload, long seed) throws Exception {
        var output = folder.resolve("output");
        var builder = ShortLivedJvm.process(
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Xmx256m",
                        "-Dlogback.configurationFile=disk/logback-off.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Sweep.class.getName(),
                        workload,
                        folder.toString(),
                        Long.toString(seed),
                        Integer.toString(SAMPLE))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("LD_PRELOAD", FailingDisk.compile(folder).toString());
        var process = builder.start();
        try {
            assertThat(process.waitFor())
                    .as("seed %d: %s", seed, Files.readString(output))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
        var report = Files.readAllLines(folder.resolve("report"));
        report.stream()
                .collect(groupingBy(line -> line.replaceFirst(" .*:", ":"), TreeMap::new, counting()))
                .forEach((outcome, trials) -> LOG.info("{}: {} x {}", workload, trials, outcome));
        return report;
    }
}
