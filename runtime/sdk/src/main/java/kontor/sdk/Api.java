package kontor.sdk;

import java.time.Duration;
import java.util.Map;
import kontor.sdk.api.FetchRequest;
import kontor.sdk.api.Fetched;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.SlackApi;
import kontor.sdk.api.SqlApi;
import kontor.sdk.api.StripeApi;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** Calls external services: {@code api.slack.send("sales", "New trial signup")}. Each call is a recorded step. */
public final class Api {
    /** Slack: messages to channels. */
    public final SlackApi slack = new SlackApi();
    /** Stripe: payments. */
    public final StripeApi stripe = new StripeApi();
    /** Shippo: shipments. */
    public final ShippoApi shippo = new ShippoApi();

    Api() {}

    /** Returns the database that is configured as {@code kontor.sql.NAME}. */
    public SqlApi sql(String name) {
        return new SqlApi(name, false);
    }

    /**
     * Like {@link #sql}. While the name is not configured, the database is the SQLite file {@code sql/NAME.db} in the
     * node's data folder.
     */
    public SqlApi sqlOrEmbedded(String name) {
        return new SqlApi(name, true);
    }

    /**
     * Sends an HTTP {@code GET} and follows up to five redirects.
     *
     * <p>The statuses 408, 425, 429 and 5xx fail the attempt, so that the run is retried; any other status from 400 up
     * is refused (KON-4120). The address must be public unless the configuration allows others (KON-4121), and the
     * response may be at most 1 MiB (KON-4122).
     */
    public Fetched fetch(String url) {
        return fetch(FetchRequest.get(url));
    }

    /**
     * Sends an HTTP request, under the rules of {@link #fetch(String)}. If the request is repeated after a crash, it
     * carries the same {@code Idempotency-Key}.
     */
    public Fetched fetch(FetchRequest request) {
        return Run.current().call("fetch", "fetch", recorded(request), Fetched.class);
    }

    /** Downloads a file with an HTTP {@code GET}; see {@link #fetchFile(FetchRequest)}. */
    public StoredFile fetchFile(String url) {
        return fetchFile(FetchRequest.get(url));
    }

    /**
     * Like {@link #fetch(FetchRequest)}, but streams the response's body into a file, up to the size of the largest one. The file has the
     * response's type, unless its first bytes are those of another format, and the name in its {@code Content-Disposition}, or else the last part of the URL.
     */
    public StoredFile fetchFile(FetchRequest request) {
        return Run.current().call("fetch", "download", recorded(request), StoredFile.class);
    }

    /** A request whose body is a file. In JSON, its id could not be told from a text. */
    private record Upload(
            String url,
            String method,
            Map<String, String> headers,
            StoredFile file,
            @Nullable Duration timeout) {}

    private static Object recorded(FetchRequest request) {
        return request.body() instanceof StoredFile file
                ? new Upload(request.url(), request.method(), request.headers(), file, request.timeout())
                : request;
    }
}
