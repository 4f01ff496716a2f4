package kontor.node.change;

import static kontor.node.change.Operator.json;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import kontor.seeds.Repeats;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On each store, failed runs are found by subject, exported and replayed, and an old version is read as it was written. */
@Tag("slow")
class DebuggingOnEachStoreTest {
    @TempDir
    Path folder;

    @Test
    void theEmbeddedStoreHasAllThatDebuggingNeeds() throws Exception {
        debug("");
    }

    @Test
    void soHasPostgres() throws Exception {
        debug(StoreSettings.postgres(folder));
    }

    @Test
    @Repeats({"DebuggingOnEachStoreTest#soHasPostgres", "CassandraStoreContractTest"})
    void soHasCassandra() throws Exception {
        debug(StoreSettings.cassandra(folder, "debugging"));
    }

    private void debug(String settings) throws Exception {
        try (var stage = new Stage(folder, Till.SOURCES, settings + "kontor.shards = 4")) {
            var till = stage.operator();
            // This id is also the number of the row's page, and the place of the first branch.
            till.write("POST", "/db/Sale", "{'id':'0','amount':1}");
            var branched = Till.fail(till, "branched", "b");
            var filed = Till.fail(till, "filed", "f");
            Till.fail(till, "rows", "0");

            var found = Operator.await(
                    () -> till.get("/runs?subject=0&state=failed").get("items"), runs -> runs.size() >= 2);
            assertThat(found.findValuesAsText("rule")).containsExactly("Till.rows", "Till.rows");
            assertThat(till.get("/runs?subject=0&rule=Till.branched").get("items"))
                    .isEmpty();
            var row = found.valueStream()
                    .filter(run -> run.has("parent"))
                    .findFirst()
                    .orElseThrow();
            for (var run : List.of(branched, filed, row.get("id").asText())) {
                reproduceAndFix(till, run);
            }

            stage.deploy(Till.FIXED.edit("long amount", "long cents").edit("$.Sale.amount", "$.Sale.cents"));
            assertThat(till.get("/db/Sale/0?version=1").get("asWritten")).isEqualTo(json("{'id':'0','amount':1}"));
        }
    }

    private void reproduceAndFix(Operator till, String run) {
        var file = folder.resolve(run + ".ndjson");
        var said = kontor("export", "--run", run, "--out", file.toString(), "--url", till.url());

        assertThat(said.exit()).as(said.err()).isZero();
        assertThatThrownBy(() -> Till.SOURCES.rehearse(folder).replay(file)).hasMessageContaining("till.Codes.read");
        assertThat(Till.FIXED.rehearse(folder).replay(file).description()).contains(run);
    }
}
