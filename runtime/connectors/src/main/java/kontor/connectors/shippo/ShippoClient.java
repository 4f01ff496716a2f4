package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import kontor.connectors.Connections;
import kontor.connectors.OnFirstUse;
import kontor.connectors.OneShot;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** The few calls of Shippo's REST API that are made here (https://docs.goshippo.com/api-reference, version 2018-02-08). */
final class ShippoClient {
    private static final Set<Integer> TRANSIENT = Set.of(408, 409, 425, 429);
    private static final MediaType JSON = MediaType.get("application/json");
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int MAX_EXCERPT = 500;

    private final HttpUrl url;
    private final String key;
    private final Supplier<OkHttpClient> client;

    /** A failure after which the request is known to have had no effect. */
    static final class NotTaken extends IOException {
        private static final long serialVersionUID = 1L;

        NotTaken(String message) {
            super(message);
        }
    }

    /** Fails with KON-1001 if the URL in the settings is invalid. */
    ShippoClient(ShippoSettings settings) {
        var given = HttpUrl.parse(settings.url());
        if (given == null) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "shippo.url is '" + settings.url() + "'; expected " + ShippoSettings.DEFAULT_URL);
        }
        url = given;
        key = settings.key();
        client = OnFirstUse.of(() -> http(settings.timeout()));
    }

    // Carriers may take long, and the timeouts for reading and writing would end a call after ten seconds.
    static OkHttpClient http(Duration timeout) {
        return Connections.careful(new OkHttpClient.Builder())
                .callTimeout(timeout)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .followRedirects(false)
                .build();
    }

    JsonNode get(String path) throws IOException {
        return send(path, null);
    }

    JsonNode post(String path, JsonNode body) throws IOException {
        var once = new OneShot(Json.bytes(body), JSON);
        try {
            return send(path, once);
        } catch (IOException e) {
            throw once.wasSent() ? e : new NotTaken("Shippo cannot be reached: " + e.getMessage());
        }
    }

    private JsonNode send(String path, @Nullable RequestBody body) throws IOException {
        var place = url.resolve(url.encodedPath().replaceAll("/$", "") + "/" + path);
        var request = new Request.Builder()
                .url(place == null ? url : place)
                .method(body == null ? "GET" : "POST", body)
                .header("Authorization", "ShippoToken " + key)
                .header("Shippo-API-Version", "2018-02-08")
                .header("Accept", "application/json");
        Tracing.headers().forEach(request::header);
        try (var response = client.get().newCall(request.build()).execute()) {
            return answer(response, (body == null ? "GET" : "POST") + " /" + path);
        }
    }

    private JsonNode answer(Response response, String what) throws IOException {
        var text = response.body() == null ? "" : response.body().string();
        var status = response.code();
        if (response.isSuccessful()) {
            try {
                return Json.parse(text);
            } catch (KontorException e) {
                throw new IOException("Shippo answered " + what + " with something that is not JSON");
            }
        }
        var said = excerpt(text);
        if (status == 401 || status == 403) {
            throw new KontorException(
                    Code.SHIPPO_KEY_REFUSED,
                    "Shippo refuses the key (HTTP " + status + "): " + said
                            + "; fix KONTOR_SHIPPO_KEY or shippo.key-file");
        }
        if (status >= 400 && status < 500 && !TRANSIENT.contains(status)) {
            throw new KontorException(
                    Code.SHIPPO_REFUSED, "Shippo refuses " + what + " (HTTP " + status + "): " + said);
        }
        var failure = "Shippo answered " + what + " with HTTP " + status + ": " + said;
        throw status == TOO_MANY_REQUESTS ? new NotTaken(failure) : new IOException(failure);
    }

    private String excerpt(String text) {
        var words = text.strip().replaceAll("\\s+", " ").replace(key, "***");
        return words.length() <= MAX_EXCERPT ? words : words.substring(0, MAX_EXCERPT) + "...";
    }
}
