package kontor.connectors.webhook;

/** The ways in which providers sign their webhooks. */
public enum Scheme {
    STRIPE,
    GITHUB,
    SHOPIFY,
    SLACK,
    /** The Standard Webhooks specification, also under the header names of Svix. */
    STANDARD,
    /** Any other HMAC, as the configuration describes it. */
    HMAC
}
