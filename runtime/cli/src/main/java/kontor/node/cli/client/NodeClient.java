package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Text;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Calls a node over HTTP. */
public final class NodeClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** The time limit for a request that does not ask the node to wait. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();
    private final String url;
    private final @Nullable String key;
    private final Duration timeout;

    public NodeClient(String url, @Nullable String key) {
        this(url, key, DEFAULT_TIMEOUT);
    }

    public NodeClient(String url, @Nullable String key, Duration timeout) {
        this.url = url;
        this.key = key;
        this.timeout = timeout;
    }

    /** A successful response. */
    public record Response(int status, JsonNode body) {}

    public JsonNode get(ApiPath address) {
        return answer(request(address).GET().timeout(timeout).build()).body();
    }

    public JsonNode post(ApiPath address) {
        return post(address, Json.object(), Map.of(), Duration.ZERO).body();
    }

    /** Posts JSON; {@code wait} is added to the usual timeout. */
    public Response post(ApiPath address, JsonNode body, Map<String, String> headers, Duration wait) {
        var request = request(address)
                .POST(BodyPublishers.ofByteArray(Json.bytes(body)))
                .header("Content-Type", "application/json")
                .timeout(timeout.plus(wait));
        headers.forEach(request::header);
        return answer(request.build());
    }

    /** Posts the bytes of a file, for as long as that takes. */
    public JsonNode upload(ApiPath address, Path file, String type) throws FileNotFoundException {
        return answer(request(address)
                        .POST(BodyPublishers.ofFile(file))
                        .header("Content-Type", type)
                        .expectContinue(true)
                        .build())
                .body();
    }

    /** Returns the response body as a stream, which the caller must close. */
    public InputStream stream(ApiPath address, Map<String, String> headers) {
        var request = request(address).GET();
        headers.forEach(request::header);
        var response = exchange(request.build(), BodyHandlers.ofInputStream());
        if (response.statusCode() == 200) {
            return response.body();
        }
        try (var body = response.body()) {
            throw failure(response, body.readAllBytes());
        } catch (IOException e) {
            throw broken(response.request(), e);
        }
    }

    private HttpRequest.Builder request(ApiPath address) {
        var request = HttpRequest.newBuilder(URI.create(url + address))
                .header("Accept", "application/json")
                .header("User-Agent", "kontor-cli");
        return key == null ? request : request.header("Authorization", "Bearer " + key);
    }

    private Response answer(HttpRequest request) {
        var response = exchange(request, BodyHandlers.ofByteArray());
        if (response.statusCode() / 100 != 2) {
            throw failure(response, response.body());
        }
        return new Response(
                response.statusCode(),
                response.statusCode() == 204 ? Json.object() : parsed(response, response.body()));
    }

    private <T> HttpResponse<T> exchange(HttpRequest request, BodyHandler<T> handler) {
        try {
            return http.send(request, handler);
        } catch (ConnectException e) {
            throw new NodeUnreachableException(
                    "no node answers at " + url + "; start one with ./kontor run, or name another with --url"
                            + " or KONTOR_URL",
                    e);
        } catch (HttpTimeoutException e) {
            throw new NodeUnreachableException(
                    "the node at " + url + " did not answer in time" + outcomeWarning(request), e);
        } catch (IOException e) {
            throw broken(request, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnreachableException("interrupted", e);
        }
    }

    private NodeUnreachableException broken(HttpRequest request, IOException e) {
        return new NodeUnreachableException(
                "the connection to " + url + " broke (" + reason(e) + ")" + outcomeWarning(request), e);
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private static String outcomeWarning(HttpRequest request) {
        return request.method().equals("GET") ? "" : "; the outcome is unknown: check before you retry";
    }

    private RuntimeException failure(HttpResponse<?> response, byte[] body) {
        var problem = parsed(response, body);
        if (!problem.path("code").isTextual()) {
            return notANode(response);
        }
        return new ProblemException(response.statusCode(), problem);
    }

    private JsonNode parsed(HttpResponse<?> response, byte[] body) {
        try {
            return Json.parseOwn(body);
        } catch (KontorException e) {
            throw notANode(response);
        }
    }

    private NodeUnreachableException notANode(HttpResponse<?> response) {
        var type = response.headers().firstValue("Content-Type").orElse("nothing");
        return new NodeUnreachableException(
                "the server at " + url + " is not a Kontor node: " + response.statusCode() + " with "
                        + Text.plain(type),
                null);
    }

    /** Waits between two requests. */
    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnreachableException("interrupted", e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
