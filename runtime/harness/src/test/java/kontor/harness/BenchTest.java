package kontor.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kontor.harness.micro.AdmissionBenchmark;
import kontor.harness.micro.EntityBenchmark;
import kontor.harness.micro.JsonBenchmark;
import kontor.harness.micro.ShardBenchmark;
import kontor.harness.micro.WhereBenchmark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            trak                    | signup, small-signup, api, step, sleep-1m
            track --peer oracle     | is unknown; expected one of postgres, restate, temporal, dbos
            track --load heavy      | is unknown; expected one of saturation, single, open
            SLEEP_1M --peer Restate | no program for [sleep-1m]
            track --rounds 0        | expected 1 or more
            track --load open       | needs a rate
            sleep-1m --peer restate | no program for [sleep-1m]
            query --store postgres  | --store is for new nodes of track
            query --nodes 2         | --nodes is for track, hot, transfer, saga, the signups, failover and rolling
            transfer --peer dbos    | only the peer postgres
            saga --peer postgres    | no program for saga
            saga --editions         | leave out --editions
            transfer --keys 1       | needs 2 wallets or more
            rolling --nodes 1       | rolling needs two nodes or more
            track --commit-latency 5 | with --store postgres or a peer on PostgreSQL
            saga --network-latency 0 | with --store postgres or a peer on PostgreSQL
            saga --store postgres --network-latency=-1 | expected 0 or more
            saga --store postgres --network-latency 0.5 | is not a whole number
            soak --load saturation,single | soak takes one load
            soak --load single      | soak takes one load
            track --plots pom.xml   | expected a folder
            failover --nodes 1      | failover needs two nodes or more
            """)
    void wrongUsageIsExplainedBeforeAnythingStarts(String arguments, String explanation) {
        var command = Command.run(arguments.split(" "));

        assertThat(command.exitCode()).isEqualTo(2);
        assertThat(command.err()).contains(explanation);
    }

    @Test
    void aListOfNumbersMayHaveSpaces() {
        var command = Command.run("saga", "--store=postgres", "--network-latency", "0, -1");

        assertThat(command.err()).contains("--network-latency is [0, -1]");
    }

    @Test
    void aFolderThatIsNoInstallationIsNamed(@TempDir Path folder) {
        var command = Command.run("track", "--kontor", folder.toString(), "--data", folder.toString());

        assertThat(command.exitCode()).isEqualTo(1);
        assertThat(command.err()).contains("KON-1971 " + folder + " is neither");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theJmhBenchmarksDoTheirWorkAgainAndAgain() {
        var shard = new ShardBenchmark();
        var entity = new EntityBenchmark();
        for (int i = 0; i < 3; i++) {
            assertThat(shard.acceptAndFinish().over()).hasSize(1);
            assertThat(entity.increment()).asString().contains("\"usage\":" + (i + 1));
        }
        assertThat(new AdmissionBenchmark().admit().subject()).isEqualTo("k17");
        assertThat(new JsonBenchmark().readMessage().type()).isEqualTo("Counter.track");
        assertThat(new WhereBenchmark().test()).isTrue();
    }
}
