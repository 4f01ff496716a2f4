package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real process whose files cannot grow, as on a full disk. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux can change the limits of a running process")
class FullDiskIT {
    @TempDir
    Path folder;

    private static void limitFiles(NodeProcess node, String bytes) throws Exception {
        assertThat(TestTools.installed()
                        .process("prlimit", "--pid", Long.toString(node.pid()), "--fsize=" + bytes + ":")
                        .start()
                        .waitFor())
                .isZero();
    }

    private static HttpResponse<String> signup(NodeProcess node, int number) throws IOException {
        return node.post("/events", """
                {"type":"Customer.signup","id":"s-%1$d","data":{"id":"c-%1$d","email":"c%1$d@example.com"}}""".formatted(number));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + Patience.USUAL.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the condition was not met").isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    @Test
    void itRefusesWithTheReasonAndContinuesByItselfWithoutLosingAnything() throws Exception {
        try (var node = NodeProcess.start(folder, NodeProcess.saas(), Map.of())) {
            limitFiles(node, Long.toString(Files.size(folder.resolve("data/kontor.db-wal")) + 2_000_000));
            int sent = 0;
            HttpResponse<String> answer;
            do {
                answer = signup(node, ++sent);
            } while (answer.statusCode() == 202 && sent < 1_000);
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("KON-3505", "is full");
            assertThat(answer.headers().firstValue("retry-after")).isPresent();

            limitFiles(node, "unlimited");
            int all = sent;
            await(() -> signup(node, all).statusCode() < 300);
            node.kill();
            node.restart();
            await(() -> Json.parse(node.get("/db/Account/count").body())
                            .path("count")
                            .asInt()
                    == all);
        }
    }
}
