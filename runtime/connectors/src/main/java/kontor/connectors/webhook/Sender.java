package kontor.connectors.webhook;

import com.standardwebhooks.exceptions.WebhookSigningException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import kontor.connectors.fetch.GuardedClient;
import kontor.kernel.port.Tracing;
import kontor.kernel.webhook.Outgoing.Attempt;
import kontor.kernel.webhook.Outgoing.Result;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Signs a webhook by the Standard Webhooks specification, and posts it. */
public final class Sender {
    private static final int MAX_URL = 2048;
    private static final int EXCERPT = 200;

    private final GuardedClient client;

    /** Creates a sender. Fails with KON-1001 if the settings are invalid. */
    public Sender(SenderSettings settings) {
        try {
            this.client = new GuardedClient(settings.allow(), settings.timeout());
        } catch (KontorException e) {
            throw new KontorException(
                    e.code(), String.valueOf(e.getMessage()).replace("fetch.allow", "subscriptions.allow"), e);
        }
    }

    /** Refuses an address that cannot be posted to (KON-4501), or that is inside the network (KON-4502). Opens no connection. */
    public void check(String url) {
        var parsed = parse(url);
        if (client.refuses(parsed)) {
            throw inside(parsed);
        }
        requireTls(parsed);
    }

    private static HttpUrl parse(String url) {
        var parsed = url.length() > MAX_URL ? null : HttpUrl.parse(url);
        if (parsed == null) {
            throw new KontorException(
                    Code.INVALID_SUBSCRIPTION_ADDRESS,
                    "expected an address of at most " + MAX_URL + " characters, as https://partner.example/hooks");
        }
        if (!parsed.username().isEmpty() || !parsed.password().isEmpty()) {
            throw new KontorException(
                    Code.INVALID_SUBSCRIPTION_ADDRESS,
                    "the address has a user or password; leave them out, the signature proves the sender");
        }
        return parsed;
    }

    private void requireTls(HttpUrl url) {
        if (!url.isHttps() && !client.isListed(url)) {
            throw new KontorException(
                    Code.INVALID_SUBSCRIPTION_ADDRESS,
                    "the address is http, so anybody on the way could read the events; use https, or name " + url.host()
                            + " in subscriptions.allow");
        }
    }

    // Omits the resolved IP address, because the partner may see this message.
    private static KontorException inside(HttpUrl url) {
        return new KontorException(
                Code.SUBSCRIPTION_ADDRESS_NOT_PUBLIC,
                url.host() + " is not a public address; use a public one, or name the host or its network in"
                        + " subscriptions.allow");
    }

    /**
     * Makes one attempt.
     *
     * @param id the same for every attempt, so that the partner recognizes a duplicate
     * @param secrets each gives one signature
     */
    public Attempt post(String url, String id, String body, List<String> secrets, Instant now) {
        return post(url, id, body, secrets, now, UnaryOperator.identity());
    }

    /** Makes one attempt. Whatever the partner says passes through {@code quote}, because it may repeat the body. */
    public Attempt post(
            String url, String id, String body, List<String> secrets, Instant now, UnaryOperator<String> quote) {
        try {
            var parsed = parse(url);
            requireTls(parsed);
            return send(request(parsed, id, body, secrets, now.getEpochSecond()), now, quote);
        } catch (KontorException e) {
            return Attempt.failed(e.code() + " " + e.getMessage());
        }
    }

    private Attempt send(Request request, Instant now, UnaryOperator<String> quote) {
        try (var response = client.send(request)) {
            return response.isSuccessful()
                    ? new Attempt(Result.SENT, response.code(), null, null)
                    : new Attempt(Result.FAILED, response.code(), refusal(response, quote), retryAfter(response, now));
        } catch (IOException e) {
            if (GuardedClient.isRefusal(e)) {
                throw inside(request.url());
            }
            // An answer that is not HTTP is part of the exception's message.
            return Attempt.failed("no answer: " + quote.apply(e.getMessage() == null ? e.toString() : e.getMessage()));
        }
    }

    private static Request request(HttpUrl url, String id, String body, List<String> secrets, long second) {
        var signatures = new StringJoiner(" ");
        for (var secret : secrets) {
            try {
                signatures.add(StandardSecrets.signer(secret).sign(id, second, body));
            } catch (WebhookSigningException e) {
                throw new IllegalStateException(e);
            }
        }
        var request = new Request.Builder()
                .url(url)
                .header("User-Agent", "Kontor")
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(second))
                .header("webhook-signature", signatures.toString())
                .post(RequestBody.create(body.getBytes(StandardCharsets.UTF_8), MediaType.get("application/json")));
        Tracing.headers().forEach(request::header);
        return request.build();
    }

    private static String refusal(Response response, UnaryOperator<String> quote) {
        var said = "the partner answered " + response.code();
        if (response.isRedirect()) {
            return said + ", and redirects are not followed; subscribe with the final address";
        }
        try {
            var excerpt = response.peekBody(EXCERPT).string().replaceAll("[\\s\\p{Cntrl}]+", " ");
            return excerpt.isBlank() ? said : said + ": " + quote.apply(excerpt.strip());
        } catch (IOException e) {
            return said;
        }
    }

    private static @Nullable Duration retryAfter(Response response, Instant now) {
        var given = response.header("Retry-After");
        if (given != null && given.matches("\\d{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(given));
        }
        var date = response.headers().getInstant("Retry-After");
        return date == null ? null : Duration.between(now, date);
    }
}
