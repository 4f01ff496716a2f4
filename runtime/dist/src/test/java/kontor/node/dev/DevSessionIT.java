package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.change.Operator;
import kontor.node.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A session as its user sees it: edits go in, lines come out, and the node responds. */
class DevSessionIT {
    private static final Duration PATIENCE = Patience.LONG;
    private static final Pattern URL = Pattern.compile("runs at (http\\S+);");

    @RegisterExtension
    static final Built BUILT = new Built();

    @TempDir
    Path folder;

    private final StringWriter said = new StringWriter();
    private final CountDownLatch stop = new CountDownLatch(1);
    private Path project;
    private Path rules;
    private String url;
    private @Nullable CompletableFuture<Void> session;

    @BeforeEach
    void begin() throws IOException {
        project = folder.resolve("bikes");
        Template.write(project, null);
        // The examples on the class path of these tests have an Order, too.
        replace(project.resolve("src/main/java/bikes/Order.java"), "@Noun", "@Noun(name = \"Purchase\")");
        rules = project.resolve("src/main/java/bikes/Bikes.java");
        session = CompletableFuture.runAsync(this::follow);
        see("runs at http");
        var found = URL.matcher(said.toString());
        assertThat(found.find()).isTrue();
        url = found.group(1);
    }

    private void follow() {
        var config =
                NodeConfig.load(null, Map.of()).withData(folder.resolve("data")).withPort(0);
        try (var running = new DevSession(project, config, new PrintWriter(said))) {
            running.follow(stop);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void end() {
        stop.countDown();
        if (session != null) {
            session.join();
        }
    }

    @Test
    void anEditIsSwappedInAndLeavesAWaitingRunItsCode() throws Exception {
        send("Purchase.placed", "{'id':'o-1','customer':'ada@example.com','item':'Brompton'}");
        var order = Json.parse(get("/runs?rule=Bikes.order")).at("/items/0/id").asText();
        new Operator(url).awaitState(order, "waiting");
        replace(rules, "\"Thank you\"", "\"Merci\"");
        see("Bikes.java: compiled in");
        see("swapped in");
        // The order's run is waiting for its shipment, and has already sent the mail that has now changed.
        see("Bikes.order: 0 move, 1 stay with their release");
        assertThat(get("/db/Purchase/o-1")).contains("Brompton");

        send("Purchase.shipped", "{'id':'o-1'}");
        new Operator(url).awaitState(order, "completed");
    }

    @Test
    void mistakesLeaveTheCodeBeforeAtWork() throws Exception {
        replace(rules, "days(3)", "days(3");
        see("Bikes.java:17: ')' or ',' expected");
        see("the previous code keeps running");
        assertThat(get("/rules")).contains("Bikes.order");

        assertThat(get("/releases")).contains("Bikes.java:17");
        replace(rules, "days(3);", "days(3));");
        see("swapped in");
        assertThat(get("/releases")).doesNotContain("Bikes.java:17");
        forget();
        // It compiles, but two rules cannot have the same name.
        var copy = project.resolve("src/main/java/bikes/Copy.java");
        Files.writeString(
                copy, "package bikes;\n@kontor.sdk.Noun(name = \"Purchase\") public record Copy(String id) {}\n");
        see("KON-1");
        see("the previous code keeps running");
        assertThat(get("/rules")).contains("Bikes.order");

        forget();
        Files.delete(copy);
        see("Copy.java: compiled in");
        see("swapped in");
    }

    @Test
    void aChangedPomIsReadAgain() throws Exception {
        replace(project.resolve("pom.xml"), "<version>1.0</version>", "<version>1.1</version>");
        see("pom.xml: read pom.xml in");
        see("swapped in");
        forget();
        replace(project.resolve("pom.xml"), "</project>", "");
        see("KON-1952");
        assertThat(get("/rules")).contains("Bikes.order");
    }

    private static void replace(Path file, String old, String by) throws IOException {
        var text = Files.readString(file);
        assertThat(text).contains(old);
        Files.writeString(file, text.replace(old, by));
    }

    private void forget() {
        said.getBuffer().setLength(0);
    }

    private void see(String excerpt) {
        var until = System.nanoTime() + PATIENCE.toNanos();
        while (!said.toString().contains(excerpt)) {
            assertThat(System.nanoTime())
                    .as("time to say '%s'; said was:%n%s", excerpt, said)
                    .isLessThan(until);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private void send(String type, String data) throws Exception {
        var body = "{'type':'%s','data':%s}".formatted(type, data).replace('\'', '"');
        var request = HttpRequest.newBuilder(URI.create(url + "/events"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        assertThat(call(request)).contains(type);
    }

    private String get(String path) throws Exception {
        return call(HttpRequest.newBuilder(URI.create(url + path)));
    }

    private static String call(HttpRequest.Builder request) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString()).body();
        }
    }
}
