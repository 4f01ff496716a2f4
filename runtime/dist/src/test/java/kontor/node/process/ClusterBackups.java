package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.history.Entry.Sent;
import kontor.node.history.HistoryReader;
import kontor.node.history.LoadDriver;
import kontor.node.history.Nodes;

/**
 * Backs a cluster up with the packaged command, and checks each backup on a single node.
 *
 * @param environment that of one of the cluster's nodes
 */
record ClusterBackups(Path folder, Map<String, String> environment, List<Path> businesses, LoadDriver load) {
    /** A backup, with the entries that were acknowledged before it began. */
    record Made(Path place, int nodes, long heldMillis, Set<String> acknowledged) {}

    Made make() throws IOException {
        var place = Files.createTempDirectory(folder, "backup");
        var acknowledged = load.sent().stream()
                .filter(Sent::acknowledged)
                .map(sent -> sent.entry().id())
                .collect(Collectors.toSet());
        var printed = kontor(environment, "backup", place.toString());
        return new Made(
                place, printed.path("nodes").asInt(), printed.path("heldMillis").asLong(), acknowledged);
    }

    /** Restores a backup into the empty store that these variables name, and backs that up without nodes. */
    Made through(Map<String, String> emptyStore, Made backup) throws IOException {
        var other = new HashMap<>(environment);
        other.putAll(emptyStore);
        kontor(other, "restore", "--from", backup.place().toString());
        var place = Files.createTempDirectory(folder, "backup");
        var printed = kontor(other, "backup", place.toString());
        return new Made(place, printed.path("nodes").asInt(), 0, backup.acknowledged());
    }

    /** Restores a backup, lets its open runs end, and returns the effects that are missing or doubled. */
    List<String> faultsOfRestored(Made backup) throws IOException {
        var home = Files.createTempDirectory(folder, "restored");
        var single = Map.of("KONTOR_CONF", environment.get("KONTOR_CONF"));
        kontor(
                single,
                "restore",
                "--from",
                backup.place().toString(),
                "--data",
                home.resolve("data").toString());
        var sent = load.sent().stream()
                .map(one -> new Sent(
                        one.entry(), backup.acknowledged().contains(one.entry().id())))
                .toList();
        assertThat(backup.acknowledged()).isNotEmpty();
        try (var node = NodeProcess.start(home, businesses, single);
                var clients = new Nodes(List.of(node.url()))) {
            kontor(Map.of(), "resume", "--url", node.url().toString());
            return new HistoryReader(clients).check(sent, load.era(), load.began());
        }
    }

    private JsonNode kontor(Map<String, String> variables, String... arguments) throws IOException {
        var all = new ArrayList<>(List.of(arguments));
        all.add("--json");
        return Json.parse(NodeProcess.command(folder, variables, all));
    }
}
