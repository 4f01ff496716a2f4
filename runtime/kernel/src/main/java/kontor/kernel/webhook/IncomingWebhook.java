package kontor.kernel.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Set;
import kontor.kernel.Names;
import org.jspecify.annotations.Nullable;

/** A configured webhook of a provider. */
public interface IncomingWebhook {
    /** The type of the message that a verified request becomes. */
    String RECEIVED = Names.WEBHOOK_RECEIVED;

    /** The type of the message that records the id under which a signed content first arrived. */
    String SEEN = Names.WEBHOOK_SEEN;

    /**
     * The prefix of the sources of these messages. It is reserved, because other senders could otherwise take a
     * provider's ids.
     */
    String SOURCE = Names.WEBHOOK_SOURCE;

    /** The headers of a request. */
    @FunctionalInterface
    interface Headers {
        /** Returns a header, ignoring the case of its name, or null if it is absent. */
        @Nullable
        String get(String name);
    }

    /**
     * A request with a valid signature.
     *
     * @param id the provider's id of the event
     * @param type the provider's name of the event
     * @param body the parsed body
     * @param contentHash a hash of the signed content if the signature does not cover the id; otherwise null
     * @param challenge the text to respond with if the provider is only verifying the URL; otherwise null
     */
    record Verified(
            String id,
            @Nullable String type,
            JsonNode body,
            @Nullable String contentHash,
            @Nullable String challenge) {}

    /** Whether a request only checks that the address is reachable. It need not be signed, and is no event. */
    default boolean isProbe(byte[] body) {
        return false;
    }

    /** Verifies a request. Refused with KON-1601 (no valid signature) or KON-1602 (outside the time window). */
    Verified verify(Headers headers, byte[] body, Instant now);

    /** The headers, in lower case, that must not be stored. */
    Set<String> secretHeaders();

    /** Whether the provider expects 200 without a body. */
    boolean emptyAnswer();
}
