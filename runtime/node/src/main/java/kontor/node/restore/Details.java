package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Erasure;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.personal.PersonalStore;
import org.jspecify.annotations.Nullable;

/**
 * Picks the members of a call that tell a person which one it was. An encrypted request or answer is a text, which is
 * kept as it is and decrypted for each reader, so that forgetting reaches it.
 */
final class Details {
    private static final List<String> OF_REQUEST = List.of(
            "to",
            "subject",
            "method",
            "url",
            "amount",
            "currency",
            "customer",
            "link",
            "paymentIntent",
            "destination",
            "subscription",
            "event",
            "key");
    private static final List<String> OF_ANSWER = List.of("id", "status", "outcome", "result", "trackingNumber");
    private static final int MAX_TEXT = 200;
    private static final int MAX_ENCRYPTED = 64 * 1024;

    /** The room that is left for encrypted values, which cannot be shortened. */
    private long room = 256L * 1024 * 1024;

    /** Returns the part of a stored request that the list keeps; null for nothing. */
    @Nullable
    JsonNode ofRequest(JsonNode stored) {
        return kept(stored, OF_REQUEST);
    }

    @Nullable
    JsonNode ofAnswer(JsonNode stored) {
        return kept(stored, OF_ANSWER);
    }

    private @Nullable JsonNode kept(JsonNode stored, List<String> names) {
        if (!stored.isTextual()) {
            return picked(stored, names);
        }
        int size = stored.textValue().length();
        if (size > Math.min(room, MAX_ENCRYPTED)) {
            return null;
        }
        room -= size;
        return stored;
    }

    private static ObjectNode picked(JsonNode value, List<String> names) {
        var picked = Json.object();
        for (var name : names) {
            var member = value.path(name);
            if (member.isNumber()) {
                picked.set(name, member);
            } else if (member.isTextual()) {
                var text = member.textValue();
                var isLong = text.codePointCount(0, text.length()) > MAX_TEXT;
                picked.put(name, isLong ? text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…" : text);
            }
        }
        return picked;
    }

    /** Returns the details of the kept values; null if there are none. Blocks. */
    static @Nullable JsonNode shown(JournalStore store, @Nullable JsonNode request, @Nullable JsonNode answer) {
        var details = opened(store, request, "request", OF_REQUEST)
                .<ObjectNode>setAll(opened(store, answer, "answer", OF_ANSWER));
        return details.isEmpty() ? null : details;
    }

    private static ObjectNode opened(JournalStore store, @Nullable JsonNode kept, String part, List<String> names) {
        if (kept == null || !(store instanceof PersonalStore personal)) {
            return kept == null ? Json.object() : picked(kept, names);
        }
        try {
            return await(personal.openCopy(kept))
                    .map(value -> picked(value, names))
                    .orElseGet(() -> Json.object().put(part, Erasure.TEXT));
        } catch (KontorException e) {
            // The key of a person who came after the restored moment may be missing.
            if (Code.PERSON_KEY_MISSING.is(e.code())) {
                return Json.object();
            }
            throw e;
        }
    }
}
