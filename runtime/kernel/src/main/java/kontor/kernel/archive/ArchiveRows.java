package kontor.kernel.archive;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.port.Store.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The port for the reads of an {@link Archive} that the other ports lack. It knows nouns by their stored names, and
 * works whichever nouns are in use.
 */
public interface ArchiveRows {
    /** An entity's row, deleted or not. */
    record Head(String id, long version, boolean hasVector) {}

    /** Returns the name under which a noun in use is stored. */
    String storedName(String noun);

    /** Returns a claim on a noun in use as it is stored. */
    default Claim stored(Claim claim) {
        return new Claim(storedName(claim.noun()), claim.field(), claim.value(), claim.id(), claim.version());
    }

    /** Returns all tables, ordered by noun. */
    CompletionStage<List<Item.Table>> tables();

    /** Returns the next rows after an id, in any order that stays the same; none at the end. */
    CompletionStage<List<Head>> heads(String noun, @Nullable String after, int limit);

    /** Like {@link kontor.kernel.backend.EntityRows#history}. */
    CompletionStage<List<EntityEvent>> events(String noun, String id, long after, int limit);

    /** Returns the embedding of an entity that exists. */
    CompletionStage<Optional<Item.Vector>> vector(String noun, String id);

    /** Returns the next claims after one, in any order that stays the same; none at the end. */
    CompletionStage<List<Claim>> claims(Key.@Nullable Claimed after, int limit);

    CompletionStage<Optional<Claim>> claim(Key.Claimed key);

    /** Returns the position that a message gets when it is put after the one at {@code previous}. It must be above that. */
    default long positionAfter(long previous, Item.Logged message) {
        return previous + 1;
    }

    /** Completes when each message that is accepted from now on gets a position above this one. */
    default CompletionStage<Void> passed(long position) {
        return CompletableFuture.allOf();
    }
}
