package kontor.kernel.webhook;

/** The operations on subscriptions that the HTTP layer needs in addition to their rules. */
public interface Subscribers {
    /** Refuses an address that cannot be posted to (KON-4501), or that is inside the network (KON-4502). */
    void check(String url);

    /** Returns the secret that currently signs a subscription's webhooks. Refused (KON-1404) if it has none. */
    String secret(String subscription);
}
