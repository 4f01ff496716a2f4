package kontor.kernel.webhook;

/** The part of subscriptions that the HTTP side needs beyond their rules. */
public interface Subscribers {
    /** Refuses an address that cannot be posted to (KON-4501), or that is inside the network (KON-4502). */
    void check(String url);

    /** The secret that signs a subscription's webhooks now; refused (KON-1404) where it has none. */
    String secret(String subscription);
}
