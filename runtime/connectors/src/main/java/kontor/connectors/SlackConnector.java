package kontor.connectors;

import com.fasterxml.jackson.databind.JsonNode;
import com.slack.api.SlackConfig;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.MethodsConfig;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.request.chat.ChatPostMessageRequest;
import com.slack.api.methods.response.chat.ChatPostMessageResponse;
import com.slack.api.model.Message.Metadata;
import com.slack.api.util.http.SlackHttpClient;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.builtin.Composed;
import kontor.kernel.builtin.Handed;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Meters.Called;
import kontor.kernel.port.Tracing;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Slack;
import okhttp3.Interceptor;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Posts to Slack with {@code chat.postMessage} (https://docs.slack.dev/reference/methods/chat.postMessage). Slack takes no
 * idempotency key; each message carries its delivery's id as metadata, by which a duplicate is recognised. The text is literal:
 * {@code &}, {@code <} and {@code >} are escaped, so that a customer called {@code <!channel>} notifies no one.
 */
public final class SlackConnector implements Connector {
    /** The name by which rules call it: the channel of its deliveries. */
    public static final String NAME = "slack";

    private static final int TOO_MANY_REQUESTS = 429;
    // The operator must fix a wrong or expired token; the message is not at fault.
    private static final Set<String> TOKEN_IS_WRONG =
            Set.of("invalid_auth", "not_authed", "account_inactive", "token_expired", "token_revoked");
    // Errors that Slack documents as transient.
    private static final Set<String> TRANSIENT = Set.of(
            "fatal_error",
            "internal_error",
            "ratelimited",
            "rate_limited",
            "request_timeout",
            "service_unavailable",
            "team_added_to_org");

    private final Outage outage = new Outage("Slack", InstantSource.system());
    private final @Nullable MethodsClient slack;

    /** Creates the connector. With null settings, messages are held. */
    public SlackConnector(@Nullable SlackSettings settings) {
        this.slack = settings == null ? null : client(settings);
    }

    private static MethodsClient client(SlackSettings settings) {
        var timeout = Math.toIntExact(settings.timeout().toMillis());
        var config = new SlackConfig();
        config.setMethodsEndpointUrlPrefix(settings.url().endsWith("/") ? settings.url() : settings.url() + "/");
        config.setHttpClientCallTimeoutMillis(timeout);
        config.setHttpClientReadTimeoutMillis(timeout);
        config.setHttpClientWriteTimeoutMillis(timeout);
        config.setMethodsConfig(MethodsConfig.builder().statsEnabled(false).build());
        var http = Connections.careful(SlackHttpClient.buildOkHttpClient(config).newBuilder())
                .addInterceptor(SlackConnector::traced)
                .build();
        return com.slack.api.Slack.getInstance(config, new SlackHttpClient(http))
                .methods(settings.token());
    }

    // Slack's client accepts no headers, but the HTTP client beneath it does, and runs on the connector's own thread.
    private static Response traced(Interceptor.Chain chain) throws IOException {
        var request = chain.request().newBuilder();
        Tracing.headers().forEach(request::header);
        return chain.proceed(request.build());
    }

    @Override
    public boolean reads(String operation) {
        return operation.equals("compose");
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * {@code compose}: a {@link Slack.Post} to a {@link Composed}; {@code deliver}: a {@link Delivery} to a
     * {@link Handed}. Refused with KON-4002 (another operation).
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) {
        return switch (operation) {
            case "compose" -> Json.of(compose(Objects.requireNonNull(Json.as(request, Slack.Post.class))));
            case "deliver" -> Json.of(deliver(Objects.requireNonNull(Json.as(request, Delivery.class))));
            default -> throw Connector.unknownOperation(NAME, operation, "compose, deliver");
        };
    }

    @Override
    public Called outcome(String operation, JsonNode answer) {
        return Handed.outcome(operation, answer);
    }

    private Composed compose(Slack.Post post) {
        return new Composed(null, post.text(), null, slack == null ? Delivery.State.HELD : Delivery.State.QUEUED);
    }

    private Handed deliver(Delivery delivery) {
        if (slack == null) {
            return Handed.held();
        }
        var began = outage.now();
        try {
            return answerTo(slack.chatPostMessage(message(delivery)), began);
        } catch (SlackApiException e) {
            return answerTo(e);
        } catch (IOException e) {
            return away("Slack cannot be reached: " + e.getMessage(), began);
        }
    }

    private Handed away(String reason, Instant began) {
        outage.away(reason, began);
        return Handed.later(reason);
    }

    private static ChatPostMessageRequest message(Delivery delivery) {
        return ChatPostMessageRequest.builder()
                .channel(delivery.to())
                .text(literal(delivery.body()))
                .metadata(Metadata.builder()
                        .eventType("kontor_delivery")
                        .eventPayload(Map.of("id", delivery.id()))
                        .build())
                .build();
    }

    private static String literal(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private Handed answerTo(ChatPostMessageResponse answer, Instant began) {
        var error = answer.getError() == null ? "no reason given" : answer.getError();
        if (!answer.isOk() && TOKEN_IS_WRONG.contains(error)) {
            return away("Slack refuses the token: " + error, began);
        }
        if (!answer.isOk() && TRANSIENT.contains(error)) {
            return Handed.later(error);
        }
        var handed = answer.isOk() ? Handed.sent() : Handed.refused(error);
        return outage.recovered() ? handed.andBack() : handed;
    }

    private static Handed answerTo(SlackApiException e) {
        var status = e.getResponse().code();
        var detail = "HTTP " + status;
        if (status == TOO_MANY_REQUESTS) {
            return Handed.laterAfter(
                    detail + ", too many requests", seconds(e.getResponse().header("Retry-After")));
        }
        // A page instead of Slack's JSON comes from something other than Slack, or from a Slack in trouble.
        return Handed.later(detail);
    }

    private static @Nullable Long seconds(@Nullable String header) {
        return header != null && header.matches("\\d{1,6}") ? Long.valueOf(header) : null;
    }
}
