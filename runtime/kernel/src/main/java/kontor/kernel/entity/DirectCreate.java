package kontor.kernel.entity;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Creates an entity of another shard with one write, without loading it: a fact, or an entity under an id that its run
 * has generated. If the store already has the id, the entity decides, because an earlier attempt of this step may have
 * created it.
 */
public final class DirectCreate {
    private DirectCreate() {}

    /**
     * Whether a step may use this shortcut. Unique values need a reservation on the entity's shard, so that others can ask
     * about them.
     */
    public static boolean suits(EntityRequest request) {
        return request.blind() && !UniqueValues.any(request.noun());
    }

    /**
     * Carries out the step.
     *
     * @param write writes, and publishes the messages that the write caused
     * @param entity asks the entity
     */
    public static CompletionStage<EntityAnswer> create(
            EntityWrites writes,
            EntityRequest request,
            Instant now,
            Function<Stored, CompletionStage<Void>> write,
            Function<EntityRequest, CompletionStage<EntityAnswer>> entity) {
        return switch (writes.plan(EntityState.NONE, request, now)) {
            case EntityWrites.Plan.Answer(var answer) -> CompletableFuture.completedStage(answer);
            case EntityWrites.Plan.Change(var stored) ->
                write.apply(stored)
                        .thenApply(_ -> EntityWrites.done(stored.after()))
                        .exceptionallyCompose(failure -> failure.getCause() instanceof KontorException refused
                                        && Code.WRITE_CONFLICT.is(refused.code())
                                ? entity.apply(asRetry(request))
                                : CompletableFuture.failedStage(failure));
        };
    }

    private static EntityRequest asRetry(EntityRequest request) {
        return new EntityRequest(
                request.noun(),
                request.id(),
                request.command(),
                request.key(),
                false,
                request.cause(),
                request.depth(),
                request.since(),
                false,
                request.sender());
    }
}
