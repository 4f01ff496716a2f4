package kontor.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import kontor.kernel.model.Json;
import kontor.node.Patience;

/** A caller that sends and receives bytes. */
public record Visitor(String url, String key) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A response. */
    public record Answer(HttpResponse<byte[]> response) {
        public int status() {
            return response.statusCode();
        }

        public byte[] bytes() {
            return response.body();
        }

        public String at(String pointer) {
            return Json.parse(bytes()).at(pointer).asText();
        }

        /** Returns its status and the code of its problem. */
        public String refusal() {
            return status() + " " + at("/code");
        }

        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        @Override
        public String toString() {
            return status() + " " + new String(bytes(), 0, Math.min(bytes().length, 500), StandardCharsets.UTF_8);
        }
    }

    public Answer send(String method, String path, HttpRequest.BodyPublisher body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(path.startsWith("/") ? url + path : path))
                .method(method, body)
                .timeout(Patience.USUAL);
        if (!key.isEmpty()) {
            request.header("Authorization", "Bearer " + key);
        }
        try {
            return new Answer(HTTP.send(
                    (headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofByteArray()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public Answer get(String path) {
        return send("GET", path, HttpRequest.BodyPublishers.noBody());
    }

    /** Sends JSON that is written with single quotes, and waits for its runs. */
    public Answer json(String method, String path, String json) {
        return send(
                method,
                path,
                HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')),
                "Content-Type",
                "application/json");
    }

    public Answer post(String path, String type, byte[] bytes) {
        return send("POST", path, HttpRequest.BodyPublishers.ofByteArray(bytes), "Content-Type", type);
    }

    /** Uploads a file, and returns its id. */
    public String upload(String name, String type, byte[] bytes) {
        var answer = post("/files?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8), type, bytes);
        assertThat(answer.status()).as(answer::toString).isEqualTo(201);
        return answer.at("/id");
    }

    public String upload(String text) {
        return upload("note.txt", "text/plain", text.getBytes(StandardCharsets.UTF_8));
    }
}
