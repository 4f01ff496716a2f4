package kontor.kernel.entity;

import kontor.kernel.message.EntityVersion;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A request to an {@link EntityMachine}, or something that happens to it. A {@code caller} is handed back with its answer. */
public sealed interface EntityInput {
    /** A step of a run; answered with an {@link EntityAnswer}. */
    record Step(EntityRequest request, Object caller) implements EntityInput {}

    /** Another entity wants a unique value; answered with true if this one has it, with false once its claim is released, and as contended if a transaction is about to give it the value. */
    record Holds(UniqueValues.Value value, Object caller) implements EntityInput {}

    /** The transaction that has reserved the entity commits; its event is to name {@code next}. It may be repeated. */
    @ApiStatus.Internal
    record Commit(String transaction, EntityVersion next) implements EntityInput {}

    /** The transaction that has reserved the entity is over. */
    @ApiStatus.Internal
    record Unreserve(String transaction) implements EntityInput {}

    /** The entity has been reserved for another second. */
    @ApiStatus.Internal
    record StillReserved() implements EntityInput {}

    /** The owner of a claim gets the value if this transaction commits. */
    @ApiStatus.Internal
    record OwnerReserved(String owner, String transaction) implements EntityInput {}

    /** The entity is to leave memory, once all its callers are answered. */
    record Stop() implements EntityInput {}

    /** The history was searched; {@code earlier} is the step's answer if it has taken effect before. */
    record LookedUp(@Nullable EntityAnswer earlier) implements EntityInput {}

    /** A value was claimed, unless another entity is its {@code owner}. */
    record Claimed(@Nullable String owner) implements EntityInput {}

    /** The owner of a claim has answered {@link Holds}. */
    record OwnerAnswered(String owner, boolean holds) implements EntityInput {}

    /** Claims were released, or could not be; the caller that waited for this gets its answer. */
    record Released(Object caller, Object answer) implements EntityInput {}

    /** The write has its place in the shard's log. */
    record Written() implements EntityInput {}

    /** The search, the claim or the question to its owner has failed. */
    record Failed(String detail) implements EntityInput {}

    /** Converts the answer of a claim's owner to {@link Holds} into an input. */
    static EntityInput fromOwner(String owner, Object answer) {
        return switch (answer) {
            case EntityAnswer.Unavailable(var detail) -> new Failed(detail);
            case EntityAnswer.Contended(var transaction) -> new OwnerReserved(owner, transaction);
            default -> new OwnerAnswered(owner, answer.equals(true));
        };
    }
}
