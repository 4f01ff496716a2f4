package kontor.node.process;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import kontor.node.internal.Folders;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a continuous backup is killed under load, with and without the loss of its folder. */
final class LostDiskIT {
    private static final int ROUNDS = Chaos.size(3, 20);
    private static final int CALLERS = 8;

    @TempDir
    Path folder;

    private final long seed = Seeds.one(1);
    private final Random random = new Random(seed);
    private final AtomicLong numbers = new AtomicLong();
    /** The signups that must be there, with the times of their acknowledgements. */
    private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();

    private NodeProcess start() throws IOException {
        System.err.println("LostDiskIT: seed " + seed + " (set -Dkontor.seed to repeat)");
        return NodeProcess.start(folder, NodeProcess.saas(), Map.of("KONTOR_BACKUP_TO", backup().toString()));
    }

    private Path backup() {
        return folder.resolve("backup");
    }

    private Path data() {
        return folder.resolve("data");
    }

    @Test
    void onlyTheLastMomentsAreLostWithTheDisk() throws Exception {
        var lost = new ArrayList<Long>();
        try (var node = start()) {
            for (int round = 0; round < ROUNDS; round++) {
                var killed = killUnderLoad(node);
                Folders.delete(data());
                var moment = restore();
                node.restart();
                kontor("resume", "--url", node.url().toString());

                var stored = signups(node);
                var missing = acknowledged.entrySet().stream()
                        .filter(signup -> !stored.contains(signup.getKey()))
                        .map(Map.Entry::getValue)
                        .sorted()
                        .toList();
                assertThat(missing).allMatch(moment::isBefore, "acknowledged after " + moment);
                lost.add(
                        missing.isEmpty()
                                ? 0
                                : Math.max(
                                        0,
                                        Duration.between(missing.getFirst(), killed)
                                                .toMillis()));
                acknowledged.keySet().retainAll(stored);
                assertThat(acknowledged).hasSizeGreaterThan(round);
                var verified = kontor("verify", "--url", node.url().toString());
                assertThat(verified.out()).as(verified.err()).contains("all histories are intact");
            }
        }
        lost.sort(null);
        System.err.printf(
                "LostDiskIT: %d disks lost; of acknowledged writes, the last %d ms at the median and %d ms at worst%n",
                ROUNDS, lost.get(lost.size() / 2), lost.getLast());
    }

    @Test
    void aKilledNodeContinuesItsBackupAndAKilledRestoreLeavesNothingToStart() throws Exception {
        try (var node = start()) {
            killUnderLoad(node);
            node.restart();
            Caller.await(() -> metric(node, "lag_seconds") == 0);
            node.kill();
            Folders.delete(data());

            killARestore();
            assertThatThrownBy(() -> EmbeddedStore.open(data(), List.of(), 128, Settings.standard())
                            .close())
                    .hasMessageContaining("was interrupted");

            restore();
            node.restart();
            assertThat(signups(node)).containsAll(acknowledged.keySet());
        }
    }

    /** Kills a restore that waits for its last piece, which is a pipe for the time being. */
    private void killARestore() throws Exception {
        Path piece;
        try (var files = Files.walk(backup())) {
            piece = files.filter(file -> file.toString().endsWith(".log"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
        var aside = Files.move(piece, folder.resolve("piece"));
        assertThat(new ProcessBuilder("mkfifo", piece.toString()).start().waitFor())
                .isZero();
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(NodeProcess.FLAGS);
        command.addAll(List.of("-jar", NodeProcess.JAR.toString(), "restore"));
        command.addAll(List.of("--from", backup().toString(), "--data", data().toString()));
        var restore = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("restore.log").toFile())
                .start();
        try {
            Caller.await(
                    () -> data().resolve("restoring/store/kontor.db").toFile().length() > 0);
        } finally {
            restore.destroyForcibly().waitFor();
        }
        Files.delete(piece);
        Files.move(aside, piece);
    }

    /** Returns the moment that was reached. */
    private Instant restore() {
        var restored = kontor("restore", "--from", backup().toString(), "--data", data().toString(), "--json");
        assertThat(restored.exit()).as(restored.err()).isZero();
        return Instant.parse(restored.json().path("moment").asText());
    }

    /** Kills the node at a random time after its backup has got a part of this load, and returns that time. */
    private Instant killUnderLoad(NodeProcess node) {
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                int before = acknowledged.size();
                for (int i = 0; i < CALLERS; i++) {
                    callers.execute(() -> signUp(node));
                }
                Caller.await(() -> acknowledged.size() > before);
                var first = Instant.now();
                Caller.await(() -> {
                    var asked = Instant.now();
                    return asked.minusMillis((long) (1000 * metric(node, "lag_seconds")))
                            .isAfter(first);
                });
                var due = Instant.now().plusMillis(random.nextInt(1000));
                Caller.await(() -> Instant.now().isAfter(due));
                return Instant.now();
            } finally {
                node.kill();
            }
        }
    }

    private void signUp(NodeProcess node) {
        try {
            while (true) {
                var id = "s" + numbers.incrementAndGet();
                var signup = """
                        {"type":"Customer.signup","id":"%1$s","data":{"id":"%1$s","email":"%1$s@example.com"}}""".formatted(id);
                if (node.post("/events", signup).statusCode() == 202) {
                    acknowledged.put(id, Instant.now());
                }
            }
        } catch (IOException e) {
            // The node is gone.
        }
    }

    private static double metric(NodeProcess node, String name) {
        return new Caller(node.url().toString(), "")
                .get("/figures")
                .json()
                .path("now")
                .required("store_store_backup_" + name)
                .asDouble();
    }

    private static Set<String> signups(NodeProcess node) throws IOException {
        var ids = new HashSet<String>();
        var cursor = "";
        do {
            var page = Json.parse(
                    node.get("/events?type=Customer.signup&limit=1000" + cursor).body());
            page.required("items").forEach(item -> ids.add(item.path("id").asText()));
            cursor = page.hasNonNull("cursor")
                    ? "&cursor=" + URLEncoder.encode(page.path("cursor").asText(), StandardCharsets.UTF_8)
                    : "";
        } while (!cursor.isEmpty());
        return ids;
    }
}
