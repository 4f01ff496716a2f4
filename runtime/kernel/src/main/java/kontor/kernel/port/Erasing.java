package kontor.kernel.port;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Outcome;
import kontor.sdk.spi.Code;

/**
 * The forgetting of persons. It belongs to the encryption around a store, or to the imitation of it in rehearsals; a store that only keeps
 * rows leaves these methods as they are.
 */
public interface Erasing {
    /**
     * Destroys the key of a person, permanently and on every node. The call is idempotent. The outcome is a refusal if
     * nothing of the person is stored (KON-2404), if the noun is not a person (KON-3606), or if values remain that were
     * never encrypted (KON-3605). A result lists each {@link kontor.kernel.personal.PendingErasure}.
     */
    default CompletionStage<Outcome> forget(String noun, String id) {
        return CompletableFuture.completedStage(new Outcome.Refused(
                Code.NO_PERSONAL_DATA, "this store keeps no encryption keys for personal data, so nothing was erased"));
    }

    /** Whether a {@linkplain kontor.kernel.personal.Persons person} is forgotten. */
    default CompletionStage<Boolean> isForgotten(String person) {
        return CompletableFuture.completedStage(false);
    }

    /**
     * Makes a person the owner of a file that is about to become their personal value. Returns false if the file has another owner, with
     * whom it would be erased.
     */
    default CompletionStage<Boolean> reserveFile(String file, String person) {
        return CompletableFuture.completedStage(true);
    }

    /** Takes such a reservation back, unless a personal value with the file has been stored. */
    default CompletionStage<Void> releaseFile(String file, String person) {
        return CompletableFuture.completedStage(null);
    }

    /**
     * Returns a counter that increases when personal data is erased. An entity with such data that was loaded earlier
     * must be reloaded.
     */
    default long erasures() {
        return 0;
    }
}
