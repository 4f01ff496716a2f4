package kontor.kernel.entity;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The part of a request by which an entity tells whether the caller still waits for the answer.
 *
 * @param shard the run's shard
 * @param generation changes when that shard restarts, or gives up a request to the entity's shard; generations have no order
 * @param lease null until the entity's shard has granted one to this generation
 * @param patience how long the caller waits
 * @param waits asks the caller itself; null once the request has left the caller's node
 */
@ApiStatus.Internal
public record Sender(
        int shard,
        long generation,
        @Nullable Lease lease,
        Duration patience,
        @JsonIgnore @Nullable BooleanSupplier waits) {
    /**
     * Lets one generation of a shard write the entities of a shard on another node.
     *
     * @param number is never granted again, also not after a restart
     * @param sentAt when the request or answer with this lease was sent, on the clock of the entity's shard
     */
    public record Lease(long generation, long number, Instant sentAt) {}
}
