package kontor.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.access.Caller;

/** An open live query. */
public final class Live implements AutoCloseable {
    /** Shorter than a query's periodic refresh, so a result that arrives in time was caused by the notice of its write. */
    private static final Duration NOTICED = Duration.ofSeconds(15);

    private static final String END = "end";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final HttpResponse<Stream<String>> response;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    public Live(Caller caller, String path) {
        this(caller, path, "");
    }

    /** Posts a body that is written with single quotes, unless it is empty. */
    public Live(Caller caller, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create(caller.url() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Patience.USUAL)
                .header("Accept", "text/event-stream");
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        }
        if (!caller.key().isEmpty()) {
            request.header("Authorization", "Bearer " + caller.key());
        }
        response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines())
                .join();
        Thread.startVirtualThread(this::read);
    }

    private void read() {
        try {
            response.body()
                    .filter(line -> !line.isEmpty() && !line.startsWith(":"))
                    .forEach(lines::add);
        } catch (UncheckedIOException _) {
            // The test has closed it.
        } finally {
            lines.add(END);
        }
    }

    public int status() {
        return response.statusCode();
    }

    /** Returns the next line that is neither empty nor a comment, or {@code end}. */
    public String line() {
        try {
            return Objects.requireNonNull(
                    lines.poll(NOTICED.toMillis(), TimeUnit.MILLISECONDS), "no event has arrived");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the data of the next event. */
    public JsonNode next() {
        var line = line();
        assertThat(line).startsWith("data: ");
        return Json.parse(line.substring("data: ".length()));
    }

    /** Returns the ids in the next event of a list. */
    public List<String> nextIds() {
        return next().path("items")
                .valueStream()
                .map(row -> row.path("id").asText())
                .toList();
    }

    /** Skips events until one has a value at a pointer. */
    public void await(String pointer, String value) {
        var seen = next();
        while (!seen.at(pointer).asText().equals(value)) {
            seen = next();
        }
    }

    @Override
    public void close() {
        response.body().close();
    }
}
