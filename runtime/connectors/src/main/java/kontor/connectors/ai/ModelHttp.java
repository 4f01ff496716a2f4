package kontor.connectors.ai;

import dev.langchain4j.http.client.HttpClient;
import dev.langchain4j.http.client.HttpClientBuilder;
import dev.langchain4j.http.client.jdk.JdkHttpClientBuilder;
import java.time.Duration;

/**
 * Gives each of the library's models the one HTTP client of its provider, whatever timeouts the library suggests. The client waits for
 * an answer until {@link Chat} interrupts it.
 */
final class ModelHttp implements HttpClientBuilder {
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private final Duration timeout;
    private final HttpClient client;

    ModelHttp(Duration timeout) {
        this.timeout = timeout;
        // Not HTTP/2: some model servers treat a cleartext upgrade as an empty request.
        var jdk = java.net.http.HttpClient.newBuilder().version(java.net.http.HttpClient.Version.HTTP_1_1);
        this.client = new AmendingClient(new JdkHttpClientBuilder()
                .httpClientBuilder(jdk)
                .connectTimeout(CONNECT)
                .build());
    }

    @Override
    public Duration connectTimeout() {
        return CONNECT;
    }

    @Override
    public HttpClientBuilder connectTimeout(Duration ignored) {
        return this;
    }

    @Override
    public Duration readTimeout() {
        return timeout;
    }

    @Override
    public HttpClientBuilder readTimeout(Duration ignored) {
        return this;
    }

    @Override
    public HttpClient build() {
        return client;
    }
}
