package kontor.connectors.fetch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.TreeMap;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import okhttp3.MediaType;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;

/** Converts a response into a {@link kontor.sdk.api.Fetched}, within the size limits. */
final class ResponseReader {
    /** The maximum number of characters in a step's answer. */
    private static final int MAX_RECORDED = 1024 * 1024;

    private static final int EXCERPT = 300;
    private final int maxBytes;

    ResponseReader(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reads a response. Fails with KON-4122 if it is too large, and with KON-4123 if it is declared as JSON but is not. */
    JsonNode read(Response response, String what) throws IOException {
        var answer = Json.object().put("status", response.code());
        answer.set("headers", headers(response));
        answer.set("body", body(response.body(), what));
        var characters = Json.text(answer).length();
        if (characters > MAX_RECORDED) {
            throw new KontorException(
                    Code.FETCH_ANSWER_TOO_LARGE,
                    "the answer to " + what + " is recorded as " + characters + " characters; a step may have "
                            + MAX_RECORDED + ", so ask for less at a time");
        }
        return answer;
    }

    // Cookies are dropped: they are credentials of a kind, and are never sent back.
    private static ObjectNode headers(Response response) {
        var headers = new TreeMap<String, String>();
        for (var name : response.headers().names()) {
            var low = name.toLowerCase(Locale.ROOT);
            if (!low.equals("set-cookie") && !low.equals("set-cookie2")) {
                headers.put(low, String.join(", ", response.headers(name)));
            }
        }
        var json = Json.object();
        headers.forEach(json::put);
        return json;
    }

    private JsonNode body(@Nullable ResponseBody body, String what) throws IOException {
        var bytes = bytes(body, what);
        if (body == null || bytes.length == 0) {
            return JsonNodeFactory.instance.nullNode();
        }
        var type = body.contentType();
        return isJson(type)
                ? json(bytes, what)
                : JsonNodeFactory.instance.textNode(new String(
                        bytes, type == null ? StandardCharsets.UTF_8 : type.charset(StandardCharsets.UTF_8)));
    }

    private byte[] bytes(@Nullable ResponseBody body, String what) throws IOException {
        if (body == null) {
            return new byte[0];
        }
        // A compressed body counts with its decompressed size.
        var source = body.source();
        if (body.contentLength() > maxBytes || source.request(maxBytes + 1L)) {
            throw new KontorException(
                    Code.FETCH_ANSWER_TOO_LARGE,
                    "the answer to " + what + " is larger than " + maxBytes
                            + " bytes (fetch.max-answer); ask for less at a time, or raise the limit");
        }
        return source.readByteArray();
    }

    private static boolean isJson(@Nullable MediaType type) {
        if (type == null) {
            return false;
        }
        var sub = type.subtype().toLowerCase(Locale.ROOT);
        return sub.equals("json") || sub.endsWith("+json");
    }

    private static JsonNode json(byte[] bytes, String what) {
        try {
            return Json.parse(bytes);
        } catch (KontorException e) {
            throw new KontorException(
                    Code.FETCH_ANSWER_NOT_JSON,
                    "the answer to " + what + " says that it is JSON, but it is not: " + e.getMessage(),
                    e);
        }
    }

    /** Returns the beginning of a response's body. */
    static String excerpt(Response response) {
        try (var start = response.peekBody(4L * EXCERPT)) {
            var words = start.string().strip().replaceAll("\\s+", " ");
            return words.length() <= EXCERPT ? words : words.substring(0, EXCERPT) + "...";
        } catch (IOException e) {
            return "";
        }
    }
}
