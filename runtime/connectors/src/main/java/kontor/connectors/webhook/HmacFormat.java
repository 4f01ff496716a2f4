package kontor.connectors.webhook;

import java.util.List;

/**
 * Where a provider puts its signature and what it signs. An empty text stands for "none".
 *
 * @param header the header with the signature, in hexadecimal digits or Base64
 * @param prefix the text before each signature, as {@code sha256=}
 * @param algorithm Java's name of the HMAC
 * @param timestampHeader the header with the time of signing
 * @param signed the signed text, with {@code {body}}, {@code {timestamp}} and {@code {id}}
 * @param id the place of the event's id
 * @param type the places of the event's name; the first that has one counts
 */
public record HmacFormat(
        String header,
        String prefix,
        String algorithm,
        String timestampHeader,
        String signed,
        Place id,
        List<Place> type) {
    public static final String BODY = "{body}";
    public static final String TIMESTAMP = "{timestamp}";
    public static final String ID = "{id}";

    static final String SHA256 = "HmacSHA256";

    /** The location of a value: a header, or else a JSON pointer into the body. */
    public record Place(String header, String pointer) {
        static Place inHeader(String header) {
            return new Place(header, "");
        }

        static Place inBody(String pointer) {
            return new Place("", pointer);
        }
    }

    /** The format that a provider documents. {@link Scheme#HMAC} has none. */
    public static HmacFormat of(Scheme scheme) {
        var type = Place.inBody("/type");
        return switch (scheme) {
            case STRIPE ->
                new HmacFormat(
                        "Stripe-Signature",
                        "v1=",
                        SHA256,
                        "Stripe-Signature",
                        "{timestamp}.{body}",
                        Place.inBody("/id"),
                        List.of(type));
            case GITHUB -> ofBody("X-Hub-Signature-256", "sha256=", "X-GitHub-Delivery", "X-GitHub-Event");
            case SHOPIFY -> ofBody("X-Shopify-Hmac-Sha256", "", "X-Shopify-Webhook-Id", "X-Shopify-Topic");
            case SLACK ->
                new HmacFormat(
                        "X-Slack-Signature",
                        "v0=",
                        SHA256,
                        "X-Slack-Request-Timestamp",
                        "v0:{timestamp}:{body}",
                        Place.inBody("/event_id"),
                        List.of(Place.inBody("/event/type"), Place.inBody("/command"), type));
            case STANDARD ->
                new HmacFormat(
                        "webhook-signature",
                        "v1,",
                        SHA256,
                        "webhook-timestamp",
                        "{id}.{timestamp}.{body}",
                        Place.inHeader("webhook-id"),
                        List.of(type));
            case HMAC -> throw new IllegalArgumentException("the configuration describes the scheme hmac");
        };
    }

    private static HmacFormat ofBody(String header, String prefix, String id, String type) {
        return new HmacFormat(header, prefix, SHA256, "", BODY, Place.inHeader(id), List.of(Place.inHeader(type)));
    }

    /** Whether the signature covers a time. */
    public boolean hasTimestamp() {
        return !timestampHeader.isEmpty();
    }

    /** Whether the signature covers the event's id. */
    boolean signsId() {
        return id.header().isEmpty() || signed.contains(ID);
    }
}
