package kontor.connectors.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.connectors.webhook.HmacFormat.Place;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Ids;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.kernel.webhook.WebhookBodies;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Verifies the requests of one provider, and finds the id and the name of their events. */
public final class Receiver implements IncomingWebhook {
    private static final int MAX_PROBE_BYTES = 1_024;
    private static final Pattern SSL_CHECK = Pattern.compile("([^\"]*&)?ssl_check=1(&[^\"]*)?\\s*");
    private static final Set<String> SHOPIFY_SIGNATURES = Set.of("x-shopify-hmac-sha256", "shopify-hmac-sha256");

    private final ReceiverSettings settings;
    private final HmacFormat format;

    public Receiver(ReceiverSettings settings) {
        this.settings = settings;
        this.format = settings.format();
    }

    // Slack checks the certificate of a command's address with a short form. Text in JSON may look like a field of one.
    @Override
    public boolean isProbe(byte[] body) {
        return settings.scheme() == Scheme.SLACK
                && body.length <= MAX_PROBE_BYTES
                && SSL_CHECK
                        .matcher(new String(body, StandardCharsets.ISO_8859_1))
                        .matches();
    }

    @Override
    public Verified verify(Headers given, byte[] bytes, Instant now) {
        var headers = withAliases(given);
        var request = new SignedRequest(settings.scheme(), format, headers, bytes);
        if (settings.secrets().get().stream().noneMatch(request::isSignedWith)) {
            throw new KontorException(
                    Code.INVALID_SIGNATURE,
                    "no signature in " + format.header() + " fits the body; check that both sides have the same"
                            + " secret, and that no proxy changes the body");
        }
        checkTime(request.time(), now);
        var body = WebhookBodies.parse(headers.get("Content-Type"), bytes);
        var type = format.type().stream()
                .map(place -> find(place, headers, body))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        // Shopify sends one and the same body for several topics, as orders/create and orders/paid.
        var content = settings.scheme() == Scheme.SHOPIFY
                ? Ids.hash(request.contentHash(), String.valueOf(type))
                : request.contentHash();
        var id = id(headers, body, type);
        var replayable = id != null && !format.signsId() && settings.sameBodyIsDuplicate();
        var challenge = settings.scheme() == Scheme.SLACK && "url_verification".equals(type)
                ? body.path("challenge").asText()
                : null;
        return new Verified(id == null ? content : id, type, body, replayable ? content : null, challenge);
    }

    private Headers withAliases(Headers given) {
        if (settings.scheme() == Scheme.SHOPIFY) {
            // The headers of its newer Events have no X- in front.
            return name ->
                    given.get(name) == null ? given.get(name.replace("X-Shopify-", "Shopify-")) : given.get(name);
        }
        return settings.scheme() == Scheme.STANDARD
                        && given.get(format.header()) == null
                        && given.get("svix-signature") != null
                ? name -> given.get(name.replace("webhook-", "svix-"))
                : given;
    }

    private void checkTime(@Nullable Instant signed, Instant now) {
        if (signed == null) {
            return;
        }
        var distance = Duration.between(signed, now).abs();
        if (distance.compareTo(settings.tolerance()) > 0) {
            throw new KontorException(
                    Code.STALE_SIGNATURE,
                    "the request was signed at " + signed + ", " + distance.toSeconds() + " s "
                            + (signed.isBefore(now) ? "before" : "after") + " the node's time; at most "
                            + settings.tolerance().toSeconds()
                            + " s are accepted. Sign it again, or check both clocks");
        }
    }

    private @Nullable String id(Headers headers, JsonNode body, @Nullable String type) {
        var id = find(format.id(), headers, body);
        if (id == null && settings.scheme() == Scheme.SHOPIFY) {
            // All topics of one action in the shop share this id.
            var action = find(Place.inHeader("X-Shopify-Event-Id"), headers, body);
            // Several subscriptions to Events may have one topic.
            var handle = find(Place.inHeader("Shopify-Handle"), headers, body);
            id = action == null ? null : action + ":" + type + (handle == null ? "" : ":" + handle);
        }
        return id == null ? null : usable(id);
    }

    // A refusal would make the provider send the event again and again.
    private static String usable(String id) {
        try {
            Admission.checkId(id, "");
            return id;
        } catch (KontorException e) {
            return Ids.hash(id);
        }
    }

    private static @Nullable String find(Place place, Headers headers, JsonNode body) {
        var value = place.header().isEmpty() ? null : headers.get(place.header());
        if (value == null && !place.pointer().isEmpty()) {
            var found = body.at(place.pointer());
            value = found.isTextual() || found.isNumber() ? found.asText() : null;
        }
        return value == null || value.isBlank() ? null : value.strip();
    }

    // With Shopify's signature, anyone who can read the message could send its body again under another topic.
    @Override
    public Set<String> secretHeaders() {
        if (settings.scheme() == Scheme.SHOPIFY) {
            return SHOPIFY_SIGNATURES;
        }
        var replayable = !(format.signsId() || settings.sameBodyIsDuplicate());
        return replayable ? Set.of(format.header().toLowerCase(Locale.ROOT)) : Set.of();
    }

    @Override
    public boolean emptyAnswer() {
        return settings.emptyAnswer();
    }
}
