package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that fills the heap gradually costs its own runs, and not the node. */
class FilledHeapIT {
    private static final Sources HOARD =
            Sources.of("hoard", "Hoard").type("hoard.Report", """
                @Noun
                public record Report(String id, int lines) {
                    @Verb({"exported", "counted"}) public record Wish(String id) {}
                }
                """).type("hoard.Hoard", """
                public final class Hoard implements Business {
                    static int lines(int count) {
                        var lines = new java.util.LinkedList<byte[]>();
                        while (lines.size() < count) {
                            lines.add(new byte[400]);
                            if (lines.size() % 50 == 0) java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);
                        }
                        return lines.size();
                    }

                    final Rule export = on($.Report.exported, wish -> {
                        step("export", Integer.class, key -> lines(Integer.MAX_VALUE));
                    }).retry(Retry.never());

                    final Rule count = on($.Report.counted, wish -> {
                        db.upsert($.Report, wish.id(), $.Report.lines.to(lines(1000)));
                    });
                }
                """);

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void runsThatFillTheHeapFailAndTheNodeKeepsServing(String collector, @TempDir Path folder) throws Exception {
        var flags = List.of("-Xmx160m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", collector);
        try (var node = NodeProcess.launchPlain(folder, List.of(HOARD.jar(folder)), Map.of(), flags)) {
            node.awaitReady();
            var operator = new Operator(node.url().toString());

            var runs = IntStream.range(0, 6)
                    .mapToObj(i -> operator.send("Report.exported", "{'id':'r" + i + "'}"))
                    .toList();

            for (var run : runs) {
                assertThat(operator.awaitState(run, "failed").toString()).contains("KON-5204", "heap", "-Xmx");
            }
            operator.awaitState(operator.send("Report.counted", "{'id':'small'}"), "completed");
            assertThat(operator.get("/db/Report/small").at("/state/lines").asInt())
                    .isEqualTo(1000);
        }
    }
}
