package kontor.node;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.node.change.Choir;
import kontor.node.change.Stage;
import kontor.pekko.node.LookBacks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LookBacksTest {
    @ParameterizedTest
    @ValueSource(strings = {"db.count($.Usage, %s);", "db.sum($.Usage.units, %s);", "db.list($.Usage, %s);"})
    void aQueryThatReachesBeyondTheRetentionOfItsNounIsLogged(String query, @TempDir Path folder) throws Exception {
        var since = "where($.Usage.timestamp.atLeast(java.time.Instant.parse(\"%s-01-01T00:00:00Z\")))";
        var body = query.formatted(since.formatted(2999)) + query.formatted(since.formatted(2001));
        try (var log = new LogLines(LookBacks.class);
                var stage = new Stage(folder, Choir.then(body))) {
            stage.operator().write("POST", "/retention/Usage?keep=7d&confirm=true", "");

            // The node learns the period in the background.
            var singers = new AtomicInteger();
            var lines = await(
                    () -> {
                        stage.operator().finish(Choir.join(stage.operator(), "s" + singers.incrementAndGet()));
                        return log.with("KON-3479");
                    },
                    found -> !found.isEmpty());

            assertThat(lines).singleElement().asString().contains("reads Usage from 2001-01-01T00:00:00Z on");
        }
    }
}
