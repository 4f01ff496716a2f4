package kontor.sdk;

import kontor.sdk.api.FetchRequest;
import kontor.sdk.api.Fetched;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.SlackApi;
import kontor.sdk.api.SqlApi;
import kontor.sdk.api.StripeApi;
import kontor.sdk.spi.Run;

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
        return Run.current().call("fetch", "fetch", request, Fetched.class);
    }
}
