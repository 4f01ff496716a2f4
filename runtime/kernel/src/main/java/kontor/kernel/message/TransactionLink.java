package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Marks an entity's event as part of a transaction.
 *
 * @param next the event of the next entity that the transaction has changed; null until the commit. The last event names the first, so
 *     every event leads to all others even after the run has been deleted
 * @param owners by personal reference, the persons that the transaction gives to the entities which this one refers to. The store
 *     needs them to encrypt the event, because those entities may be written later. It does not have to keep them
 */
@ApiStatus.Internal
public record TransactionLink(
        @Nullable EntityVersion next,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> owners) {
    public TransactionLink {
        // The JSON omits an empty map.
        owners = owners == null ? Map.of() : owners;
    }
}
