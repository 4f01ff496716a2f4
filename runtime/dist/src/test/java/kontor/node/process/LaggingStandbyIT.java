package kontor.node.process;

import static kontor.node.access.Caller.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import kontor.node.history.Guests;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that lacks the last commits is promoted under a running node, which starts again within its process. */
class LaggingStandbyIT {
    /**
     * A client gives up and tries again after this time. Helidon interrupts its listener when it stops, and the JDK then neither returns nor
     * closes a connection that it has just accepted. That connection stays open and silent for as long as the process lives.
     */
    private static final Duration ATTEMPT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    private final PostgresServer primary = PostgresServer.create();
    private PostgresServer standby;
    private NodeProcess node;

    @AfterEach
    void stop() throws IOException {
        node.close();
        standby.close();
        primary.close();
    }

    private void start(String variable) throws Exception {
        var url = "postgres://%s:%s@127.0.0.1:%d,127.0.0.1:%d/postgres"
                .formatted(PostgresServer.USER, primary.password(), primary.port(), standby.port());
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 4");
        node = NodeProcess.start(
                folder, List.of(Guests.SOURCES.jar(folder)), Map.of(variable, url, "KONTOR_CONF", conf.toString()));
    }

    private void standbyFallsBehind() throws IOException, SQLException {
        standby.kill();
        primary.execute("postgres", "ALTER SYSTEM SET synchronous_standby_names = ''");
        primary.execute("postgres", "SELECT pg_reload_conf()");
    }

    private void failOver() throws IOException, SQLException {
        primary.kill();
        standby.start();
        standby.promote();
    }

    // After a refusal or a lost answer, the guest may exist already.
    private void enter(String id, String name) throws IOException {
        var request = HttpRequest.newBuilder(node.url().resolve("/db/Guest/" + id))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"" + name + "\"}"))
                .timeout(ATTEMPT)
                .build();
        var last = new AtomicReference<>("");
        try {
            await(() -> {
                try {
                    var answer = node.send(request);
                    last.set(answer.body());
                    return answer.statusCode() == 201 || answer.statusCode() == 409;
                } catch (IOException e) {
                    last.set(e.toString());
                    assertThat(node.isAlive()).isTrue();
                    return false;
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError(name + " was not entered: " + last.get() + "\nThe node's log:\n" + node.log(), e);
        }
    }

    private String guestsAfterARestart() throws IOException {
        assertThat(node.log()).contains("KON-3807");
        node.stop();
        node.restart();
        return node.get("/db/Guest").body();
    }

    @Test
    void aPersonWhoWasLostAndIsEnteredAgainStaysReadable() throws Exception {
        standby = primary.standby();
        start("KONTOR_POSTGRES_URL");
        enter("ada", "Adalind");
        standbyFallsBehind();
        enter("bob", "Bobbin");

        failOver();
        await(this::hasNoticed);
        enter("bob", "Robert");

        assertThat(guestsAfterARestart()).contains("Adalind", "Robert").doesNotContain("Bobbin");
    }

    private boolean hasNoticed() {
        try {
            return node.log().contains("KON-3807");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aDatabaseOfKeysThatHasLostEvenItsRootGetsThemBack() throws Exception {
        standby = primary.standby();
        standbyFallsBehind();
        start("KONTOR_PERSONAL_POSTGRES_URL");
        enter("ada", "Adalind");

        failOver();
        enter("bob", "Bobbin");

        assertThat(guestsAfterARestart()).contains("Adalind", "Bobbin");
    }
}
