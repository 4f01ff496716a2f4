package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The request of a {@code send} step with a delay. That of any other {@code send} is the bare payload. */
@ApiStatus.Internal
public record DelayedSend(Instant at, JsonNode data) {
    /** Reads the request of a {@code send} step; empty if it has no delay. */
    public static Optional<DelayedSend> of(JsonNode request) {
        if (request.size() != 2 || !request.has("data") || !request.path("at").isTextual()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new DelayedSend(Instant.parse(request.get("at").asText()), request.get("data")));
        } catch (DateTimeParseException _) {
            // A payload has components with these two names.
            return Optional.empty();
        }
    }
}
