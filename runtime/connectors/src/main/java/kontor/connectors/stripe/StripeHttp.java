package kontor.connectors.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import kontor.connectors.Connections;
import kontor.connectors.OneShot;
import kontor.kernel.port.Tracing;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/**
 * Carries the requests of Stripe's client, with the headers of the call's trace. The client's own transport silently repeats a
 * request whose answer was lost, so a refusal of the second could pass for proof that nothing was done.
 */
final class StripeHttp extends HttpClient {
    /** Bound around the requests of a call. */
    static final ScopedValue<StripePace.Lane> LANE = ScopedValue.newInstance();

    private final OkHttpClient http;
    private final StripePace pace;

    StripeHttp(Duration timeout, StripePace pace) {
        this.pace = pace;
        http = Connections.careful(new OkHttpClient.Builder())
                .connectTimeout(timeout)
                .readTimeout(timeout)
                .writeTimeout(timeout)
                .followRedirects(false)
                .build();
    }

    @Override
    public StripeResponse request(StripeRequest request) throws ApiConnectionException {
        awaitTurn();
        try (var response = http.newCall(translated(request)).execute()) {
            return new StripeResponse(
                    response.code(),
                    HttpHeaders.of(response.headers().toMultimap()),
                    Objects.requireNonNull(response.body()).string());
        } catch (IOException e) {
            throw new ApiConnectionException("Stripe cannot be reached", e);
        }
    }

    private void awaitTurn() throws ApiConnectionException {
        try {
            pace.awaitTurn(LANE.orElse(StripePace.Lane.OTHER));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiConnectionException("the request was not sent", e);
        }
    }

    private static Request translated(StripeRequest request) {
        var content = request.content();
        var translated = new Request.Builder()
                .url(request.url())
                .method(
                        request.method().name(),
                        content == null
                                ? null
                                : new OneShot(content.byteArrayContent(), MediaType.parse(content.contentType())))
                .header("User-Agent", buildUserAgentString(request));
        request.headers().map().forEach((name, values) -> translated.header(name, String.join(",", values)));
        Tracing.headers().forEach(translated::header);
        return translated.build();
    }
}
