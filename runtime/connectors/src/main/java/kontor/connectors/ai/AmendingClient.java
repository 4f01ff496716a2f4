package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.http.client.HttpClient;
import dev.langchain4j.http.client.HttpRequest;
import dev.langchain4j.http.client.SuccessfulHttpResponse;
import dev.langchain4j.http.client.sse.ServerSentEventListener;
import dev.langchain4j.http.client.sse.ServerSentEventParser;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;

/** The library's HTTP client, with a way to amend a request where the library has no option for it. */
record AmendingClient(HttpClient http) implements HttpClient {
    private static final ScopedValue<Consumer<JsonNode>> AMENDMENT = ScopedValue.newInstance();
    private static final ScopedValue<Consumer<String>> OBSERVER = ScopedValue.newInstance();

    /** Makes a call on this thread, and lets the amendment change the body of its request. */
    static <T> T amending(Consumer<JsonNode> amendment, Supplier<T> call) {
        return ScopedValue.where(AMENDMENT, amendment).call(call::get);
    }

    /** Makes a call on this thread, and shows the observer the body of each successful response, even if the library cannot read it. */
    static <T> T observing(Consumer<String> observer, Supplier<T> call) {
        return ScopedValue.where(OBSERVER, observer).call(call::get);
    }

    @Override
    public SuccessfulHttpResponse execute(HttpRequest request) {
        var response = amended(request);
        if (OBSERVER.isBound() && response.body() != null) {
            OBSERVER.get().accept(response.body());
        }
        return response;
    }

    private SuccessfulHttpResponse amended(HttpRequest request) {
        if (!AMENDMENT.isBound()) {
            return http.execute(request);
        }
        var body = Json.parseOwn(request.body());
        AMENDMENT.get().accept(body);
        return http.execute(HttpRequest.builder()
                .method(request.method())
                .url(request.url())
                .headers(new LinkedHashMap<>(request.headers()))
                .addHeaders(Tracing.headers())
                .body(Json.text(body))
                .build());
    }

    @Override
    public void execute(HttpRequest request, ServerSentEventParser parser, ServerSentEventListener listener) {
        http.execute(request, parser, listener);
    }
}
