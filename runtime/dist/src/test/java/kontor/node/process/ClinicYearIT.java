package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import kontor.node.access.Caller;
import kontor.node.change.ClinicYear;
import kontor.node.change.Operator;
import kontor.seeds.Repeats;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link ClinicYear} on real processes. Each jar takes the place of the one before, so that only the store has the old code. */
@Order(Order.DEFAULT + 2) // It reuses the Cassandra of ClusterChaosIT.
class ClinicYearIT {
    private static final int SHARDS = 12;

    @TempDir
    Path folder;

    /** Nodes that are restarted in turn, one for each deployment. */
    private record Restarts(Deque<NodeProcess> nodes, Path jar) implements ClinicYear.Site {
        @Override
        public void deploy(Path next) throws IOException {
            var node = nodes.remove();
            if (nodes.isEmpty()) {
                node.kill();
            } else {
                node.stop();
            }
            Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
            node.restart();
            nodes.add(node);
            for (var one : nodes) {
                one.awaitReady();
            }
            if (staysUp()) {
                // A run whose shard moves just after it has woken rightly stays with its release.
                Caller.await(() -> node.shards() >= SHARDS / nodes.size());
            }
        }

        @Override
        public Operator operator() {
            return new Operator(nodes.getLast().url().toString());
        }

        @Override
        public boolean staysUp() {
            return nodes.size() > 1;
        }
    }

    @Test
    void oneNodeIsKilledBeforeEachEdit() throws IOException {
        var year = new ClinicYear(folder);
        var jar = year.firstJar();
        try (var node = NodeProcess.start(folder, List.of(jar), Map.of())) {
            year.pass(new Restarts(new ArrayDeque<>(List.of(node)), jar));
            assertThat(node.log())
                    .contains(
                            "Clinic.remind: 0 move, 2 stay with their release, 0 blocked: step 1 was send Email.send, now with another 'subject'",
                            "Chart.fax, 16 rows: is gone",
                            "of Clinic.dun moved to release",
                            "of Clinic.dun stays with release");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @UsesCluster
    @Repeats({
        "ClinicYearIT#oneNodeIsKilledBeforeEachEdit",
        "FailedStartTest#theClusterKeepsItsReleaseAndTablesUntilANodeIsLetIn",
        "IncidentTest#theRunbookGivesEachMessageItsEffectOnceUnderLoadOnTwoNodes"
    })
    void threeNodesAreUpdatedInTurnUnderLoad(boolean oneEditAtATime) throws IOException {
        var year = new ClinicYear(folder);
        var jar = year.firstJar();
        // Ten hand-overs of 128 shards would take most of the time.
        Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = " + SHARDS);
        try (var cluster = ClusterProcesses.start(
                folder, CassandraServer.shared().address().getPort(), 3, List.of(jar), "clinic_" + oneEditAtATime)) {
            pass(year, cluster, jar, oneEditAtATime);
        }
    }

    private static void pass(ClinicYear year, ClusterProcesses cluster, Path jar, boolean oneEditAtATime)
            throws IOException {
        var site = new Restarts(new ArrayDeque<>(List.of(cluster.node(0), cluster.node(1), cluster.node(2))), jar);
        try {
            if (oneEditAtATime) {
                year.pass(site);
            } else {
                year.passInThreeReleases(site);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e + cluster.logs(), e);
        }
    }
}
