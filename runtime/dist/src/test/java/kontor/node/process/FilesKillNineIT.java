package kontor.node.process;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.node.change.Operator;
import kontor.node.files.Studio;
import kontor.node.files.Visitor;
import kontor.seeds.Chaos;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ten encrypted uploads at once, which together exceed the node's heap, and a crash right after their answers. */
final class FilesKillNineIT {
    private static final int UPLOADS = 10;
    private static final int MEGABYTES = Chaos.size(30, 100);

    @TempDir
    Path folder;

    private static InputStream content(int seed) {
        var megabyte = Studio.photo(1 << 20, seed);
        return new SequenceInputStream(Collections.enumeration(Stream.generate(() -> new ByteArrayInputStream(megabyte))
                .limit(MEGABYTES)
                .toList()));
    }

    private static void assertSameBytes(InputStream actual, InputStream expected) throws IOException {
        try (actual;
                expected) {
            for (int i = 0; i < MEGABYTES; i++) {
                assertThat(Arrays.mismatch(actual.readNBytes(1 << 20), expected.readNBytes(1 << 20)))
                        .as("the first difference in megabyte %d", i)
                        .isNegative();
            }
            assertThat(actual.readAllBytes()).isEqualTo(expected.readAllBytes());
        }
    }

    @Test
    void largeUploadsAreStreamedAndSurviveKillNineAndAnUnfinishedOneLeavesNothing() throws Exception {
        var flags = Stream.concat(
                        NodeProcess.FLAGS.stream()
                                .filter(flag -> !flag.contains("Tiered") && !flag.contains("Threshold")),
                        Stream.of("-Xmx256m"))
                .toList();
        var spool = folder.resolve("data/files-spool");
        try (var node = NodeProcess.launch(folder, List.of(Studio.SOURCES.jar(folder)), Map.of(), flags);
                var threads = Executors.newVirtualThreadPerTaskExecutor();
                var unfinished = new Socket()) {
            node.awaitReady();
            var visitor = new Visitor(node.url().toString(), "");
            var uploads = threads.invokeAll(IntStream.range(0, UPLOADS)
                    .<Callable<String>>mapToObj(seed ->
                            () -> visitor.send("POST", "/files", BodyPublishers.ofInputStream(() -> content(seed)))
                                    .at("/id"))
                    .toList());
            var sleeper = new Operator(visitor.url()).send("Album.make", "{'id':'a','text':'made once'}");
            new Operator(visitor.url()).awaitState(sleeper, "sleeping");
            unfinished.connect(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), node.url().getPort()));
            var head = "POST /files HTTP/1.1\r\nHost: localhost\r\nContent-Length: 999999\r\n\r\n";
            unfinished.getOutputStream().write((head + "x".repeat(99_999)).getBytes(StandardCharsets.UTF_8));
            await(() -> Studio.filesIn(spool), files -> !files.isEmpty());

            node.kill();
            node.restart();

            new Operator(visitor.url()).finish(sleeper);
            assertThat(Studio.filesIn(spool)).isEmpty();
            assertThat(Studio.filesIn(folder.resolve("data/files"))).hasSize(UPLOADS + 1);
            for (int seed = 0; seed < UPLOADS; seed++) {
                var download = node.url().resolve("/files/" + uploads.get(seed).get());
                assertSameBytes(download.toURL().openStream(), content(seed));
            }
        }
    }
}
