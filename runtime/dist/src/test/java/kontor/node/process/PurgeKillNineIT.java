package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed while a rule is paused and a purge is under way. */
class PurgeKillNineIT {
    private static final int ROWS = 60;
    private static final Sources SOURCES = Sources.of("yard", "Yard")
            .type("yard.Crate", "@Noun public record Crate(String id) {}")
            .type("yard.Total", "@Noun public record Total(String id, long crates) {}")
            .type("yard.Yard", """
            public final class Yard implements Business {
                final Rule count = on($.Crate.created, crate -> { db.upsert($.Total, "all", $.Total.crates.plus(1L)); });
            }
            """);

    @Test
    void theJobFinishesAndThePauseHolds(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 4");
        try (var node =
                NodeProcess.start(folder, List.of(SOURCES.jar(folder)), Map.of("KONTOR_CONF", conf.toString()))) {
            var yard = new Operator(node.url().toString());
            yard.write("POST", "/rules/Yard.count/pause", "");
            IntStream.range(0, ROWS).forEach(i -> yard.write("POST", "/db/Crate/c" + i, "{}"));
            var job = "/jobs/"
                    + yard.write("POST", "/purge/Crate?all=true&rate=15", "")
                            .path("id")
                            .asText();
            Operator.await(() -> yard.count("Crate", "{}"), left -> left < ROWS);

            node.kill();
            node.restart();

            assertThat(Operator.await(() -> yard.get(job), one -> one.hasNonNull("endedAt"))
                            .path("done")
                            .asInt())
                    .isEqualTo(ROWS);
            assertThat(yard.get("/events?type=kontor.purged").path("items")).hasSize(ROWS);
            assertThat(yard.count("Crate", "{}") + yard.count("Total", "{}")).isZero();
            yard.write("POST", "/rules/Yard.count/resume", "");
            Operator.await(() -> yard.get("/runs?state=running").path("items"), JsonNode::isEmpty);
            assertThat(yard.get("/db/Total/all").at("/state/crates").asInt()).isEqualTo(ROWS);
        }
    }
}
